package io.quorate.testkit;

import io.quorate.check.history.HistoryWriter;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.testkit.nodes.MachineUnderTest;
import io.quorate.testkit.nodes.NodeResult;
import io.quorate.testkit.nodes.NodeRun;
import io.quorate.testkit.nodes.NodeScenario;
import io.quorate.testkit.nodes.NodeScenarios;
import io.quorate.testkit.nodes.NodeShrinker;
import io.quorate.testkit.nodes.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Executes a {@link NodeTrial}. */
final class NodeTrialCheck {

  /** The checker's budget per run. */
  private static final Budget BUDGET = Budget.of(Duration.ofSeconds(60));

  private final NodeTrial trial;
  private final MachineUnderTest subject;
  private final NodeScenarios scenarios;
  private final @Nullable FaultSchedule schedule;

  NodeTrialCheck(NodeTrial trial) {
    if (trial.commands == null) {
      throw new IllegalStateException("a trial of nodes needs commands(...) to propose");
    }
    this.trial = trial;
    this.subject =
        new MachineUnderTest(
            trial.copies, trial.commands, trial.questions, trial.model, trial.binary);
    this.scenarios = new NodeScenarios(trial.nodes, trial.longestRun.toNanos());
    this.schedule = trial.schedule == null ? null : scenarios.read(trial.schedule);
  }

  NodeTrialReport check() {
    Long only = TrialCheck.onlySeed();
    long first = only == null ? trial.firstSeed : only;
    NodeTrialReport total = new NodeTrialReport(0, 0, 0, 0, 0);
    for (int run = 0; run < (only == null ? trial.runs : 1); run++) {
      NodeResult result = pass(first + run);
      if (run == 0) {
        requireSame(result, pass(first));
      }
      total =
          new NodeTrialReport(
              total.runs() + 1,
              total.answered() + result.answered(),
              total.faults() + result.faults(),
              total.restores() + result.restores(),
              total.catchUps() + result.catchUps());
    }
    // A run that passed has had answers and restores. One seed alone may well have no fault.
    if (trial.faults && total.faults() == 0 && only == null) {
      throw inconclusive("no fault struck; more runs, or longer ones, have some");
    }
    return total;
  }

  private NodeScenario scenario(long seed) {
    if (!trial.faults) {
      return scenarios.withoutFaults(seed);
    }
    return schedule == null ? scenarios.drawn(seed) : scenarios.scheduled(seed, schedule);
  }

  private NodeResult pass(long seed) {
    NodeResult result = NodeRun.execute(scenario(seed), subject, BUDGET);
    Problem problem = result.problem();
    if (problem == null) {
      return result;
    }
    throw problem.kind() == Problem.Kind.UNDECIDED
        ? inconclusive("with seed " + seed + ", " + problem.message())
        : failure(result, problem);
  }

  private AssertionError inconclusive(String why) {
    return new AssertionError("The trial of " + trial.name + " shows nothing: " + why);
  }

  private void requireSame(NodeResult one, NodeResult other) {
    int at = Arrays.mismatch(one.timeline().toArray(), other.timeline().toArray());
    if (at < 0 && one.digest() == other.digest()) {
      return;
    }
    String difference =
        at < 0
            ? "the nodes sent different bytes, in a snapshot perhaps"
            : "first:  %s\n  second: %s"
                .formatted(line(one.timeline(), at), line(other.timeline(), at));
    throw new AssertionError(
        """
        %s is not deterministic: two runs of seed %d differ.
          %s
        Look for a clock, unseeded random numbers or static state, in the machine and in the generators."""
            .formatted(trial.name, one.scenario().seed(), difference));
  }

  private static String line(List<String> timeline, int at) {
    return at < timeline.size() ? timeline.get(at) : "(the end)";
  }

  private AssertionError failure(NodeResult result, Problem problem) {
    long seed = result.scenario().seed();
    String original =
        """
        %s failed with seed %d:
          %s
        Run it alone by -D%s=%d; it is kept in %s."""
            .formatted(
                trial.name, seed, problem.message(), Trial.SEED_PROPERTY, seed, keep(result, ""));
    if (trial.shrinking.isZero()) {
      return new AssertionError(original, problem.cause());
    }
    // Print the failure now, in case the user interrupts shrinking.
    System.err.println(original);
    NodeShrinker.Outcome outcome = NodeShrinker.shrink(result, subject, trial.shrinking);
    NodeResult shrunk = outcome.smallest();
    return new AssertionError(
        """
        %s
        Less is enough: %d requests, %s
          %s
        kept in %s.%s"""
            .formatted(
                original,
                shrunk.history().size(),
                shrunk.scenario().describe(),
                Objects.requireNonNull(shrunk.problem()).message(),
                keep(shrunk, SavedRuns.SHRUNK),
                TrialSettings.shrinkingNote(outcome.isFinished())),
        problem.cause());
  }

  private Path keep(NodeResult result, String suffix) {
    Path place = trial.directory.resolve(trial.name + "-" + result.scenario().seed() + suffix);
    try {
      Files.createDirectories(place);
      Files.write(place.resolve("timeline.txt"), result.timeline());
      Files.writeString(place.resolve("faults.yaml"), FaultFile.write(result.scenario().faults()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    HistoryWriter.writeEdn(result.history(), place.resolve("history.edn"));
    return place;
  }
}
