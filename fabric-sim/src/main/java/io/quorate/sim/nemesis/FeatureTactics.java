package io.quorate.sim.nemesis;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.fault.Change;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.MemberStep.Mark;
import io.quorate.sim.Inbox;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Tactics against the snapshots, long messages, reads and changes of a user's protocol. */
final class FeatureTactics {
  private static final int VOTERS_LEAST = 3;

  /** Frames that may pass before the one that is harmed. */
  private static final int PASSING_MOST = 2;

  private final StagedRun stage;
  private final SeededRandom random;

  /** Members that have never voted. A member that was removed does not come back. */
  private final List<Integer> reserve;

  FeatureTactics(StagedRun stage) {
    this.stage = stage;
    this.random = stage.random;
    this.reserve = new ArrayList<>(stage.except(stage.voters));
  }

  private static Predicate<Sighting> does(int member, Mark mark) {
    return each -> each.member() == member && each.step().marks().contains(mark);
  }

  private void replace(int leader) {
    stage.isolate(FrameHarm.DROP, List.of(leader));
    if (stage.elect(stage.except(leader)) != null) {
      stage.awaitTimes(2, Sighting::leaderDecides);
    }
  }

  // ---------------------------------------------------------------- snapshots

  /** Cuts a follower off until the leader's log no longer has what it lacks. */
  private @Nullable TimedFault outrun(int leader, int follower) {
    TimedFault lag = stage.isolate(FrameHarm.DROP, List.of(follower));
    for (int left = 2; left > 0; left--) {
      stage.await(does(leader, Mark.TAKES_A_SNAPSHOT), stage.timeoutNs());
    }
    return lag;
  }

  /** A snapshot arrives again, or late, when its receiver has gone past it. */
  void repeatASnapshot() {
    int leader = stage.roles.leader();
    int follower = stage.except(leader).getFirst();
    stage.end(outrun(leader, follower));
    TimedFault copies =
        stage.cutOneWay(FrameHarm.DUPLICATE, stage.except(follower), List.of(follower));
    if (stage.await(does(follower, Mark.RESTORES)) != null) {
      stage.awaitTimes(
          1 + random.nextInt(4), each -> each.member() == follower && each.step().decides());
    }
    stage.release(copies);
    stage.pass(StagedRun.ANSWER_NS);
    if (random.nextBoolean()) {
      replace(stage.roles.leader());
    }
  }

  /** A member restarts or leads with little more than a snapshot. */
  void relyOnASnapshot() {
    int leader = stage.roles.leader();
    int follower = stage.except(leader).getFirst();
    Mark moment = random.nextBoolean() ? Mark.RESTORES : Mark.TAKES_A_SNAPSHOT;
    if (moment == Mark.RESTORES) {
      stage.end(outrun(leader, follower));
    }
    if (stage.await(does(follower, moment)) == null) {
      return;
    }
    stage.pass(random.nextLong(StagedRun.ANSWER_NS));
    if (random.nextInt(3) > 0) {
      (random.nextInt(3) == 0 ? stage.members() : List.of(follower)).forEach(stage::restart);
    }
    if (stage.roles.leader() != follower) {
      stage.isolate(FrameHarm.DROP, List.of(stage.roles.leader()));
    }
    if (stage.hurryUntil(List.of(follower), Sighting::wins) != null) {
      stage.awaitTimes(2, Sighting::leaderDecides);
    }
  }

  // ---------------------------------------------------------------- long messages

  /** One of several frames for a follower that catches up is lost, or comes after the others. */
  void breakATransfer() {
    int leader = stage.roles.leader();
    int follower = stage.except(leader).getFirst();
    stage.end(outrun(leader, follower));
    Sighting sent =
        stage.await(each ->
            each.step().marks().contains(Mark.SENDS_IN_PARTS)
                && each.step().receivers().contains(follower));
    if (sent == null) {
      return;
    }
    List<Integer> from = List.of(sent.member());
    List<Integer> to = List.of(follower);
    // Held frames arrive one by one, so the next fault can begin between any two of them.
    TimedFault all = stage.cutOneWay(FrameHarm.HOLD, from, to);
    stage.pass(StagedRun.MS);
    stage.end(all);
    stage.pass(Inbox.SPACING_NS * random.nextInt(PASSING_MOST + 1) + Inbox.SPACING_NS / 2);
    FrameHarm harm = random.nextBoolean() ? FrameHarm.DROP : FrameHarm.HOLD;
    TimedFault broken = stage.harm(harm, 1, from, to, true);
    stage.awaitTimes(1 + random.nextInt(4), Sighting::leaderDecides);
    stage.release(broken);
  }

  // ---------------------------------------------------------------- reads

