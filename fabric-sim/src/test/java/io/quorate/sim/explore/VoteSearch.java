package io.quorate.sim.explore;

import io.quorate.fabric.Fabric;
import io.quorate.sim.explore.VoteMember.Ballot;
import io.quorate.sim.explore.VoteMember.Saved;
import io.quorate.sim.explore.VoteScope.Fault;
import io.quorate.sim.explore.VoteSteps.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Visits all states of a {@link VoteScope}, nearest first, and checks that one server could have
 * sent all replies that clients may have got. A state is a few numbers: the votes so far, the
 * faults that are left, a late answer, and each member's state in its {@link VoteSteps}.
 */
final class VoteSearch {

  enum Situation {
    RETRY_ANSWERED,
    STATE_COPIED,
    /** An audit has found a reply wrong. */
    SERVER_REFUSED,
    REPLAY_REFUSED,
    REPLY_UNSHOWN
  }

  /** {@code violation} is a shortest run that ends with two replies at odds; empty if none does. */
  record Result(int states, Set<Situation> reached, List<String> violation) {}

  private record Answer(int host, String note) {}

  private static final int VOTES = 0;
  private static final int FAULTS = 1;
  private static final int LATE = 2;
  private static final int MEMBERS = 3;
  private static final int NONE = -1;

  private static final List<String> NAMES =
      List.of("h1", "h2", "h3", "h1 (late)", "h2 (late)", "h3 (late)");

  private static final Comparator<Ballot> BALLOT_ORDER = Comparator.comparing(Ballot::toString);

  private final Set<Situation> reached = EnumSet.noneOf(Situation.class);
  private final List<VoteSteps> members = new ArrayList<>();
  private final VoteEdges edges;
  private final VoteLog log;
  private final Numbering<List<Ballot>> votes = new Numbering<>();
  private final Numbering<List<Fault>> faults = new Numbering<>();
  private final Numbering<Answer> answers = new Numbering<>();
  private final Map<List<Object>, Integer> joinedVotes = new HashMap<>();
  private final Map<Integer, String> verdicts = new HashMap<>();
  private final Tuples states;
  private final PagedInts parents = new PagedInts();

  private VoteSearch(VoteScope scope) {
    Fabric fabric = scope.fabric();
    this.log = new VoteLog(scope, fabric);
    for (int member : new TreeSet<>(scope.members())) {
      members.add(new VoteSteps(scope, fabric, member, log, reached));
    }
    this.edges = new VoteEdges(fabric);
    this.states = new Tuples(MEMBERS + members.size());
    int[] first = new int[MEMBERS + members.size()];

    first[VOTES] = votes.number(List.of());
    first[FAULTS] = faults.number(scope.faults());
    first[LATE] = NONE;
    reach(first, NONE);
  }

  static Result of(VoteScope scope) {
    return new VoteSearch(scope).run();
  }

  private Result run() {
    for (int number = 0; number < states.size(); number++) {
      int[] state = states.get(number);
      String wrong = verdicts.computeIfAbsent(state[VOTES], _ -> judge(state));
      if (!wrong.isEmpty()) {
        return new Result(states.size(), reached, runTo(number, wrong));
      }
      int parent = number;
      forEachMove(state, (_, next) -> reach(next, parent));
    }
    return new Result(states.size(), reached, List.of());
  }

  private void reach(int[] state, int parent) {
    if (states.number(state) == parents.size()) {
      parents.add(parent);
    }
  }

  private List<String> runTo(int last, String wrong) {
    List<String> run = new ArrayList<>(List.of(wrong));
    for (int number = last; number > 0; number = parents.get(number)) {
      int wanted = number;
      List<String> moves = new ArrayList<>();
      forEachMove(
          states.get(parents.get(number)),
          (move, next) ->
              moves.addAll(states.number(next) == wanted ? List.of(move.words()) : List.of()));
      run.addFirst(moves.getFirst());
    }
    return run;
  }

  /** A step, and whose answers it has had. The words are only needed for a violation. */
  private record Move(String step, List<String> heard) {
    String words() {
      return heard.isEmpty() ? step : step + ", with the digests of " + String.join(", ", heard);
    }
  }

