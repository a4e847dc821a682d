package io.quorate.sim.nemesis;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.fault.TimedFault;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Cuts the power of members just after they have saved or sent, and restarts them at once. */
final class Restarts {
  private static final int SLOW_LEAST = 16;
  private static final int SLOW_SCALES = 3;

  private final StagedRun stage;
  private final SeededRandom random;

  Restarts(StagedRun stage) {
    this.stage = stage;
    this.random = stage.random;
  }

  /** Needs no leader, so it suits any protocol. */
  void playAnywhere() {
    if (stage.hasDisks() && random.nextBoolean()) {
      // One member is then far ahead of the others, whose records wait for long.
      int times = SLOW_LEAST << random.nextInt(SLOW_SCALES);
      stage.except(List.of()).stream()
          .skip(1)
          .forEach(each -> stage.begin(new Fault.SlowDisk(stage.name(each), times)));
      stage.awaitTimes(2, Sighting::leaderDecides);
    }
    for (int left = 1 + random.nextInt(4); left > 0; left--) {
      Sighting moment = moment(_ -> true);
      if (moment != null) {
        (random.nextInt(4) == 0 ? stage.members() : List.of(moment.member()))
            .forEach(stage::restart);
      }
    }
  }

  /**
   * A follower restarts while the leader needs it for a majority. The leader hears what it had
   * sent, but cannot repeat anything, so the next leader depends on the follower's disk.
   */
  void playAgainstAMajority() {
    int leader = stage.roles.leader();
    List<Integer> lagging = stage.minorityWith(stage.except(leader).getFirst());
    TimedFault lag = lagging.contains(leader) ? null : stage.isolate(FrameHarm.DROP, lagging);
    stage.awaitTimes(1, Sighting::leaderDecides);
    Sighting moment = moment(each -> each.member() != leader);
    if (moment == null) {
      return;
    }
    stage.restart(moment.member());
    stage.cutOneWay(FrameHarm.DROP, List.of(leader), stage.except(leader));
    stage.end(lag);
    if (stage.elect(stage.except(leader)) != null) {
      stage.awaitTimes(2, Sighting::leaderDecides);
    }
  }

  private @Nullable Sighting moment(Predicate<Sighting> possible) {
    return stage.awaitThin(
        Coverage.Move.RESTART, possible.and(each -> each.step().saves() || each.step().sends()));
  }
}
