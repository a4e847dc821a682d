package io.quorate.sim.nemesis;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.MemberStep;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Delivers old answers to a member that is cut off and waits for new ones. If it takes the old for
 * the new, it acts without a majority. An instance plays once.
 */
final class StaleAnswers {
  /** Requests that a leader gathers unheard: more than most protocols put into one message. */
  private static final int BACKLOG = 12;

  /** How many messages it may take to pass on most of a backlog, but not all. */
  private static final List<Integer> BATCHES = List.of(1, 2, 8);

  private final StagedRun stage;
  private final SeededRandom random;
  private @Nullable TimedFault cut;
  private List<TimedFault> silence = List.of();

  StaleAnswers(StagedRun stage) {
    this.stage = stage;
    this.random = stage.random;
  }

  /**
   * The answers to a bid arrive during the candidate's next, after the others have elected a
   * leader. The candidate is heard until that bid, so it gets past a pre-vote.
   */
  void playAgainstACandidate() {
    int last = stage.roles.bidsToWin();
    int answered = random.nextInt(3) == 0 ? 1 : last;
    stage.restart(stage.roles.leader());
    Sighting bid = stage.hurryUntil(stage.members(), each -> each.bid() == answered);
    if (bid == null) {
      return;
    }
    int candidate = bid.member();
    List<Integer> others = stage.except(candidate);
    // A round ends at a majority, so the answers of the rest arrive during the next.
    int rest = others.size() / 2;
    int kept = answered < last ? rest : others.size() + (last - 1) * rest;
    TimedFault late = stage.harm(FrameHarm.HOLD, kept, others, List.of(candidate), true);
    Sighting next =
        stage.favour(
            candidate,
            others,
            each -> each.wins() || (each.member() == candidate && each.bid() == last));
    if (next == null || next.wins()) {
      return;
    }
    cutOff(candidate);
    Sighting won = stage.elect(others);
    if (won != null) {
      stage.awaitTimes(2, Sighting::leaderDecides);
      stage.end(cut);
      stage.release(late);
      cutOff(won.member());
      stage.awaitTimes(2, Sighting::leaderDecides);
    }
  }

  /** The answers to a leader's last messages arrive when it has taken further requests. */
  void playAgainstALeader() {
    int leader = stage.roles.leader();
    stage.awaitThin(Coverage.Move.HOLD, each -> each.member() == leader && each.step().sends());
    mislead(leader, true, null);
  }

  /**
   * Two members lead in turn, as in figure 8 of the Raft paper. The first passes on most of an old
   * backlog, the second replaces that, and the first gets the answers again in its next term.
   * Clients are cut off most of the time, so that the backlog stays the longest log.
   */
  void playAgainstAReturningLeader() {
    int first = stage.roles.leader();
    int second = stage.except(first).getFirst();
    // Nobody can be elected until the backlog is complete.
    List<TimedFault> apart =
        stage.members().stream().map(each -> stage.isolate(FrameHarm.DROP, List.of(each))).toList();
    admitRequests(first, BACKLOG);
    cutOff(first);
    apart.forEach(stage::end);
    if (!replace(first, second)) {
      return;
    }
    cutOff(second);
    admitRequests(second, 1);
    if (!replace(second, first)) {
      return;
    }
    TimedFault copies = passOnSome(first);
    if (!replace(first, second)) {
      return;
    }
    stage.end(cut);
    admitRequests(second, 1);
    stage.awaitTimes(1, each -> each.member() == first && each.step().decides());
    if (replace(second, first)) {
      mislead(first, random.nextBoolean(), copies);
    }
  }

  /** Lets a follower save a few times, and returns the copies of the answers to the leader. */
  private @Nullable TimedFault passOnSome(int leader) {
    List<Integer> others = stage.except(leader);
    TimedFault copies =
        stage.harm(FrameHarm.DUPLICATE, BACKLOG * others.size(), others, List.of(leader), true);
    int saves = BATCHES.get(random.nextInt(BATCHES.size())) * (others.size() - 1);
    int[] left = {saves};
    stage.await(
        each ->
            each.leaderDecides() || (each.replies() && each.step().wasSynced() && --left[0] == 0),
        stage.timeoutNs() / 4);
    TimedFault mute = stage.cutOneWay(FrameHarm.DROP, List.of(leader), others);
    stage.pass(StagedRun.ANSWER_NS);
    stage.end(mute);
    return copies;
  }

  /**
   * A leader that nobody hears takes a request, gets old answers, and is replaced.
   *
   * @param isHeardOnce whether the messages that it has just sent arrive
   */
  private void mislead(int leader, boolean isHeardOnce, @Nullable TimedFault copies) {
    List<Integer> others = stage.except(leader);
    TimedFault late = stage.cutOneWay(FrameHarm.HOLD, others, List.of(leader));
    if (isHeardOnce) {
      stage.await(Sighting::replies, stage.timeoutNs() / 4);
    }
    stage.cutOneWay(FrameHarm.DROP, List.of(leader), others);
    admitRequests(leader, 1);
    stage.end(late);
    stage.end(copies);
    stage.pass(StagedRun.ANSWER_NS);
    silence.forEach(stage::end);
    cutOff(leader);
    if (stage.elect(others) != null) {
      stage.awaitTimes(2, Sighting::leaderDecides);
    }
  }

  /** Lets so many requests reach the member, and then no more. */
  private void admitRequests(int member, int requests) {
    silence.forEach(stage::end);
    int[] left = {requests};
    stage.await(
        each -> each.member() == member && takesARequest(each.step()) && --left[0] == 0,
        requests * stage.timeoutNs() / 2);
    silence = stage.silenceClients(0);
  }

  private static boolean takesARequest(MemberStep step) {
    return step.cause() == MemberStep.Cause.REQUEST && !step.wasSynced();
  }

  /** Returns false if the successor does not win. */
  private boolean replace(int leader, int successor) {
    cutOff(leader);
    Sighting won =
        stage.favour(successor, stage.except(List.of(leader, successor)), Sighting::wins);
    return won != null && won.member() == successor;
  }

  /** Isolates the member instead of the one before. */
  private void cutOff(int member) {
    TimedFault before = cut;
    cut = stage.isolate(FrameHarm.DROP, List.of(member));
    stage.end(before);
  }
}
