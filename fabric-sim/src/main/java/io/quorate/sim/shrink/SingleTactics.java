package io.quorate.sim.shrink;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.run.Disturbed;
import io.quorate.fabric.run.Scenario;
import io.quorate.sim.nemesis.Coverage;
import io.quorate.sim.nemesis.Nemesis;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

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
    // Each is steered by those before it, so none may be made twice.
    List<Scenario> aimed = new ArrayList<>();
    IntFunction<Scenario> numbered =
        index -> {
          while (aimed.size() <= index) {
            long seed = original.seed() + aimed.size() + 1;
            Scenario calm = Perturbations.reseeded(original.with(FaultSchedule.NONE), seed);
            aimed.add(Disturbed.without(Nemesis.aim(calm, 1, coverage)));
          }
          return aimed.get(index);
        };
    int next = 0;
    for (int failures = 0; isAimed && failures < FAILURES; failures++) {
      int faults = faults(search.best());
      int from = next;
      int found =
          search.acceptFirst(
              faults <= FEW_FAULTS ? 0 : SEEDS_MAX - from,
              index ->
                  search.isHalfOver() || faults(numbered.apply(from + index)) >= faults
                      ? null
                      : numbered.apply(from + index),
              (_, each) -> !search.isHalfOver() && search.acceptIfFailing(each));
      if (found < 0) {
        return;
      }
      next += found + 1;
    }
  }

  private static int faults(Scenario scenario) {
    return scenario.faults().faults().size();
  }
}
