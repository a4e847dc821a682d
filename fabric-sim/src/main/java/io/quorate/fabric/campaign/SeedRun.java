package io.quorate.fabric.campaign;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Rehearsal;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The run of a campaign's seed, which can be executed once.
 *
 * @param rehearsal that has just made the scenario, and has simulated most of the run; or null
 */
public record SeedRun(Scenario scenario, @Nullable Rehearsal rehearsal) {

  public static SeedRun of(LongFunction<Scenario> scenarios, long seed) {
    return scenarios instanceof FabricScenarios campaign
        ? campaign.draw(seed)
        : new SeedRun(scenarios.apply(seed), null);
  }

  /** Returns the scenario of a run that will not be executed. */
  Scenario drop() {
    if (rehearsal != null) {
      rehearsal.drop();
    }
    return scenario;
  }

  /** The result of the scenario; the budget is for the check of its history. */
  public RunResult execute(Budget budget) {
    return rehearsal == null
        ? Run.execute(scenario, Outputs.NONE, Progress.NONE, budget)
        : rehearsal.finish(budget);
  }
}
