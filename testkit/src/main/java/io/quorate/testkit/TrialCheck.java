package io.quorate.testkit;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Service;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.Knobs;
import io.quorate.fabric.campaign.SeedRange;
import io.quorate.fabric.campaign.Soak;
import io.quorate.fabric.campaign.SoakReport;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.spi.ServiceModel;
import io.quorate.spi.TextService;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Executes a {@link Trial}. */
final class TrialCheck {

  /** The checker's budget per run. */
  private static final Budget BUDGET = Budget.of(Duration.ofSeconds(60));

  private final Trial trial;
  private final OwnService application;
  private final SavedRuns saved;

  TrialCheck(Trial trial) {
    this.trial = trial;
    this.application = application(trial);
    this.saved = new SavedRuns(trial.directory, trial.name, application);
  }

  private static OwnService application(Trial trial) {
    if (trial.protocol != null && trial.fabric.service().delivery() != Service.Delivery.PACKETS) {
      throw new IllegalArgumentException(
          "fabric %s has no service hosts, which execute what a protocol orders: take one with"
                  .formatted(trial.fabric.name())
              + " delivery: packets, such as wan-three");
    }
    ServiceModel<?> model = trial.model;
    Supplier<? extends TextService> copies =
        trial.copies != null
            ? trial.copies
            : model == null ? RequestCounter::new : () -> new ModelService<>(model);
    TextService first = copies.get();
    return new OwnService(
        copies,
        trial.requests == null ? first::request : trial.requests,
        model,
        trial.protocol,
        null);
  }

  TrialReport check() {
    Long only = onlySeed();
    SeedRange seeds =
        only == null
            ? new SeedRange(trial.firstSeed, trial.firstSeed + trial.runs - 1)
            : new SeedRange(only, only);
    if (only == null) {
      saved.all().forEach(this::rerun);
    }
    DeterminismCheck.check(scenario(seeds.first()));
    SoakReport report =
        Soak.run(
            this::scenario,
            seeds,
            Runtime.getRuntime().availableProcessors(),
            BUDGET,
            Soak.UNLIMITED,
            status -> {});
    if (report.failure() != null) {
      throw failed(scenario(report.failure().seed())).found();
    }
    return passed(report);
  }

  static @Nullable Long onlySeed() {
    String text = System.getProperty(Trial.SEED_PROPERTY, "");
    try {
      return text.isEmpty() ? null : Long.valueOf(text.strip());
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "-D%s=%s is no whole number".formatted(Trial.SEED_PROPERTY, text), e);
    }
  }

  private Scenario scenario(long seed) {
    if (trial.schedule != null && trial.faults) {
      return new Scenario(
          trial.fabric,
          Workload.DEFAULT,
          FaultFile.read(trial.schedule, trial.fabric),
          seed,
          trial.longestRun.toNanos(),
          application);
    }
    Scenario drawn =
        Knobs.drawn(trial.fabric, Workload.DEFAULT, seed, trial.longestRun.toNanos(), application);
    return drawn.with(
        new FaultSchedule(drawn.faults().faults().stream().filter(this::isAllowed).toList()));
  }

  /**
   * Filters random faults. A user's protocol has no interface for reconfiguration or leadership
   * transfer, and cannot survive data loss unless it was designed to.
   */
  private boolean isAllowed(TimedFault timed) {
    return switch (timed.fault()) {
      case Fault.Reconfigure _, Fault.HandOver _ -> trial.faults && trial.protocol == null;
      case Fault.DiskLost _, Fault.DiskSetBack _, Fault.LogLost _ ->
          trial.faults && trial.protocol == null;
      default -> trial.faults;
    };
  }

  /** Reruns a saved failure, so that it is reported before new seeds are tried. */
  private void rerun(SavedRuns.Saved before) {
    RunResult result = Run.execute(before.scenario(), Outputs.NONE, Progress.NONE, BUDGET);
    if (result.outcome() == RunResult.Outcome.VIOLATION) {
      throw failed(before.scenario()).again(before.place());
    }
  }

  private FailedRun failed(Scenario scenario) {
    return new FailedRun(trial, application, saved, scenario, BUDGET);
  }

  /** Rejects an inconclusive trial: one with an unknown verdict, no replies or no faults. */
  private TrialReport passed(SoakReport report) {
    TrialReport passed =
        new TrialReport(report.done(), report.total(Figure.ANSWERED), report.total(Figure.FAULTS));
    String why =
        report.count(RunResult.Outcome.UNKNOWN) > 0
            ? "nobody knows whether the answers of seed "
                + report.unknown().getFirst()
                + " are right: the search took too long; a model whose part() tells independent"
                + " requests apart is checked faster"
            : passed.answered() == 0
                ? "no request was answered"
                : trial.faults && passed.faults() == 0
                    ? "no fault struck; more runs, or longer ones, have some"
                    : "";
    if (!why.isEmpty()) {
      throw new AssertionError("The trial of " + trial.name + " shows nothing: " + why);
    }
    return passed;
  }
}