  private void forEachMove(int[] state, BiConsumer<Move, int[]> visitor) {

    for (int member = 0; member < members.size(); member++) {
      VoteSteps steps = members.get(member);
      int own = state[MEMBERS + member];
      for (Step each : steps.own(own)) {
        take(state, member, each, List.of(), visitor);
      }
      for (int host : steps.hosts) {
        steps.saved(own, host).ifPresent(saved -> copy(state, saved, host, visitor));
        if (steps.asks(own, host)) {
          hear(state, member, host, 0, new ArrayList<>(), new ArrayList<>(), visitor);
        }
        int[] next = using(state, Fault.LATE_DIGESTS);
        if (next != null) {
          next[LATE] = answers.number(new Answer(host, steps.answer(own, host)));
          visitor.accept(
              new Move("an answer about h" + (host + 1) + " is held up", List.of()), next);
        }
      }
    }
  }

  private void copy(int[] state, Saved saved, int source, BiConsumer<Move, int[]> visitor) {
    for (int member = 0; member < members.size(); member++) {
      for (Step each : members.get(member).loads(state[MEMBERS + member], saved, source)) {
        take(state, member, each, List.of(), visitor);
      }
    }
  }

  /** About each host from {@code about} on, comes no answer, a new one, or the late one. */
  private void hear(
      int[] state,
      int member,
      int host,
      int about,
      List<String> notes,
      List<String> heard,
      BiConsumer<Move, int[]> visitor) {
    if (about == VoteSwitch.HOSTS) {
      for (Step each :
          members.get(member).hear(state[MEMBERS + member], host, List.copyOf(notes))) {
        take(state, member, each, heard, visitor);
      }
      return;
    }
    hear(state, member, host, about + 1, notes, heard, visitor);
    boolean hasLate = state[LATE] != NONE && answers.get(state[LATE]).host == about;
    for (int kind = 0; kind < (hasLate ? 2 : 1); kind++) {
      notes.add(kind == 0 ? answer(state, about) : answers.get(state[LATE]).note);
      heard.add(NAMES.get(kind * VoteSwitch.HOSTS + about));
      hear(state, member, host, about + 1, notes, heard, visitor);
      notes.removeLast();
      heard.removeLast();
    }
  }

  private String answer(int[] state, int host) {
    int member = 0;
    while (!members.get(member).hosts.contains(host)) {
      member++;
    }
    return members.get(member).answer(state[MEMBERS + member], host);
  }

  /** A copy of the state after this fault; null if the fault is used up. */
  private int @Nullable [] using(int[] state, @Nullable Fault fault) {
    if (fault != null && !faults.get(state[FAULTS]).contains(fault)) {
      return null;
    }
    int[] next = state.clone();
    if (fault != null) {
      List<Fault> left = new ArrayList<>(faults.get(state[FAULTS]));
      left.remove(fault);
      next[FAULTS] = faults.number(left);
    }
    return next;
  }

  private void take(
      int[] state, int member, Step step, List<String> heard, BiConsumer<Move, int[]> visitor) {
    int[] next = step.next() == state[MEMBERS + member] ? null : using(state, step.uses());
    if (next != null) {
      next[MEMBERS + member] = step.next();

      next[VOTES] = join(state[VOTES], members.get(member).ballots(step.next()));
      visitor.accept(new Move(step.words(), heard), next);
    }
  }

  private int join(int sent, List<Ballot> more) {
    return votes.get(sent).containsAll(more)
        ? sent
        : joinedVotes.computeIfAbsent(
            List.of(sent, more),
            _ ->
                votes.number(
                    Stream.concat(votes.get(sent).stream(), more.stream())
                        .distinct()
                        .sorted(BALLOT_ORDER)
                        .toList()));
  }

  /** Says what is wrong with the replies that clients may have got; empty if nothing is. */
  private String judge(int[] state) {

    List<String> got = new ArrayList<>();
    for (int entry = 0; entry < log.size(); entry++) {
      int index = entry;
      List<Ballot> ballots =
          votes.get(state[VOTES]).stream().filter(each -> each.entry() == index).toList();
      for (String datagram : edges.passed(ballots)) {
        got.add(datagram);
        if (log.word(entry).equals("retry")) {
          reached.add(Situation.RETRY_ANSWERED);
        }
      }
    }
    return got.stream().allMatch(one -> got.stream().allMatch(other -> VoteEdges.agree(one, other)))
        ? ""
        : "clients get " + got;
  }
}
