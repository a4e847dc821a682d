package io.quorate.simulations.control;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.ProvidedController;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;

/** Runs a seed as {@code soak} does, and gives what is wrong with it. */
public final class ControllerTrial implements BiFunction<String, Long, List<String>> {
  static final String NAME = "controller";
  static final Fabric FABRIC = TestFabrics.shipped(NAME);
  static final Budget BUDGET = Budget.of(Duration.ofMinutes(1));

  @Override
  public List<String> apply(String fabric, Long seed) {
    // Not through Run, whose class loader has no planted bug.
    return new ControllerSimulation()
        .execute(drawn(seed), Outputs.NONE, Progress.NONE, BUDGET, Long.MAX_VALUE)
        .problems();
  }

  static Scenario drawn(long seed) {
    return Scenario.drawn(FABRIC, Workload.DEFAULT, seed, ProvidedController.DURATION_NS);
  }

  static RunResult run(Scenario scenario) {
    return Run.execute(scenario, Outputs.NONE, Progress.NONE, BUDGET);
  }
}
