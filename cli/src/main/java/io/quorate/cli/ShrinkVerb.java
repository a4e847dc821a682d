package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.app.RealServer;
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
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate shrink}: minimises a failed run. */
@Command(
    name = "shrink",
    description = {
      "Repeats a failed run, then reduces its faults, load, duration and fabric as far as the same failure still occurs. Writes the result to a run directory, and prints the command that repeats it."
    },
    footer = {
      "  ./quorate shrink runs/wan-three-4711",
      "  ./quorate shrink runs/wan-three-4711 --runs 50000 --out small"
    })
final class ShrinkVerb implements Callable<Integer> {

  private static final double NS_PER_S = 1e9;

  private final Console console;

  @Parameters(index = "0", paramLabel = "RUN", description = "Directory of a failed run.")
  private Path run = Path.of("");

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description =
          "Real-time limit for the search, instead of the default of --runs. The result then depends on the machine.")
  private @Nullable Long limitNs;

  @Option(
      names = "--runs",
      paramLabel = "N",
      description =
          "Maximum number of runs in the search. A run with more than 10,000 events counts"
              + " as several runs. Default: 5000.")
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
          "Real-time limit for checking a history. Default: as many steps as take about 10s.")
  private @Nullable Long budgetNs;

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
    RunDirectory.Recorded recorded = LiveRunDirectory.isOne(run) ? null : server.read(run, classes);
    Scenario original =
        recorded == null ? simulated(LiveRunDirectory.scenario(run)) : recorded.scenario();
    if (!original.fabric().hasPaxos()) {
      throw BadFile.whole(
          run.toString(),
          "is a run of a plain network, and shrink is for Paxos fabrics",
          "remove lines from a copy of its faults.yaml, and pass that to run --faults");
    }
    Budget budget = budgetNs == null ? countedBudget() : Budget.of(Duration.ofNanos(budgetNs));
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
    if (!json) {
      console.out().print(SimulatedReport.of(original, result).text());
    }
    Shrunk shrunk = shrink(original, result, budget);
    SimulatedRuns.Saved saved =
        out == null
            ? runs.runNumbered(shrunk.scenario(), besideTheOriginal(), !json)
            : runs.run(shrunk.scenario(), out, !json);
    TrialClasses.copyOrigin(run, saved.place());
    FaultsNeeded.saveIn(saved.place(), shrunk.scenario(), saved.result(), budget);
    // The text has shown the original run; the JSON describes the shrunk one.
    Report report =
        json
            ? SimulatedReport.of(shrunk.scenario(), saved.result())
            : Report.indented(RunOutcome.VIOLATION, Line.rows(List.of("")));
    List<Line> footer = runs.footer(saved, classes.asArguments() + server.asArguments());
    var _ = console.print(report.plus(lines(shrunk)).plus(footer), json);
    return ExitCode.VIOLATION;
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
    String option = limitNs == null ? "--runs gives it more" : "--for gives it more time";
    String more = shrunk.isFinished() ? "" : "; the search is incomplete, " + option;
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

  private Shrunk shrink(Scenario original, RunResult result, Budget budget) {
    Function<Scenario, RunResult> simulator = Shrinker.simulator(result, budget);
    AtomicInteger made = new AtomicInteger();
    long beganNs = System.nanoTime();
    try (StatusLine line = new StatusLine(console)) {
      Consumer<Supplier<String>> told = json ? _ -> {} : line::offer;
      return Shrinker.shrink(
          original,
          result,
          scenario -> {
            int number = made.incrementAndGet();
            told.accept(() ->
                String.format(
                    Locale.ROOT,
                    "%4.0f s  run %s, with %s faults",
                    (System.nanoTime() - beganNs) / NS_PER_S,
                    number,
                    Disturbances.others(scenario.faults()).size()));
            return simulator.apply(scenario);
          },
          Objects.requireNonNullElse(
              runsMax, limitNs == null ? Shrinker.RUNS_DEFAULT : Shrinker.RUNS_MAX),
          limitNs == null ? Budget.unlimitedTime() : Budget.of(Duration.ofNanos(limitNs)));
    }
  }
}
