package io.quorate.fabric.explore;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.explore.ViewMember.Ballot;
import io.quorate.fabric.explore.ViewMember.Server;
import io.quorate.fabric.explore.ViewMember.State;
import io.quorate.fabric.explore.ViewScope.Fault;
import io.quorate.fabric.explore.ViewSearch.Situation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Numbers the states of one member, and runs each of its steps once. */
final class ViewSteps {
  private static final int FAULTY_HOST = 0;
  private static final int REPLY_TIMEOUTS_TO_GIVE_UP = 1_000;

  /**
   * @param uses the fault that the step needs
   * @param ordered the log with the view that the member has proposed
   */
  record Step(String words, int next, @Nullable Fault uses, @Nullable ViewLog ordered) {}

  /** What is known of a state. Each part is found when it is first needed. */
  private static final class Known {
    @Nullable List<Ballot> ballots;
    @Nullable List<Step> steps;
    final @Nullable String[] answers = new String[ViewSwitch.HOSTS];
    final @Nullable Boolean[] asks = new Boolean[ViewSwitch.HOSTS];
    final Map<ViewLog, Step> learning = new HashMap<>();
    final Map<List<Object>, List<Step>> hearing = new HashMap<>();
  }

  final List<Integer> hosts;

  private final ViewScope scope;
  private final ViewSwitch node;
  private final Set<Situation> reached;
  private final Numbering<State> states = new Numbering<>();
  private final List<Known> known = new ArrayList<>();

  /** The member's first state gets the number 0. */
  ViewSteps(ViewScope scope, Fabric fabric, int member, ViewLog log, Set<Situation> reached) {
    this.scope = scope;
    this.node = new ViewSwitch(fabric, "S" + member, scope.isStepped());
    this.reached = reached;
    this.hosts =
        IntStream.range(0, ViewSwitch.HOSTS)
            .filter(each -> scope.members().get(each) == member)
            .boxed()
            .toList();
    var _ = number(ViewMember.first(node, log, hosts));
  }

  private int number(ViewMember after) {
    return number(after.end(scope.faults().contains(Fault.COPIES_STAY)));
  }

  private int number(State state) {
    int number = states.number(state);
    if (number == known.size()) {
      known.add(new Known());
    }
    return number;
  }

  ViewLog log(int state) {
    return states.get(state).log();
  }

  private ViewMember start(int state) {
    return new ViewMember(node, states.get(state), log(state));
  }

  List<Ballot> ballots(int state) {
    Known of = known.get(state);
    if (of.ballots == null) {
      of.ballots = start(state).vote();
    }
    return of.ballots;
  }

  String answer(int state, int host) {
    String stored = known.get(state).answers[host];
    String answer = stored == null ? start(state).answer(host) : stored;
    known.get(state).answers[host] = answer;
    return answer;
  }

  /** True if the host's replay or audit has a question for the members. */
  boolean asks(int state, int host) {
    Boolean stored = known.get(state).asks[host];
    boolean asks = stored == null ? replays(state, host) || start(state).hasAudit(host) : stored;
    known.get(state).asks[host] = asks;
    return asks;
  }

  private boolean replays(int state, int host) {
    Server server = states.get(state).server(host);
    return server.read() < server.countsFrom();
  }

  /** The member learns the next view of this longer log. */
  Step learn(int state, ViewLog whole) {
    return known
        .get(state)
        .learning
        .computeIfAbsent(
            whole,
            _ -> {
              ViewLog log = log(state).towards(whole);
              ViewMember next = new ViewMember(node, states.get(state), log);
              String words = node.site.switchName + " learns " + log.word(log.viewEnd - 1);
              return new Step(words, number(next), null, null);
            });
  }

  /** The steps that need no other member. */
  List<Step> own(int state) {
    List<Step> steps = known.get(state).steps;
    if (steps == null) {
      steps = new ArrayList<>();
      for (int host : hosts) {
        addRuns(steps, state, host);
        addRestarts(steps, state, host);
      }
      add(
          steps,
          state,
          node.site.switchName + " loses power",
          Fault.POWER_CUT,
          member -> {
            member.cutPower();
            return true;
          });
      known.get(state).steps = steps;
    }
    return steps;
  }

