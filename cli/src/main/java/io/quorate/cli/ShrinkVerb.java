package io.quorate.cli;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.BadFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.campaign.Shrinking;
import io.quorate.fabric.campaign.Soak;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.run.RealServerRuns;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.SavedServer;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.run.SimulatedReport;
import io.quorate.ovs.run.LiveRunDirectory;
import io.quorate.ovs.run.LiveScenario;
import io.quorate.sim.shrink.FaultsNeeded;
import io.quorate.sim.shrink.Shrinker;
import io.quorate.sim.shrink.Shrunk;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate shrink}: minimises a failed run. */
@Command(
    name = "shrink",
    description = {
      "Repeats a failed run, then reduces its faults, load, duration and fabric as far as the same failure still occurs. Writes the result to a run directory, and prints the command that repeats it. Ctrl-C ends the search, and writes the smallest run so far."
    },
    footer = {
      "  ./quorate shrink runs/wan-three-4711",
      "  ./quorate shrink runs/wan-three-4711 --runs 50000 --out small"
    })
final class ShrinkVerb implements Callable<Integer> {

  private final Console console;

  @Parameters(index = "0", paramLabel = "RUN", description = "Directory of a failed run.")
  private Path run = Path.of("");

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description =
          "Real-time limit for the search. If it is reached, the result depends on the machine. Default: 2m, or none with --runs.")
  private @Nullable Long limitNs;

  @Option(
      names = "--runs",
      paramLabel = "N",
      description =
          "Maximum number of runs in the search. A run with more than 10,000 events counts"
              + " as several runs. Default: 5000, or none with --for.")
  private @Nullable Integer runsMax;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Run directory to create; must not exist. Default: RUN-shrunk.")
  private @Nullable Path out;

  @Option(
      names = "--budget",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description =
          "Limit for checking a history, as the number of steps that take about this time. Default: 10s.")
  private @Nullable Long budgetNs;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      description =
          "Runs at a time; the result is the same for any number. Default: one for each processor.")
  private int jobs = Math.min(Runtime.getRuntime().availableProcessors(), Soak.JOBS_MAX);

  @Mixin private final TrialClasses classes;

  @Mixin private ServerOptions server = new ServerOptions();

  @Option(names = "--json", description = "Print only the shrunk run, as JSON, without progress.")
  private boolean json;

  ShrinkVerb(Console console) {
    this.console = console;
    this.classes = new TrialClasses(console);
  }

  @Override
  public Integer call() {
    if (runsMax != null && runsMax < 1) {
      throw BadFile.whole("--runs " + runsMax, "is not positive", "give a number such as 5000");
    }
    if (jobs < 1 || jobs > Soak.JOBS_MAX) {
      throw BadFile.whole("--jobs " + jobs, "out of range", "write 1 to " + Soak.JOBS_MAX);
    }
    if (out != null) {
      RunDirectory.requireFree(out);
    }
    RunDirectory.Recorded recorded = LiveRunDirectory.isOne(run) ? null : server.read(run, classes);
    Scenario original =
        recorded == null ? simulated(LiveRunDirectory.scenario(run)) : recorded.scenario();
    if (!original.fabric().hasPaxos()) {
      throw BadFile.whole(
          run.toString(),
          "is a run of a plain network, and shrink is for Paxos fabrics",
          "remove lines from a copy of its faults.yaml, and pass that to run --faults");
    }
    Budget budget =
        budgetNs == null
            ? countedBudget()
            : Shrinker.inSteps(Budget.of(Duration.ofNanos(budgetNs)));
    SimulatedRuns runs = new SimulatedRuns(console, budget);
    RunResult result = runs.run(original, !json);
    SavedServer.changes(run, original.application())
        .forEach(each ->
            console.complain("warning: another version of the server made the run: " + each));
    if (result.outcome() != RunResult.Outcome.VIOLATION) {
      throw recorded == null
          ? BadFile.whole(
              run.toString(),
              "is a live run, whose fabric and faults do not fail in the simulator",
              "soak its fabric.yaml to find a run that fails there")
          : BadFile.whole(run.toString(), fine(recorded, result), "name a failed run");
    }
    StatusLine line = new StatusLine(console);
    try (Shrinking shrinking = new Shrinking(jobs, json ? _ -> {} : line::offer)) {
      if (!json) {
        console.out().print(SimulatedReport.of(original, result).text());
        UncheckedIo.run(console.out()::flush);
      }
      Shrunk shrunk;
      try (line) {
        shrunk = shrink(shrinking, original, result, budget);
      }
      save(shrunk, runs, budget);
    } catch (UncheckedIOException e) {
      throw BadFile.whole(
          "" + Objects.requireNonNullElseGet(out, this::besideTheOriginal),
          SimulatedRuns.reason(e),
          "choose a writable directory");
    }
    return ExitCode.VIOLATION;
  }

  /** This also works after Ctrl-C, which waits for it. */
  private void save(Shrunk shrunk, SimulatedRuns runs, Budget budget) {
    SimulatedRuns.Saved saved;
    try (RunDirectory directory =
        out == null
            ? RunDirectory.createNumbered(besideTheOriginal(), shrunk.scenario())
            : RunDirectory.create(out, shrunk.scenario())) {
      directory.capture(Long.MAX_VALUE);
      RunResult result = runs.run(shrunk.scenario(), directory.outputs(), !json);
      directory.finish(result);
      saved = new SimulatedRuns.Saved(result, directory.place());
    }
    TrialClasses.copyOrigin(run, saved.place());
    if (shrunk.end().isRepeatable()) {
      FaultsNeeded.saveIn(saved.place(), shrunk.scenario(), saved.result(), budget);
    }
    // The text has shown the original run; the JSON describes the shrunk one.
    Report report =
        json
            ? SimulatedReport.of(shrunk.scenario(), saved.result())
            : Report.indented(RunOutcome.VIOLATION, Line.rows(List.of("")));
    List<Line> footer = runs.footer(saved, classes.asArguments() + server.asArguments());
    var _ = console.print(report.plus(lines(shrunk)).plus(footer), json);
    UncheckedIo.run(console.out()::flush);
  }

  /** For the check of a history, the same on every machine. */
  static Budget countedBudget() {
    return Shrinker.inSteps(Budget.of(Duration.ofSeconds(10)));
  }

  private Scenario simulated(LiveScenario live) {
    Scenario scenario =
        new Scenario(
            classes.withClasses(live.fabric()),
            live.workload(),
            Disturbances.addTo(live.faults()),
            live.seed(),
            live.durationNs());
    RealServer real = server.read(live.workload(), null);
    if (real == null) {
      return scenario;
    }
    RealServerRuns.requireAnswers(live.fabric(), live.workload(), real);
    return scenario.with(real);
  }

  private List<Line> lines(Shrunk shrunk) {
    String more =
        switch (shrunk.end()) {
          case FINISHED -> "";
          case OUT_OF_RUNS -> "; the search is incomplete, --runs gives it more";
          case OUT_OF_TIME -> "; the search is incomplete, --for gives it more time";
          case INTERRUPTED -> "; the search was interrupted";
        };
    return List.of(
        Line.of(Label.SHRUNK_TO, shrunk.describe().strip())
            .with("failure", shrunk.failure().toString())
            .with("shrunk-to", shrunk.describe().strip()),
        Line.format(
                Label.FAILS,
                "with %s seeds and election time-outs; %s runs%s",
                shrunk.odds(),
                shrunk.runs(),
                more)
            .with("fails-with", shrunk.odds().toString()));
  }

  private static String fine(RunDirectory.Recorded recorded, RunResult result) {
    String what =
        result.outcome() == RunResult.Outcome.FINE
            ? "did not fail"
            : "is not known to have failed: the checker's budget was spent";
    return recorded.isOfThisVersion() ? what : what + " when this version ran it again";
  }

  private Path besideTheOriginal() {
    Path whole = run.toAbsolutePath().normalize();
    Path name = Path.of(whole.getFileName() + "-shrunk");
    Path folder = run.normalize().getParent();
    return folder == null ? name : folder.resolve(name);
  }

  private Shrunk shrink(Shrinking shrinking, Scenario original, RunResult result, Budget checks) {
    Budget usual = runsMax == null ? Budget.of(Shrinking.TIME_DEFAULT) : Budget.unlimitedTime();
    return shrinking.shrink(
        original,
        result,
        checks,
        Objects.requireNonNullElse(
            runsMax, limitNs == null ? Shrinker.RUNS_DEFAULT : Shrinker.RUNS_MAX),
        limitNs == null ? usual : Budget.of(Duration.ofNanos(limitNs)));
  }
}
