package io.quorate.testkit;

import static io.quorate.fabric.report.Line.counted;

import io.quorate.base.text.Printable;
import io.quorate.check.knossos.Knossos;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.SeedRange;
import io.quorate.fabric.campaign.Soak;
import io.quorate.fabric.campaign.SoakReport;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.measure.Measurement;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.RealServerRuns;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.server.ModelFailure;
import io.quorate.testkit.origin.TestCall;
import io.quorate.testkit.origin.TestMethod;
import io.quorate.testkit.origin.TrialCode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Executes a trial of any kind: its saved failures first, then its seeds on all cores. */
final class TrialCheck {

  /** The checker's budget per run. */
  private static final Budget BUDGET = Budget.of(Duration.ofSeconds(60));

  private final TrialSettings<?> trial;
  private final LongFunction<Scenario> scenarios;
  private final SavedRuns saved;
  private final KnossosOpinions knossos = new KnossosOpinions(BUDGET);

  /** The requests from the user's request file that at least one run has sent. */
  private final Set<String> sent = Collections.synchronizedSet(new TreeSet<>());

  /** The result of the first seed; null until it is known. */
  private @Nullable RunResult firstResult;

  /** {@code scenarios} gives the scenario of a seed, on several threads at once. */
  TrialCheck(TrialSettings<?> trial, TrialCode code, LongFunction<Scenario> scenarios) {
    this.trial = trial;
    this.scenarios = scenarios;
    TestMethod test = TestCall.test();
    trial.name = trial.givenName == null ? defaultName(test) : trial.givenName;
    TestCall.reached(trial.name, code);
    this.saved = new SavedRuns(trial, test, code);
    if (trial.asksKnossos) {
      if (!code.application().hasModel()) {
        throw new IllegalArgumentException(
            "this trial has no model that Knossos could use; call model(...)");
      }
      Knossos.load();
    }
  }

  /** The tries of a property share a name, so that the last and smallest failure stays saved. */
  private String defaultName(TestMethod test) {
    return trial.givenRequests.isEmpty() ? trial.names.in(test) : test.shortName();
  }

  SoakReport check() {

    Long only = onlySeed();
    SeedRange seeds =
        only == null
            ? new SeedRange(trial.firstSeed, trial.firstSeed + trial.runs - 1)
            : new SeedRange(only, only);
    Scenario first;
    SoakReport report;
    try (StallWatch watch = new StallWatch(StallWatch.INTERVAL, this::note)) {
      // A saved run has other requests than the given ones, whose verdict a framework relies on.
      if (only == null && trial.givenRequests.isEmpty()) {
        saved.all().forEach(this::rerun);
      }
      first = scenarios.apply(seeds.first());
      tryOut(first);
      report =
          Soak.observed(
              scenarios, seeds, trial.jobs, BUDGET, _ -> watch.progressed(), this::observe);
    }
    knossos.requireNoDispute(trial.name);
    if (report.failure() != null) {
      Scenario failing = scenarios.apply(report.failure().seed());
      throw withSeed(failing, failed(failing)::found);
    }
    requireConclusive(report, only == null);
    requireAllOf("listed request", trial.givenRequests.size(), Figure.OPERATIONS, report);
    requireListAnswered(first, report);
    if (trial.faults && trial.schedule != null) {
      int scheduled = Disturbances.others(first.faults()).size();
      requireAllOf("fault of " + trial.schedule.getFileName(), scheduled, Figure.FAULTS, report);
    }
    requireTellingReplies(report);
    knossos.requireDecided(trial.name);
    if (only == null) {
      requireFileSent(first.application());
    }
    noteOpenRequests(report);
    return report;
  }

  Measurement measure() {
    Scenario scenario = scenarios.apply(Objects.requireNonNullElse(onlySeed(), trial.firstSeed));
    RunResult result = run(scenario);
    if (result.outcome() == RunResult.Outcome.VIOLATION) {
      throw withSeed(scenario, failed(scenario)::found);
    }
    if (result.outcome() == RunResult.Outcome.UNKNOWN) {
      throw inconclusive(result.problems().getFirst());
    }
    Measurement measured = result.measurement(scenario);
    if (measured.served() == 0) {
      throw inconclusive("no request after the warm-up was answered");
    }
    return measured;
  }