  /** A leader goes on getting reads after it is replaced, and then the answers of its term. */
  void strandAReader() {
    int leader = stage.roles.leader();
    List<Integer> others = stage.except(leader);
    stage.awaitThin(Coverage.Move.HOLD, each -> each.member() == leader && each.step().sends());
    TimedFault late = stage.harm(FrameHarm.HOLD, others.size(), others, List.of(leader), true);
    stage.pass(StagedRun.MS);
    TimedFault cut = stage.isolate(FrameHarm.DROP, List.of(leader));
    if (stage.elect(others) != null) {
      stage.awaitTimes(2, Sighting::leaderDecides);
      stage.await(does(leader, Mark.GETS_A_READ), stage.timeoutNs());
      stage.end(cut);
      stage.release(late);
    }
  }

  /** A leader falls silent as it decides, so its successor gets a read before it knows of that. */
  void hideADecision() {
    Sighting decided = stage.awaitTimes(1 + random.nextInt(3), Sighting::leaderDecides);
    if (decided != null) {
      replace(decided.member());
    }
  }

  // ---------------------------------------------------------------- changes

  /** The leader works on a change with the newcomers alone, while the old voters elect another. */
  void splitOldFromNew() {
    if (reserve.isEmpty()) {
      interruptAChange();
      return;
    }
    int leader = stage.roles.leader();
    List<Integer> joining = List.copyOf(reserve.subList(0, 1 + random.nextInt(reserve.size())));
    List<Integer> side = new ArrayList<>(joining);
    side.add(leader);
    stage.isolate(stage.dropOrHold(), side);
    change(random.nextBoolean() ? List.of() : List.of(stage.except(side).getFirst()), joining);
    stage.await(does(leader, Mark.DECIDES_VOTERS), stage.timeoutNs() / 2);
    if (stage.elect(stage.except(side)) != null) {
      stage.awaitTimes(2, Sighting::leaderDecides);
    }
  }

  /** The leader is lost during a change, and its successor may be asked for another. */
  void interruptAChange() {
    int leader = stage.roles.leader();
    if (!changeAtRandom(VOTERS_LEAST)) {
      return;
    }
    if (random.nextBoolean()) {
      stage.awaitThin(Coverage.Move.CUT, _ -> true);
    } else {
      stage.await(does(leader, Mark.DECIDES_VOTERS), stage.timeoutNs());
    }
    if (random.nextBoolean()) {
      stage.except(List.of()).stream().limit(1 + random.nextInt(2)).forEach(stage::restart);
    }
    if (random.nextInt(3) == 0) {
      changeAtRandom(VOTERS_LEAST);
    }
    replace(leader);
  }

  /**
   * A voter learns of new voters late, perhaps from a snapshot, and is left with an old majority.
   */
  void hideAChange() {
    if (reserve.isEmpty()) {
      interruptAChange();
      return;
    }
    int leader = stage.roles.leader();
    List<Integer> old = stage.except(leader).subList(0, stage.voters.size() / 2 + 1);
    int follower = old.getFirst();
    TimedFault lag = stage.isolate(FrameHarm.DROP, List.of(follower));
    change(List.of(), List.copyOf(reserve));
    stage.await(_ -> !stage.isReconfiguring());
    stage.end(outrun(leader, follower));
    stage.end(lag);
    stage.await(each -> each.member() == follower && each.step().decides());
    stage.isolate(FrameHarm.DROP, old);
    stage.hurryUntil(List.of(follower), each -> each.wins() && each.member() == follower);
    stage.awaitTimes(2, Sighting::leaderDecides);
  }

  /** Ends a run, because two voters elect nobody while either is cut off. */
  void shrinkTheGroup() {
    if (changeAtRandom(VOTERS_LEAST - 1)) {
      Sighting moment = stage.awaitThin(Coverage.Move.RESTART, _ -> true);
      if (moment != null) {
        stage.restart(moment.member());
      }
    }
  }

  /** Adds a voter, removes one or does both; false if neither is possible. */
  private boolean changeAtRandom(int votersLeast) {
    boolean mayShrink = stage.voters.size() > votersLeast;
    List<Integer> joining =
        reserve.isEmpty() || (mayShrink && random.nextBoolean())
            ? List.of()
            : List.of(reserve.getFirst());
    if (joining.isEmpty() && !mayShrink) {
      return false;
    }
    int leaving = stage.voters.get(random.nextInt(stage.voters.size()));
    change(joining.isEmpty() || random.nextBoolean() ? List.of(leaving) : List.of(), joining);
    return true;
  }

  private void change(List<Integer> leaving, List<Integer> joining) {
    reserve.removeAll(joining);
    stage.voters.removeAll(leaving);
    stage.voters.addAll(joining);
    Change change = new Change.Steps(stage.names(leaving), stage.names(joining), List.of());
    stage.begin(new Fault.Reconfigure(stage.scenario.fabric().group().id(), change));
  }
}
