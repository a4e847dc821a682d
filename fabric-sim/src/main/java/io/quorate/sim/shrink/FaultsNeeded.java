package io.quorate.sim.shrink;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.cause.NeededFaults;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.nio.file.Path;
import java.util.List;

/** Finds out which faults a failure needs, by repeating its run with nothing else changed. */
public final class FaultsNeeded {

  /** Counted as {@link Shrinker#shrink} counts them; a few seconds in all. */
  private static final int RUNS_MAX = 300;

  private FaultsNeeded() {}

  /**
   * Removes faults until the failure needs each of the others, or the runs are spent.
   *
   * @param result the failed run of the scenario
   * @param budget for the check of a history
   */
  public static NeededFaults by(Scenario scenario, RunResult result, Budget budget) {
    ShrinkSearch search =
        new ShrinkSearch(
            Shrinker.simulator(scenario, result, budget),
            Failure.of(result).orElseThrow(),
            scenario,
            result,
            RUNS_MAX,
            Budget.unlimitedTime());
    FewerFaults.nameMembers(search);
    FewerFaults.removal(search).in(search, ShrinkSearch::acceptIfFailing);
    List<String> needed =
        search.best().faults().faults().stream().map(FaultsNeeded::describe).toList();
    return new NeededFaults(
        needed, Disturbances.others(scenario.faults()).size(), !search.isOver());
  }

  /** Saves them in the run's directory, unless the run passed after all. */
  public static void saveIn(Path directory, Scenario scenario, RunResult result, Budget budget) {
    if (Failure.of(result).isPresent()) {
      by(scenario, result, budget).saveIn(directory);
    }
  }

  private static String describe(TimedFault fault) {
    return (fault.isTimed() ? "at " : "") + fault.describe();
  }
}