  private void observe(Scenario scenario, RunResult run) {
    sent.addAll(RealServerRuns.sentBy(run));
    if (trial.asksKnossos) {
      knossos.ask(scenario, run);
    }
  }

  /** Checks that the code under test can be simulated at all. */
  private void tryOut(Scenario first) {
    if (first.application() instanceof RealServer server) {
      // Each run compares two copies, and a difference between them can be shrunk.
      RealServerRuns.requireAnswers(first.fabric(), Workload.DEFAULT, server);
    } else {
      firstResult = withSeed(first, () -> DeterminismCheck.check(first));
      if (firstResult.outcome() == RunResult.Outcome.VIOLATION) {
        observe(first, firstResult);
        knossos.requireNoDispute(trial.name);
        throw withSeed(first, failed(first)::found);
      }
    }
  }

  /** Adds the seed to a mistake that the model makes during this work. */
  private <T> T withSeed(Scenario scenario, Supplier<T> work) {
    try {
      return work.get();
    } catch (ModelFailure e) {
      throw new InconclusiveTrial(
          "%s cannot check seed %s: %s".formatted(trial.name, scenario.seed(), e.getMessage()),
          e.getCause());
    }
  }

  private static @Nullable Long onlySeed() {
    String text = System.getProperty(Trial.SEED_PROPERTY, "");
    try {
      return text.isEmpty() ? null : Long.valueOf(text.strip());
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "-D%s=%s is not a whole number".formatted(Trial.SEED_PROPERTY, text), e);
    }
  }

  /** Reruns a saved failure, so that it is reported before new seeds are tried. */
  private void rerun(SavedRuns.Saved before) {
    if (run(before.scenario()).outcome() == RunResult.Outcome.VIOLATION) {
      throw failed(before.scenario()).again(before.place());
    }
  }

  private RunResult run(Scenario scenario) {
    RunResult result =
        withSeed(scenario, () -> Run.execute(scenario, Outputs.NONE, Progress.NONE, BUDGET));
    observe(scenario, result);
    knossos.requireNoDispute(trial.name);
    return result;
  }

  /** A campaign keeps only totals, so this repeats runs until one has the property. */
  private boolean anyRun(SoakReport report, Predicate<RunResult> property) {
    SeedRange seeds = report.seeds();
    if (firstResult == null) {
      firstResult = run(scenarios.apply(seeds.first()));
    }
    return property.test(firstResult)
        || LongStream.range(1, seeds.size())
            .anyMatch(i -> property.test(run(scenarios.apply(seeds.first() + i))));
  }

  private FailedRun failed(Scenario scenario) {
    return new FailedRun(trial, saved, scenario, BUDGET);
  }

  /**
   * Rejects a trial that was interrupted, or has an unknown verdict, no replies or, unless it was
   * cut to one seed, no faults.
   */
  private void requireConclusive(SoakReport report, boolean hasAllSeeds) {
    if (report.done() < report.seeds().size()) {
      throw inconclusive("it was interrupted after " + counted(report.done(), "run"));
    }
    if (report.total(Figure.SATURATED) > 0) {
      throw inconclusive("the fabric's costs kept a member or a server saturated after healing");
    }
    if (report.count(RunResult.Outcome.UNKNOWN) > 0) {
      throw inconclusive(
          "the checker ran out of time on the history of seed "
              + report.unknown().getFirst()
              + "; a model whose part() separates independent requests is checked faster");
    }
    if (report.total(Figure.ANSWERED) == 0) {
      throw inconclusive("no request was answered");
    }
    if (trial.faults && hasAllSeeds && report.total(Figure.FAULTS) == 0) {
      throw inconclusive("no fault was injected; use more runs, or longer ones");
    }
  }

  /**
   * Rejects a trial in which no run had all that the test has written down, and notes it if some
   * had not.
   *
   * @param each how many every run was to have
   * @param figure counts those that a run had
   */
  private void requireAllOf(String what, long each, Figure figure, SoakReport report) {
    if (report.total(figure) >= each * report.done()) {
      return;
    }
    String why =
        figure == Figure.FAULTS
            ? "a fault does not begin if its event does not come before the run ends"
            : "clients stop if the faults destroy the service for good";
    String had =
        "%s of %s in %s; %s"
            .formatted(
                report.total(figure), each * report.done(), counted(report.done(), "run"), why);
    if (!anyRun(report, run -> run.count(figure) >= each)) {
      throw inconclusive("no run had every " + what + ": " + had);
    }
    note("not every run had every " + what + ": " + had);
  }

  /**
   * A client gives a request up if its session expires or its connection breaks, and the service
   * may then never see the request. In that case, a further run without faults sends the list.
   */
  private void requireListAnswered(Scenario first, SoakReport report) {
    long listed = trial.givenRequests.size();
    long unanswered = listed * report.done() - report.total(Figure.ANSWERED);
    if (unanswered <= 0) {
      return;
    }
    Scenario calm = trial.calm(first);
    RunResult result = run(calm);
    if (result.outcome() == RunResult.Outcome.VIOLATION) {
      throw withSeed(calm, failed(calm)::found);
    }
    if (result.checked() == RunResult.Outcome.UNKNOWN) {
      throw inconclusive("in the run without faults, " + result.problems().getFirst());
    }
    long answered = result.count(Figure.ANSWERED);
    String text =
        "%s got no reply in %s; a further run without faults had replies to %s of %s"
            .formatted(
                counted(unanswered, "listed request"),
                counted(report.done(), "run"),
                answered,
                listed);
    // A real server need not answer every request.
    if (answered < listed && !(first.application() instanceof RealServer)) {
      throw inconclusive(text);
    }
    note(text);
  }

  /** Rejects a trial that any service would have passed. */
  private void requireTellingReplies(SoakReport report) {
    if (report.total(Figure.HISTORIES_CHECKED) == 0) {
      throw inconclusive("the model checked no reply, because its answer was always null");
    }
    // Choose how to tell whether the trial has really exercised the service. With a model, two
    // different replies suffice. Without a model, a reply must depend on an earlier request.
    Predicate<RunResult> isTelling = trial.model == null ? Replies::showState : Replies::differ;
    if (trial.sendsDefaultRequests() && !anyRun(report, isTelling)) {
      throw inconclusive(
          "the clients sent the default requests, \"request 0\" to \"request 9\", and no reply"
              + " depended on an earlier request; call requests(...) with requests of your service");
    }
  }

  private void requireFileSent(Application application) {
    if (application instanceof RealServer server && server.script() != null) {
      List<String> all = server.script().bodies();
      List<String> unsent = all.stream().filter(each -> !sent.contains(each)).toList();
      if (!unsent.isEmpty()) {
        throw inconclusive(
            "no run sent %s of the file's %s, such as \"%s\"; use more runs, or raise longestRun"
                .formatted(
                    unsent.size(),
                    counted(all.size(), "distinct request"),
                    Printable.line(unsent.getFirst())));
      }
    }
  }

  /** A run that has passed leaves requests open only if nothing could answer them any more. */
  private void noteOpenRequests(SoakReport report) {
    long open =
        report.total(Figure.OPERATIONS)
            - report.total(Figure.ANSWERED)
            - report.total(Figure.EXPIRED)
            - report.total(Figure.GIVEN_UP);
    if (open > 0) {
      note(counted(open, "request") + " stayed open, as the faults destroyed the service for good");
    }
  }

  private void note(String text) {
    System.err.println(trial.name + ": " + text);
  }

  private AssertionError inconclusive(String why) {
    return InconclusiveTrial.of(trial.name, why);
  }
}
