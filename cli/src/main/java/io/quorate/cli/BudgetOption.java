package io.quorate.cli;

import io.quorate.check.verdict.Budget;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The option {@code --budget} of the verbs that check a run's history. */
final class BudgetOption {

  @Option(
      names = "--budget",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "Real-time limit for checking the history. Default: 60s.")
  private long budgetNs = 60_000_000_000L;

  Budget budget() {
    return Budget.of(Duration.ofNanos(budgetNs));
  }
}
