package io.quorate.sim.explore;

import io.quorate.fabric.Fabric;
import io.quorate.sim.explore.VoteMember.Ballot;
import io.quorate.sim.explore.VoteMember.Saved;
import io.quorate.sim.explore.VoteMember.Server;
import io.quorate.sim.explore.VoteMember.State;
import io.quorate.sim.explore.VoteScope.Fault;
import io.quorate.sim.explore.VoteSearch.Situation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Numbers the states of one member, and runs each of its steps once. */
final class VoteSteps {
  private static final int FAULTY_HOST = 0;

  /**
   * @param uses the fault that the step needs
   */
  record Step(String words, int next, @Nullable Fault uses) {}

  /** What is known of a state. Each part is found when it is first needed. */
  private static final class Known {
    @Nullable List<Ballot> ballots;
    @Nullable List<Step> steps;
    final @Nullable String[] answers = new String[VoteSwitch.HOSTS];
    final @Nullable Boolean[] asks = new Boolean[VoteSwitch.HOSTS];
    final Map<List<Object>, List<Step>> loading = new HashMap<>();
    final Map<Integer, Optional<Saved>> saved = new HashMap<>();
    final Map<List<Object>, List<Step>> hearing = new HashMap<>();
  }

  final List<Integer> hosts;

  private final VoteScope scope;
  private final VoteLog log;
  private final VoteSwitch node;
  private final Set<Situation> reached;
  private final Numbering<State> states = new Numbering<>();
  private final List<Known> known = new ArrayList<>();

  /** The member's first state gets the number 0. */
  VoteSteps(VoteScope scope, Fabric fabric, int member, VoteLog log, Set<Situation> reached) {
    this.scope = scope;
    this.log = log;
    this.node = new VoteSwitch(fabric, "S" + member, scope.isStepped());
    this.reached = reached;
    this.hosts =
        IntStream.range(0, VoteSwitch.HOSTS)
            .filter(each -> scope.members().get(each) == member)
            .boxed()
            .toList();
    var _ = number(VoteMember.first(node, log, hosts));
  }

  private int number(VoteMember after) {
    return number(after.end(scope.faults().contains(Fault.COPIES_STAY)));
  }

  private int number(State state) {
    int number = states.number(state);
    if (number == known.size()) {
      known.add(new Known());
    }
    return number;
  }

  private VoteMember start(int state) {
    return new VoteMember(node, states.get(state), log);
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
      List<Step> steps, int state, String words, @Nullable Fault uses, Predicate<VoteMember> act) {
    if (uses == null || scope.faults().contains(uses)) {
      VoteMember member = start(state);
      if (act.test(member)) {
        steps.add(new Step(words, number(member), uses));
      }
    }
  }

  private static String name(int host) {
    return "h" + (host + 1);
  }

  /** The letters that the server may store for its next request. */
  private char[] letters(int state, int host) {
    boolean isWrite = log.word(states.get(state).server(host).read()).equals("write");
    return (host == FAULTY_HOST && isWrite ? "abc" : "a").toCharArray();
  }

  private String request(int state, int host, char letter) {
    int index = states.get(state).server(host).read();
    return log.word(index) + " " + index + (letter == 'a' ? "" : " as " + letter);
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
    int least = Math.max(old.read(), old.countsFrom());
    for (int end = Math.max(1, least); end <= log.size(); end++) {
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
            VoteMember.Replay replay = member.replay(host, letter, answers);
            reachIf(replay == VoteMember.Replay.FAILS, Situation.REPLAY_REFUSED);
            return replay == VoteMember.Replay.PASSES;
          });
    }
  }

  private void addAudit(List<Step> steps, int state, int host, List<String> answers) {
    VoteMember member = start(state);
    member.audit(host, answers);
    steps.add(new Step(name(host) + " is audited", number(member), null));
    reachIf(member.isRefused(host), Situation.SERVER_REFUSED);
    reachIf(member.isUnshown(host), Situation.REPLY_UNSHOWN);
  }

  /** The state of the host's server, if that state may leave the host. */
  Optional<Saved> saved(int state, int host) {
    return known
        .get(state)
        .saved
        .computeIfAbsent(host, _ -> Optional.ofNullable(start(state).save(host)));
  }

  /** The steps in which a host of this member gets a new server from that state. */
  List<Step> loads(int state, Saved saved, int source) {
    return known
        .get(state)
        .loading
        .computeIfAbsent(
            List.of(saved, source),
            _ -> {
              List<Step> steps = new ArrayList<>();
              for (int host : hosts) {
                Server old = states.get(state).server(host);
                int countsFrom = Math.max(saved.read(), Math.max(old.read(), old.countsFrom()));
                add(
                    steps,
                    state,
                    name(host) + " loads the state of " + name(source),
                    Fault.COPIED_STATE,
                    member -> {
                      member.load(host, saved, countsFrom);
                      return true;
                    });
              }
              reachIf(!steps.isEmpty(), Situation.STATE_COPIED);
              return steps;
            });
  }

  private void reachIf(boolean holds, Situation situation) {
    if (holds) {
      reached.add(situation);
    }
  }
}
