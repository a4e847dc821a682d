package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.cause.SavedRun;
import io.quorate.fabric.run.OtherVersionsRun;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.sim.shrink.FaultsNeeded;
import java.nio.file.Path;

/** Opens runs for {@code explain} and {@code view}, with the faults that their failures need. */
final class ExplainedRuns {

  private ExplainedRuns() {}

  /** Repeats a failed run in the simulator if it has not saved those faults. */
  static SavedRun open(Path directory) {
    SavedRun run = SavedRun.open(directory);
    try {
      if (run.neededFaults() == null && run.outcome().equals("violation") && !run.isLive()) {
        // Looking at a run must not execute classes that its files name.
        RunDirectory.readWithoutCode(directory).ifPresent(recorded -> repeat(run, recorded));
      }
    } catch (BadFile | OtherVersionsRun cannotBeRepeated) {
      // The summary then says that it is not known which faults are needed.
    }
    return run;
  }

  private static void repeat(SavedRun run, RunDirectory.Recorded recorded) {
    Scenario scenario = recorded.scenario();
    Budget budget = ShrinkVerb.countedBudget();
    RunResult result = Run.execute(scenario, Outputs.NONE, Progress.NONE, budget);
    if (result.outcome() == RunResult.Outcome.VIOLATION
        && result.digestText().equals(recorded.digest())) {
      run.setNeededFaults(FaultsNeeded.by(scenario, result, budget));
    }
  }
}
