package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.campaign.RemoteSoak;
import io.quorate.fabric.campaign.SavedSoak;
import io.quorate.fabric.campaign.SeedRange;
import io.quorate.fabric.campaign.Soak;
import io.quorate.fabric.campaign.SoakPart;
import io.quorate.fabric.campaign.SoakProgress;
import io.quorate.fabric.campaign.SoakReport;
import io.quorate.fabric.campaign.SoakSummary;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.run.RunResult;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code quorate soak}: many seeds. */
@Command(
    name = "soak",
    description = {
      "Runs each seed like `./quorate run FABRIC --seed N --faults random --knobs`: the"
          + " faults, the group's settings, the load and the duration are random. Stops at"
          + " the failing run with the lowest seed, and prints the command that repeats it."
          + " Also lists the situations that no run reached. Exits with 3 if faults were"
          + " scheduled, but none began."
    },
    footer = {
      "  ./quorate soak --seeds 0..2000",
      "  ./quorate soak fabrics/leaf-spine-five.yaml --seeds 0..2000 --jobs 8",
      "  ./quorate soak fabrics/*.yaml --seeds 0..20000 --for 30min",
      "  ./quorate soak 'fabrics/*.yaml' --seeds 0..10000000 --spark spark://HOST:7077",
      "  ./quorate soak fabrics/wan-three.yaml --seeds 0..99 --workload kv:keys=1 --json"
    })
final class SoakVerb implements Callable<Integer> {

  private static final int BAR_CELLS = 30;
  private static final double NS_PER_S = 1e9;

  private final Console console;

  @Parameters(
      index = "0..*",
      arity = "0..*",
      paramLabel = "FABRIC",
      description =
          "Fabric files (docs/files/fabric-file.md) or patterns like 'fabrics/*.yaml', one after"
              + " the other. Default: fabrics/wan-three.yaml.")
  private List<String> fabricNames = List.of(DemoVerb.FABRIC);

  @Option(
      names = "--seeds",
      required = true,
      paramLabel = "A..B",
      converter = SeedsConverter.class,
      description = "Seeds from A to B, both included.")
  private SeedRange seeds = new SeedRange(0, 0);

