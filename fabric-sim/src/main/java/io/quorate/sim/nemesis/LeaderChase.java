package io.quorate.sim.nemesis;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.fault.TimedFault;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Cuts one new leader after another off, each after its first few steps, and lets the one before it
 * back in. Logs then end in different unfinished terms, as in figure 8 of the Raft paper.
 */
final class LeaderChase {
  private static final int LEADERS_LEAST = 3;
  private static final int LEADERS_MOST = 7;

  private final StagedRun stage;
  private final SeededRandom random;
  private final boolean restarts;
  private @Nullable TimedFault cut;

  LeaderChase(StagedRun stage) {
    this.stage = stage;
    this.random = stage.random;
    this.restarts = random.nextBoolean();
  }

  void play() {
    boolean wasHeard = true;
    Sighting moment = stage.awaitThin(Coverage.Move.CUT, _ -> true);
    for (int left = random.nextInt(LEADERS_LEAST, LEADERS_MOST + 1); left > 0; left--) {
      if (!depose(moment)) {
        return;
      }
      // A leader that nobody has heard leaves entries for the next two to disagree about.
      wasHeard = random.nextInt(4) < (wasHeard ? 1 : 3);
      moment = wasHeard ? reign() : null;
    }
    int last = stage.roles.leader();
    if (depose(null)) {
      stage.awaitTimes(1 + random.nextInt(3), Sighting::leaderDecides);
      if (random.nextBoolean()) {
        stage.restart(last);
      }
    }
  }

  /**
   * Returns false if no other member wins.
   *
   * @param moment the last step, whose member may restart
   */
  private boolean depose(@Nullable Sighting moment) {
    List<Integer> side = stage.minorityWith(stage.roles.leader());
    TimedFault before = cut;
    cut = stage.isolate(stage.dropOrHold(), side);
    stage.end(before);
    if (restarts && random.nextBoolean()) {
      stage.restart(moment == null || random.nextBoolean() ? side.getFirst() : moment.member());
    }
    return stage.elect(stage.except(side)) != null;
  }

  /** Lets the new leader take some steps, and returns the last. */
  private @Nullable Sighting reign() {
    if (random.nextInt(5) == 0) {
      stage.end(cut);
    }
    return switch (random.nextInt(4)) {
      case 0 -> stage.awaitTimes(1, Sighting::leaderDecides);
      case 1 -> {
        int times = 1 << random.nextInt(2);
        yield stage.awaitTimes(
            times, each -> each.role() != Sighting.Role.LEADER && each.step().saves());
      }
      default -> stage.awaitThin(Coverage.Move.CUT, _ -> true);
    };
  }
}