  private void add(
      List<Step> steps, int state, String words, @Nullable Fault uses, Predicate<ViewMember> act) {
    if (uses == null || scope.faults().contains(uses)) {
      ViewMember member = start(state);
      if (act.test(member)) {
        steps.add(new Step(words, number(member), uses, null));
      }
    }
  }

  private static String name(int host) {
    return "h" + (host + 1);
  }

  /** The letters that the server may store for its next request. */
  private char[] letters(int state, int host) {
    boolean isWrite = log(state).word(states.get(state).server(host).read()).equals("write");
    return (host == FAULTY_HOST && isWrite ? "abc" : "a").toCharArray();
  }

  private String request(int state, int host, char letter) {
    int index = states.get(state).server(host).read();
    return log(state).word(index) + " " + index + (letter == 'a' ? "" : " as " + letter);
  }

  private void addRuns(List<Step> steps, int state, int host) {
    for (char letter : replays(state, host) ? new char[0] : letters(state, host)) {
      String words = name(host) + " runs " + request(state, host, letter);
      Fault third = letter == 'c' ? Fault.THIRD_REPLY : null;
      add(steps, state, words, third, member -> member.run(host, letter, null));
      for (Fault each : List.of(Fault.LOST_REPLY, Fault.LATE_REPLY, Fault.DRAFT_STAYS)) {
        if (third == null) {
          add(steps, state, words + ": " + each, each, member -> member.run(host, letter, each));
        }
      }
    }
  }

  /** The member may not have had its latest requests yet, on which the new server then votes. */
  private void addRestarts(List<Step> steps, int state, int host) {
    Server old = states.get(state).server(host);
    int least = Math.max(log(state).viewEnd, Math.max(old.read(), old.countsFrom()));
    for (int end = Math.max(1, least); end <= log(state).size(); end++) {
      int countsFrom = end;
      add(
          steps,
          state,
          name(host) + " gets a new server, which votes from entry " + end,
          Fault.NEW_SERVER,
          member -> {
            member.restart(host, countsFrom);
            return true;
          });
    }
  }

  /** The steps of a host's replay or audit after these answers. */
  List<Step> hear(int state, int host, List<String> answers) {
    return known
        .get(state)
        .hearing
        .computeIfAbsent(
            List.of(host, answers),
            _ -> {
              List<Step> steps = new ArrayList<>();
              if (replays(state, host)) {
                addReplays(steps, state, host, answers);
              } else {
                addAudit(steps, state, host, answers);
              }
              return steps;
            });
  }

  private void addReplays(List<Step> steps, int state, int host, List<String> answers) {
    for (char letter : letters(state, host)) {
      add(
          steps,
          state,
          name(host) + " replays " + request(state, host, letter),
          letter == 'c' ? Fault.THIRD_REPLY : null,
          member -> {
            ViewMember.Replay replay = member.replay(host, letter, answers);
            reachIf(replay == ViewMember.Replay.FAILS, Situation.REPLAY_REFUSED);
            return replay == ViewMember.Replay.PASSES;
          });
    }
  }

  private void addAudit(List<Step> steps, int state, int host, List<String> answers) {
    ViewMember member = start(state);
    Fault uses = member.awaitsAudit(host) ? null : Fault.BACKGROUND_AUDIT;
    member.audit(host, answers);
    int next = number(member);
    steps.add(new Step(name(host) + " is audited", next, uses, null));
    ViewLog log = log(state);
    byte[] proposal = log.word(log.size()).equals("alone") ? member.proposal(host) : null;
    if (proposal != null) {
      ViewLog ordered = log.then(proposal);
      int from = ordered.index(ordered.packets.views.latest().from());
      String words = name(host) + " is audited, and is to vote alone from entry " + from;
      steps.add(new Step(words, next, null, ordered));
    }
    reachIf(member.isRefused(host), Situation.SERVER_REFUSED);
    reachIf(member.isUnshown(host), Situation.REPLY_UNSHOWN);
    member.pumpAudit(host, REPLY_TIMEOUTS_TO_GIVE_UP);
    steps.add(
        new Step(name(host) + " is audited for long", number(member), Fault.AUDIT_GIVES_UP, null));
  }

  private void reachIf(boolean holds, Situation situation) {
    if (holds) {
      reached.add(situation);
    }
  }
}
