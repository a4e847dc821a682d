package io.quorate.testkit;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.run.ScenarioModels;
import io.quorate.fabric.run.ServiceVerdict;
import io.quorate.fabric.verdict.JudgedHistory;
import io.quorate.fabric.verdict.SecondOpinion;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks each run of a trial with Knossos, and remembers the runs for which Knossos does not
 * confirm Quorate's verdict. Thread-safe.
 */
final class KnossosOpinions {

  private final Budget budget;
  private final SortedMap<Long, SecondOpinion> disputed = new TreeMap<>();
  private final SortedMap<Long, SecondOpinion> undecided = new TreeMap<>();

  KnossosOpinions(Budget budget) {
    this.budget = budget;
  }

  synchronized void ask(Scenario scenario, RunResult run) {
    for (ServiceVerdict each : run.services()) {
      JudgedHistory judged = ScenarioModels.judged(scenario, each);
      if (judged.hasCheckedReplies()) {
        SecondOpinion opinion = SecondOpinion.on(judged, budget);
        if (opinion.outcome() != RunOutcome.FINE) {
          (opinion.outcome() == RunOutcome.BUG ? disputed : undecided)
              .put(scenario.seed(), opinion);
        }
      }
    }
  }

  /**
   * Throws if Knossos and Quorate's checker have disagreed. That is a bug in Quorate, not in the
   * code under test.
   */
  synchronized void requireNoDispute(String trial) {
    if (!disputed.isEmpty()) {
      throw new IllegalStateException(trial + ": " + first(disputed));
    }
  }

  synchronized void requireDecided(String trial) {
    if (!undecided.isEmpty()) {
      throw InconclusiveTrial.of(trial, first(undecided));
    }
  }

  private static String first(SortedMap<Long, SecondOpinion> opinions) {
    return "for seed "
        + opinions.firstKey()
        + ", Knossos "
        + opinions.firstEntry().getValue().text();
  }
}
