package io.quorate.cli;

import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.SeedRange;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.report.Line;
import io.quorate.sweep.Driver;
import io.quorate.sweep.Grid;
import io.quorate.sweep.Sample;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;

/**
 * Carries out the runs of a sweep. Live runs go round by round, so that a change in the machine's
 * speed hits all curves alike. Predictions come last, so that they disturb no live run.
 */
final class SweepRuns {

  private static final String NO_OUT = "--no-out";

  /** A log gets about this many lines of progress from the simulator. */
  private static final int LOGGED_LINES = 10;

  private final Console console;
  private final Grid grid;
  private final Driver driver;
  private final PointCommands commands;
  private final List<PointRun> runs = new ArrayList<>();
  private final List<Sample> samples = new ArrayList<>();

  SweepRuns(Console console, SweepOptions options) {
    this.console = console;
    this.grid = options.grid();
    this.driver = options.driver();
    this.commands = new PointCommands(options);
    grid.variables().forEach(PointCommands::requireKnown);
    SeedRange seeds = options.seeds();
    for (long seed : LongStream.rangeClosed(seeds.first(), seeds.last()).toArray()) {
      for (Grid.Point point : grid.points()) {
        runs.add(new PointRun(point, driver, seed, commands.measuring(point, seed)));
      }
    }
  }

  /** The workload of the first point. */
  Workload workload() {
    return Workload.parse(commands.workload(runs.getFirst().point()));
  }

  Grid grid() {
    return grid;
  }

  /** Refuses a sweep of which any point would be refused. */
  void check() {
    for (PointRun each : runs.subList(0, grid.points().size())) {
      try {
        each.check(console, driver == Driver.SIMULATOR ? NO_OUT : "--out=.");
      } catch (BadFile e) {
        throw new NoRun(List.of("at " + each.point() + ": " + e.getMessage()));
      }
    }
  }

  List<Sample> execute(SweepDirectory directory, int jobs) {
    console.complain(
        "%s, %s %s"
            .formatted(
                Line.counted(grid.points().size(), "point"),
                Line.counted(runs.size(), "run"),
                driver.place()));
    try (StatusLine progress = new StatusLine(console)) {
      List<PointRun> simulated = driver == Driver.SIMULATOR ? runs : runLive(directory, progress);
      simulate(simulated, jobs, directory, progress);
    }
    return samples;
  }

  /** Returns the runs that predict these runs. */
  private List<PointRun> runLive(SweepDirectory directory, StatusLine progress) {
    List<PointRun> predictions = new ArrayList<>();
    for (PointRun run : runs) {
      progress.show(status("run", samples.size(), runs.size(), run));
      Path place = directory.runDirectory(samples.size() + 1);
      Sample sample = run.execute(console, "--out", place.toString());
      if (sample.verdict() == Sample.Verdict.ERROR && samples.isEmpty()) {
        throw new NoRun(sample.remarks());
      }
      record(sample, directory);
      if (sample.verdict() == Sample.Verdict.FINE) {
        directory.thin(place);
      }
      if (sample.verdict() != Sample.Verdict.ERROR) {
        List<String> words =
            driver == Driver.MININET
                ? commands.predicting(run.point(), run.seed(), place)
                : commands.predicting(run.point(), run.seed());
        predictions.add(new PointRun(run.point(), Driver.SIMULATOR, run.seed(), words));
      }
    }
    return predictions;
  }

  private void simulate(
      List<PointRun> simulated, int jobs, SweepDirectory directory, StatusLine progress) {
    String noun = driver == Driver.SIMULATOR ? "run" : "prediction";
    ExecutorService pool = Executors.newFixedThreadPool(jobs);
    try {
      List<CompletableFuture<Sample>> pending =
          simulated.stream()
              .map(each -> CompletableFuture.supplyAsync(() -> each.execute(console, NO_OUT), pool))
              .toList();
      for (int done = 0; done < pending.size(); done++) {
        if (console.rewrites() || done % Math.ceilDiv(pending.size(), LOGGED_LINES) == 0) {
          progress.show(status(noun, done, pending.size(), simulated.get(done)));
        }
        record(pending.get(done).join(), directory);
      }
    } finally {
      var _ = pool.shutdownNow();
    }
  }

  private void record(Sample sample, SweepDirectory directory) {
    samples.add(sample);
    directory.append(sample);
  }

  private String status(String noun, int done, int all, PointRun next) {
    long failed = samples.stream().filter(each -> each.verdict() != Sample.Verdict.FINE).count();
    return "%s %d of %d%s: %s, seed %d"
        .formatted(
            noun,
            done + 1,
            all,
            failed == 0 ? "" : " (" + failed + " failed)",
            next.point(),
            next.seed());
  }

  /** A point was refused, or the first live run could not take place. */
  static final class NoRun extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NoRun(List<String> complaints) {
      super(complaints.isEmpty() ? "the first run did not start" : complaints.getLast());
    }
  }
}