  @Option(
      names = "--for",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description =
          "Real time after which no new run starts; several fabrics share it. Default: until all"
              + " seeds are done.")
  private long limitNs = Soak.UNLIMITED;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      description = "Number of parallel runs. Default: the number of processors.")
  private int jobs = Runtime.getRuntime().availableProcessors();

  @Option(
      names = "--faults",
      paramLabel = "random|FILE|none",
      description = "Faults to inject, as for run. Default: random.")
  private String faultsName = ScenarioOptions.RANDOM;

  @Option(
      names = "--as-written",
      description =
          "Keep the group's settings, the load and the duration as written. With random faults they"
              + " are otherwise random too.")
  private boolean asWritten;

  @Option(
      names = "--spark",
      paramLabel = "URL",
      description =
          "Run the seeds on the Apache Spark cluster with this master, like spark://HOST:7077, and"
              + " save a failed run under runs/ (docs/test/campaigns.md). Default: on this"
              + " machine.")
  private @Nullable String master;

  @Mixin private ScenarioOptions options = new SimulatorOptions();

  @Option(names = "--json", description = "Print the report as JSON, without progress.")
  private boolean json;

  private @Nullable SparkDriver cluster;

  SoakVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    if (jobs < 1 || jobs > Soak.JOBS_MAX) {
      throw BadFile.whole("--jobs " + jobs, "out of range", "write 1 to " + Soak.JOBS_MAX);
    }
    // Checks all fabrics before the first run.
    List<Scenarios> fabrics =
        fabricNames.stream()
            .flatMap(name -> new ProjectFiles(console.home()).matching(name).stream())
            .map(name -> options.read(console, name, faultsName, !asWritten).disturbed())
            .toList();
    try (ReportOnInterrupt _ = new ReportOnInterrupt();
        SparkDriver driver = master == null ? null : SparkDriver.start(console, master)) {
      cluster = driver;
      return soak(fabrics);
    }
  }

  /** One fabric after the other, until one fails; each has its share of the time that is left. */
  private int soak(List<Scenarios> fabrics) {
    long beganNs = System.nanoTime();
    int exitCode = ExitCode.FINE;
    for (int done = 0; done < fabrics.size() && exitCode != ExitCode.VIOLATION; done++) {
      Scenarios scenarios = fabrics.get(done);
      long leftNs = limitNs - (System.nanoTime() - beganNs);
      boolean limited = limitNs != Soak.UNLIMITED;
      SoakTask task = SoakTask.of(console, scenarios, !asWritten, options);
      SoakPart part =
          run(scenarios, task, limited ? leftNs / (fabrics.size() - done) : Soak.UNLIMITED);
      SavedSoak saved = task.saved(scenarios, part);
      Report report =
          report(console, saved, fabrics.size() > 1).plus(Line.field(SavedSoak.KEY, saved));
      exitCode = ExitCode.worse(exitCode, console.print(report.plus(keep(scenarios, part)), json));
      if (Thread.currentThread().isInterrupted()) {
        return exitCode;
      }
    }
    return exitCode;
  }

  /** The report of one fabric, which is named if there are several. */
  static Report report(Console console, SavedSoak soak, boolean isOneOfSeveral) {
    Report summary =
        SoakSummary.of(
            soak.part().report(),
            seed -> Scenarios.command(console, soak.fabric(), seed, soak.faults(), soak.options()));
    Line heading = Line.of(Label.FABRIC, soak.fabric()).when(isOneOfSeveral);
    return Report.indented(summary.outcome(), heading).plus(summary.lines());
  }

  private SoakPart run(Scenarios scenarios, SoakTask task, long forNs) {
    try (StatusLine line = new StatusLine(console)) {
      SoakProgress progress = json ? _ -> {} : status -> line.offer(() -> text(status));
      return cluster == null
          ? SoakPart.run(scenarios.bySeed(), seeds, jobs, options.budget(), forNs, progress)
          : RemoteSoak.run(cluster.workersFor(task), seeds, forNs, progress);
    }
  }

  /**
   * A worker's failure is run again here, which is cheaper than to send its files. The campaign's
   * report is printed whatever becomes of that.
   */
  private List<Line> keep(Scenarios scenarios, SoakPart part) {
    SoakReport.Failure failure = part.failure();
    if (cluster == null || failure == null) {
      return List.of();
    }
    SimulatedRuns.Saved saved;
    try {
      saved =
          new SimulatedRuns(console, options.budget())
              .runNumbered(scenarios.bySeed().apply(failure.seed()), !json);
    } catch (RuntimeException | Error e) {
      String reason = e instanceof BadFile ? e.getMessage() : e.toString();
      console.complain("warning: the run of seed " + failure.seed() + " was not saved: " + reason);
      return List.of();
    }
    if (saved.result().outcome() != RunResult.Outcome.VIOLATION) {
      console.complain("warning: seed " + failure.seed() + " failed on a worker, but not here");
    }
    return List.of(RunLines.directory(saved.place()).with("directory", saved.place().toString()));
  }

  private static String text(SoakProgress.Status status) {
    double share = (double) status.done() / status.total();
    int filled = (int) (share * BAR_CELLS);
    double seconds = status.elapsedNs() / NS_PER_S;
    double leftS = status.done() == 0 ? 0 : seconds / share - seconds;
    return String.format(
        Locale.ROOT,
        "[%s%s] %s of %s seeds  %.2f a second  %.0f s left",
        "#".repeat(filled),
        ".".repeat(BAR_CELLS - filled),
        status.done(),
        status.total(),
        status.done() / Math.max(1e-9, seconds),
        leftS);
  }

  static final class SeedsConverter implements ITypeConverter<SeedRange> {
    @Override
    public SeedRange convert(String text) {
      try {
        return SeedRange.parse(text);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(String.valueOf(e.getMessage()));
      }
    }
  }
}
