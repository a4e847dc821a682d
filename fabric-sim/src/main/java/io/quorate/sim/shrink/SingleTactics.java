package io.quorate.sim.shrink;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.run.Disturbed;
import io.quorate.fabric.run.Scenario;
import io.quorate.sim.nemesis.Coverage;
import io.quorate.sim.nemesis.Nemesis;

/**
 * Replaces a long schedule of aimed faults by a single tactic that fails in the same way. Removing
 * early faults does not shrink such a schedule: the later ones then miss their moments.
 */
final class SingleTactics {
  /** A schedule with no more faults is left to the other passes. */
  private static final int FEW_FAULTS = 8;

  private static final int SEEDS_MAX = 400;

  /** Of so many failing runs, the one with the fewest faults is kept. */
  private static final int FAILURES = 3;

  private SingleTactics() {}

  static void tryIn(ShrinkSearch search) {
    Scenario original = search.best();
    boolean isAimed =
        Nemesis.canAimAt(original.fabric())
            && original.faults().faults().stream()
                .anyMatch(each -> each.fault() instanceof Fault.Messages);
    Coverage coverage = new Coverage();
    int failures = 0;
    for (int i = 1; isAimed && i <= SEEDS_MAX && failures < FAILURES; i++) {
      if (faults(search.best()) <= FEW_FAULTS || search.isHalfOver()) {
        return;
      }
      Scenario calm =
          Perturbations.reseeded(original.with(FaultSchedule.NONE), original.seed() + i);
      Scenario aimed = Disturbed.without(Nemesis.aim(calm, 1, coverage));
      failures += faults(aimed) < faults(search.best()) && search.acceptIfFailing(aimed) ? 1 : 0;
    }
  }

  private static int faults(Scenario scenario) {
    return scenario.faults().faults().size();
  }
}
