package io.quorate.testkit;

import io.quorate.base.file.BadFile;
import io.quorate.base.text.Printable;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.campaign.Shrinking;
import io.quorate.fabric.cause.Cause;
import io.quorate.fabric.cause.CauseText;
import io.quorate.fabric.cause.SavedRun;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.view.RunPage;
import io.quorate.sim.shrink.FaultsNeeded;
import io.quorate.sim.shrink.Shrinker;
import io.quorate.sim.shrink.Shrunk;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Saves, shrinks and reports a failed run. */
final class FailedRun {
  private static final int STORY_SENTENCES = 12;
  private static final int FAULTS_SHOWN = 20;

  private static final long PROGRESS_NS = Duration.ofSeconds(5).toNanos();

  /** Each of a trial's two saved runs has at most so much capture. */
  private static final long CAPTURE_BYTES_MAX = 8 << 20;

  private final TrialSettings<?> trial;
  private final SavedRuns saved;
  private final Scenario scenario;
  private final Budget budget;
  private final FirstException thrown = new FirstException();
  private long shownNs;

  FailedRun(TrialSettings<?> trial, SavedRuns saved, Scenario scenario, Budget budget) {
    this.trial = trial;

    this.saved = saved;
    this.scenario = scenario;
    this.budget = budget;
  }

  /** Reports a saved run that still fails. */
  AssertionError again(Path place) {
    RunResult result = Run.execute(thrown.watch(scenario), Outputs.NONE, Progress.NONE, budget);
    return error(
        """
        %s still fails as in %s:
          %s
        %s
        Delete that directory to try other seeds.\
        """
            .formatted(trial.name, place, problem(result), story(place)));
  }

  /** Reports a new failure, followed by its shrunk form. */
  AssertionError found() {
    Path place = saved.place(scenario.seed(), "");
    RunResult result = keep(thrown.watch(scenario), place);
    if (result.outcome() != RunResult.Outcome.VIOLATION) {
      saved.remove(place);
      return error(
          "Seed %s does not repeat: it failed once, but not when it ran again.%n%s The model must be a pure function too."
              .formatted(scenario.seed(), DeterminismCheck.CAUSES));
    }
    String original =
        """
        %s on %s failed with seed %s:
          %s
        Run it alone with -D%s=%s; it is saved in %s.\
        """
            .formatted(
                trial.name,
                scenario.fabric().name(),
                scenario.seed(),
                problem(result),
                Trial.SEED_PROPERTY,
                scenario.seed(),
                place);
    if (Duration.ZERO.equals(trial.shrinking)) {
      return error(original + "\n" + story(place));
    }
    // Print the failure now, in case the user interrupts shrinking.
    System.err.println(original);
    try (Shrinking shrinking = new Shrinking(trial.jobs, this::showProgress)) {
      AssertionError error = shrunk(original, shrink(result, shrinking));
      if (shrinking.isInterrupted()) {
        System.err.println(error.getMessage()); // The test runner will not get to report it.
      }
      return error;
    }
  }

  private Shrunk shrink(RunResult result, Shrinking shrinking) {
    Duration time = trial.shrinking;
    shownNs = System.nanoTime();
    return shrinking.shrink(
        scenario,
        result,
        budget,
        time == null ? Shrinker.RUNS_DEFAULT : Shrinker.RUNS_MAX,
        Budget.of(Objects.requireNonNullElse(time, Shrinking.TIME_DEFAULT)));
  }

  private void showProgress(Supplier<String> line) {
    if (System.nanoTime() - shownNs >= PROGRESS_NS) {
      shownNs = System.nanoTime();
      System.err.println(trial.name + ": " + line.get());
    }
  }

  private AssertionError shrunk(String original, Shrunk shrunk) {
    Path smaller = saved.place(scenario.seed(), SavedRuns.SHRUNK);
    RunResult left = keep(shrunk.scenario(), smaller);
    if (shrunk.end().isRepeatable()) {
      FaultsNeeded.saveIn(smaller, shrunk.scenario(), left, budget);
    }
    String limit =
        switch (shrunk.end()) {
          case FINISHED -> "";
          case OUT_OF_RUNS ->
              "\nShrinking ran out of runs; shrinking(Duration) limits its time instead.";
          case OUT_OF_TIME -> "\nShrinking ran out of time; shrinking(Duration) gives it more.";
          case INTERRUPTED ->
              "\nShrinking was interrupted; quorate shrink can go on from that run.";
        };
    return error(
        """
        %s
        Shrunk to %s
        saved in %s.%s
        %s\
        """
            .formatted(original, describe(shrunk), smaller, limit, story(smaller)));
  }

  /** Writes the run's page, and returns its cause and the page's path. */
  private static String story(Path place) {
    Path page = place.resolve(RunPage.NAME);
    try {
      SavedRun run = SavedRun.open(place);
      Cause cause = Cause.of(run);
      List<String> brief = new CauseText(run, cause).brief(STORY_SENTENCES);
      RunPage.write(run, cause, page, RunPage.ANYWHERE, RunPage.EVENTS_MAX);
      return "Why (quorate explain prints more):\n  %s\nThe run's page is %s"
          .formatted(String.join("\n  ", brief), page.toAbsolutePath());
    } catch (BadFile | UncheckedIOException e) {
      return "The run cannot be explained: " + e.getMessage();
    }
  }

  /** Only the first, since the story tells the rest. */
  private static String problem(RunResult result) {
    if (result.violations().isEmpty()) {
      return "not linearizable: a client got a wrong reply";
    }
    Violation first = result.violations().getFirst();
    boolean isOwn = first.invariant().equals(Invariant.SERVICE_ANSWERS.name());
    String text = isOwn ? first.what() : result.problems().getFirst();
    if (result.counts().containsKey(Figure.SERVER_STEPS)) {
      text += "\n" + String.join("\n", result.troubles());
    }
    return text.lines().map(Printable::visible).collect(Collectors.joining("\n  "));
  }

  /** Many faults would only hide the story. */
  private static String describe(Shrunk shrunk) {
    boolean areMany = Disturbances.others(shrunk.scenario().faults()).size() > FAULTS_SHOWN;
    return shrunk
        .describe()
        .lines()
        .limit(areMany ? 1 : Long.MAX_VALUE)
        .collect(Collectors.joining("\n  "));
  }

  private AssertionError error(String message) {
    return new AssertionError(message, thrown.first());
  }

  private RunResult keep(Scenario run, Path place) {
    saved.remove(place);
    try (RunDirectory directory = RunDirectory.create(place, run)) {
      directory.capture(CAPTURE_BYTES_MAX);
      RunResult result = Run.execute(run, directory.outputs(), Progress.NONE, budget);
      directory.finish(result);
      saved.sign(place, scenario.seed());
      if (run.application() instanceof OwnMachine) {
        SavedRuns.writeTextTimeline(place);
      }
      return result;
    }
  }
}
