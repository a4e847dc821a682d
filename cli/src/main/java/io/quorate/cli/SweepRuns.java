package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.cli.sweep.Driver;
import io.quorate.cli.sweep.Experiment;
import io.quorate.cli.sweep.Grid;
import io.quorate.cli.sweep.PlannedRun;
import io.quorate.cli.sweep.PointCommands;
import io.quorate.cli.sweep.Sample;
import io.quorate.fabric.report.Line;
import io.quorate.ovs.run.LiveRunDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Carries out the runs of a sweep. Predictions come last, so that they disturb no live run. */
final class SweepRuns {

  private static final String NO_OUT = "--no-out";

  /** A log gets about this many lines of progress from the simulator. */
  private static final int LOGGED_LINES = 10;

  private final Console console;
  private final Grid grid;
  private final Driver driver;
  private final PointCommands commands;
  private final List<PlannedRun> runs;
  private final List<Sample> samples = new ArrayList<>();

  SweepRuns(Console console, Experiment experiment) {
    this.console = console;
    this.grid = experiment.grid();
    this.driver = experiment.driver();
    this.commands = new PointCommands(experiment);
    this.runs = commands.measuring();
  }

  /** Refuses a sweep of which any point would be refused. */
  void check() {
    for (PlannedRun each : runs.subList(0, grid.points().size())) {
      try {
        new PointRun(console, each).check(driver == Driver.SIMULATOR ? NO_OUT : "--out=.");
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
      List<PlannedRun> simulated = driver == Driver.SIMULATOR ? runs : runLive(directory, progress);
      simulate(simulated, jobs, directory, progress);
    }
    return samples;
  }

  /** Returns the runs that predict these runs. */
  private List<PlannedRun> runLive(SweepDirectory directory, StatusLine progress) {
    List<PlannedRun> predictions = new ArrayList<>();
    for (PlannedRun run : runs) {
      progress.show(status("run", samples.size(), runs.size(), run));
      Path place = directory.runDirectory(samples.size() + 1);
      Sample sample = new PointRun(console, run).execute("--out", place.toString());
      if (sample.verdict() == Sample.Verdict.ERROR && samples.isEmpty()) {
        throw new NoRun(sample.remarks());
      }
      record(sample, directory);
      if (sample.verdict() == Sample.Verdict.FINE) {
        directory.thin(place);
      }
      if (sample.verdict() != Sample.Verdict.ERROR) {
        predictions.add(
            commands.predicting(
                run,
                place.resolve(LiveRunDirectory.FABRIC),
                place.resolve(LiveRunDirectory.FAULTS)));
      }
    }
    return predictions;
  }

  private void simulate(
      List<PlannedRun> simulated, int jobs, SweepDirectory directory, StatusLine progress) {
    String noun = driver == Driver.SIMULATOR ? "run" : "prediction";
    ExecutorService pool = Executors.newFixedThreadPool(jobs);
    try {
      List<CompletableFuture<Sample>> pending =
          simulated.stream()
              .map(each ->
                  CompletableFuture.supplyAsync(
                      () -> new PointRun(console, each).execute(NO_OUT), pool))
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

  private String status(String noun, int done, int all, PlannedRun next) {
    long failed = samples.stream().filter(each -> each.verdict() != Sample.Verdict.FINE).count();
    return "%s %s of %s%s: %s, seed %s"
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
