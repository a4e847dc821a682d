package io.quorate.sim.nemesis;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.fault.TimedFault;
import java.util.List;

/**
 * A member misses some decisions, and then bids for the lead before it has caught up, or just
 * after.
 */
final class Laggard {
  private static final int LAG_SCALES = 7;

  private Laggard() {}

  static void play(StagedRun stage) {
    SeededRandom random = stage.random;
    int leader = stage.roles.leader();
    List<Integer> laggard = List.of(stage.except(leader).getFirst());
    TimedFault lag = stage.isolate(FrameHarm.DROP, laggard);
    stage.awaitTimes(2 << random.nextInt(LAG_SCALES), Sighting::leaderDecides);
    if (random.nextInt(3) == 0) {
      stage.end(lag);
      stage.awaitThin(Coverage.Move.CUT, each -> laggard.contains(each.member()));
    }
    stage.isolate(FrameHarm.DROP, List.of(leader));
    stage.end(lag);
    stage.measureTimeout(Sighting::wins);
    if (stage.hurryUntil(laggard, Sighting::wins) != null) {
      stage.awaitTimes(2, Sighting::leaderDecides);
    }
  }
}
