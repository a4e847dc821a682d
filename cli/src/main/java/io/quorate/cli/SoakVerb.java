package io.quorate.cli;

import io.quorate.fabric.campaign.SeedRange;
import io.quorate.fabric.campaign.Soak;
import io.quorate.fabric.campaign.SoakProgress;
import io.quorate.fabric.campaign.SoakReport;
import io.quorate.fabric.campaign.SoakSummary;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.Report;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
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
      "Runs each seed like `./quorate run FABRIC --seed N --faults random --knobs`: the faults, the group's settings, the load and the duration are random. Stops at the failing run with the lowest seed, and prints the command that repeats it. Also lists the situations that no run reached."
    },
    footer = {
      "  ./quorate soak --seeds 0..2000",
      "  ./quorate soak fabrics/leaf-spine-five.yaml --seeds 0..2000 --jobs 8",
      "  ./quorate soak fabrics/*.yaml --seeds 0..20000 --for 30min",
      "  ./quorate soak fabrics/wan-three.yaml --seeds 0..99 --workload kv:keys=1 --json"
    })
final class SoakVerb implements Callable<Integer> {

  /** How long the report of an interrupted campaign is waited for. */
  private static final int REPORT_S_MAX = 10;

  private static final int BAR_CELLS = 30;
  private static final double NS_PER_S = 1e9;

  private final Console console;

  @Parameters(
      index = "0..*",
      arity = "0..*",
      paramLabel = "FABRIC",
      description =
          "Fabric files (docs/fabric-file.md), one after the other. Default: fabrics/wan-three.yaml.")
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
          "Real time after which no new run starts; several fabrics share it. Default: until all seeds are done.")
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
          "Keep the group's settings, the load and the duration as written. With random faults they are otherwise random too.")
  private boolean asWritten;

  @Mixin private ScenarioOptions options = new ScenarioOptions();

  @Option(names = "--json", description = "Print the report as JSON, without progress.")
  private boolean json;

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
            .map(name -> options.read(console, name, faultsName, !asWritten))
            .toList();
    // Interrupted, the campaign ends soon, and the process waits for its report.
    Thread here = Thread.currentThread();
    CountDownLatch printed = new CountDownLatch(1);
    ShutdownWork interruption = new ShutdownWork(() -> end(here, printed));
    try {
      return soak(fabrics);
    } finally {
      interruption.close();
      printed.countDown();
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
      SoakReport report =
          run(scenarios, limited ? leftNs / (fabrics.size() - done) : Soak.UNLIMITED);
      Report summary = SoakSummary.of(report, seed -> scenarios.command(console, seed));
      Line heading = Line.of("fabric", fabricNames.get(done)).when(fabrics.size() > 1);
      Report titled = Report.indented(summary.outcome(), heading).plus(summary.lines());
      exitCode = ExitCode.worse(exitCode, console.print(titled, json));
      if (Thread.currentThread().isInterrupted()) {
        return exitCode;
      }
    }
    return exitCode;
  }

  private static void end(Thread campaign, CountDownLatch printed) {
    campaign.interrupt();
    try {
      boolean inTime = printed.await(REPORT_S_MAX, TimeUnit.SECONDS);
      assert inTime : "the report was printed";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private SoakReport run(Scenarios scenarios, long forNs) {
    if (json) {
      return Soak.run(scenarios.bySeed(), seeds, jobs, options.budget(), forNs, status -> {});
    }
    try (StatusLine line = new StatusLine(console)) {
      return Soak.run(
          scenarios.bySeed(),
          seeds,
          jobs,
          options.budget(),
          forNs,
          status -> line.offer(() -> text(status)));
    }
  }

  private static String text(SoakProgress.Status status) {
    double share = (double) status.done() / status.total();
    int filled = (int) (share * BAR_CELLS);
    double seconds = status.elapsedNs() / NS_PER_S;
    double leftS = status.done() == 0 ? 0 : seconds / share - seconds;
    return String.format(
        Locale.ROOT,
        "[%s%s] %d of %d seeds  %.2f a second  %.0f s left",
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
