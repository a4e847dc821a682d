package io.quorate.sim.nemesis;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Link;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.MemberStep;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets the timeouts of two members fire together. Each reaches half of the others, and one voter
 * hears both in turn; it often restarts between them. If it forgets its vote, both lead.
 */
final class Duel {
  private static final double CHANCE_OF_A_COPY = 0.25;

  private final StagedRun stage;
  private final SeededRandom random;

  /**
   * A member that has bid, and the faults that hold its messages.
   *
   * @param held by receiver's node id
   */
  private record Candidate(int member, Map<Integer, TimedFault> held) {}

  Duel(StagedRun stage) {
    this.stage = stage;
    this.random = stage.random;
  }

  /**
   * For more than three members. Links repeat frames, so a candidate may get a vote twice. The
   * voter restarts first: no pre-vote waits for it, so it might still be loyal to the leader.
   */
  void playAmongMany() {
    for (Link link : stage.scenario.fabric().switchLinks()) {
      stage.begin(new Fault.Duplication(link.name(), CHANCE_OF_A_COPY));
    }
    play(true);
  }

  void play() {
    play(false);
  }

  private void play(boolean voterForgetsTheLeader) {
    int leader = stage.roles.leader();
    // A voter whose log is behind has no reason to refuse either candidate.
    int voter = stage.except(leader).getFirst();
    TimedFault lag = stage.isolate(FrameHarm.DROP, List.of(voter));
    stage.awaitTimes(1 + random.nextInt(3), Sighting::leaderDecides);
    stage.restart(leader);
    if (voterForgetsTheLeader) {
      // The leader's last messages must not reach it.
      stage.pass(StagedRun.ANSWER_NS);
      stage.restart(voter);
    }
    stage.end(lag);
    List<Integer> hurried = stage.except(voter);
    Candidate first = candidate(hurried, 0);
    if (first == null) {
      return;
    }
    hurried.removeIf(each -> each == first.member());
    Candidate second = candidate(hurried, first.member());
    if (second != null) {
      List<Integer> others = stage.except(List.of(first.member(), second.member()));
      if (others.removeIf(each -> each == voter)) {
        others.addFirst(voter);
      }
      contest(first, second, others);
    }
  }

  /** Waits for the last bid that a member needs to win, and holds it. */
  private @Nullable Candidate candidate(List<Integer> hurried, int rival) {
    int last = stage.roles.bidsToWin();
    Sighting bid = stage.hurryUntil(hurried, each -> each.bid() == last && each.member() != rival);
    if (bid == null) {
      return null;
    }
    Map<Integer, TimedFault> held = new TreeMap<>();
    for (int other : stage.except(bid.member())) {
      held.put(other, stage.cutOneWay(FrameHarm.HOLD, List.of(bid.member()), List.of(other)));
    }
    return new Candidate(bid.member(), held);
  }

  /** The first of the others hears both candidates. */
  private void contest(Candidate one, Candidate other, List<Integer> others) {
    boolean swapped = random.nextBoolean();
    Candidate first = swapped ? other : one;
    Candidate second = swapped ? one : other;
    int voter = others.getFirst();
    for (int i = 1; i < others.size(); i++) {
      stage.end((i % 2 == 1 ? first : second).held().get(others.get(i)));
    }
    stage.end(first.held().get(voter));
    long briefNs = stage.timeoutNs() / 4;
    int replies = random.nextInt(3) == 0 ? 2 : 1;
    for (int i = 0; i < replies; i++) {
      stage.await(each -> each.member() == voter && each.replies(), briefNs);
    }
    TimedFault silence = stage.cutOneWay(FrameHarm.HOLD, List.of(first.member()), List.of(voter));
    if (random.nextInt(4) < (replies == 1 ? 3 : 1)) {
      stage.restart(voter);
    }
    if (random.nextBoolean()) {
      stage.await(each -> each.step().cause() == MemberStep.Cause.REQUEST, briefNs);
    }
    stage.end(second.held().get(voter));
    boolean bothLead =
        stage.await(each -> each.wins() && each.member() == second.member(), briefNs) != null;
    if (bothLead && random.nextBoolean()) {
      stage.awaitTimes(2, Sighting::leaderDecides);
    }
    stage.end(silence);
    stage.pass(bothLead ? stage.timeoutNs() : briefNs / 4);
  }
}
