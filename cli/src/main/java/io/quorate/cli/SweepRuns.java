package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.cli.sweep.Csv;
import io.quorate.cli.sweep.Driver;
import io.quorate.cli.sweep.Experiment;
import io.quorate.cli.sweep.Fit;
import io.quorate.cli.sweep.Grid;
import io.quorate.cli.sweep.Journal;
import io.quorate.cli.sweep.PlannedRun;
import io.quorate.cli.sweep.PointCommands;
import io.quorate.cli.sweep.Sample;
import io.quorate.fabric.report.Line;
import io.quorate.ovs.run.LiveRunDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out those runs of a sweep that its directory lacks, and records each when it ends.
 * Predictions come last, so that they disturb no live run.
 */
final class SweepRuns {

  static final String NO_OUT = "--no-out";

  /** A log gets about this many lines of progress from the simulator. */
  private static final int LOGGED_LINES = 10;

  private final Console console;
  private final Grid grid;
  private final Driver driver;
  private final SweepDirectory directory;
  private final Csv csv;
  private final StatusLine progress;
  private final PointCommands commands;

  /** Null if the simulator measures. */
  private final @Nullable SweepFit fitting;

  /** The runs that measure, and then a prediction for each, unless the simulator measures. */
  private final List<PlannedRun> plan = new ArrayList<>();

  private final int measuring;

  /** By their places in the plan. */
  private final SortedMap<Integer, Sample> finished = new TreeMap<>();

  SweepRuns(Console console, Experiment experiment, SweepDirectory directory) {
    this.console = console;
    this.grid = experiment.grid();
    this.driver = experiment.driver();
    this.directory = directory;
    this.csv = new Csv(grid);
    this.progress = new StatusLine(console);
    this.commands = new PointCommands(experiment);
    this.fitting = driver == Driver.SIMULATOR ? null : new SweepFit(console, commands, directory);
    this.measuring = commands.measuring().size();
    plan();
  }

  /** Call it again when there is a fit, since the predictions have its costs. */
  private void plan() {
    plan.clear();
    plan.addAll(commands.measuring());
    for (int at = 0; at < measuring && driver != Driver.SIMULATOR; at++) {
      Path run = directory.runDirectory(Integer.toString(at + 1));
      plan.add(
          commands.predicting(
              plan.get(at),
              run.resolve(LiveRunDirectory.FABRIC),
              run.resolve(LiveRunDirectory.FAULTS),
              fit().delays()));
    }
    plan.replaceAll(each -> directory.plan().inputs().fromCopies(each, directory.place()));
    Journal journal = directory.journal(Journal.FILE);
    for (int at = 0; at < plan.size(); at++) {
      int index = at;
      journal
          .find(plan.get(at), new PointRun(console, plan.get(at)).command())
          .ifPresent(each -> finished.put(index, each));
    }
  }

  /** Refuses a sweep of which any point would be refused. */
  static void check(Console console, List<PlannedRun> runs) {
    for (PlannedRun each : runs) {
      try {
        if (each.seed() == runs.getFirst().seed()) {
          new PointRun(console, each).check(each.driver() == Driver.SIMULATOR ? NO_OUT : "--out=.");
        }
      } catch (BadFile e) {
        throw new NoRun(List.of("at " + each.point() + ": " + e.getMessage()));
      }
    }
  }

  /** The runs that have finished, in the order of the plan. */
  List<Sample> samples() {
    return List.copyOf(finished.values());
  }

  Fit fit() {
    return fitting == null ? Fit.NONE : fitting.fit();
  }

  int missing() {
    return missing(0, plan.size()).size();
  }

  /** A live run that could not take place needs no prediction. */
  private List<Integer> missing(int from, int to) {
    return IntStream.range(from, to)
        .filter(at -> !finished.containsKey(at))
        .filter(at -> {
          Sample live = finished.get(at - measuring);
          return live == null || live.verdict() != Sample.Verdict.ERROR;
        })
        .boxed()
        .toList();
  }

  /** After Ctrl-C it records nothing and never returns, so a run that was cut short gets no row. */
  void execute(int jobs, ShutdownWork interruption) {
    directory.requireUnchangedInputs();
    interruption.notDuring(this::rewrite);
    int left = missing(0, measuring).size();
    console.complain(
        "%s, %s %s%s"
            .formatted(
                Line.counted(grid.points().size(), "point"),
                Line.counted(measuring, "run"),
                driver.place(),
                finished.isEmpty() ? "" : "; " + left + " left"));
    if (fitting != null && missing() > 0) {
      Consumer<String> status = text -> interruption.notDuring(() -> progress.show(text));
      fitting.begin(interruption, status);
      interruption.notDuring(this::plan);
      missing(0, measuring).forEach(at -> runLive(at, interruption));
      fitting.end(interruption, status);
    }
    simulate(missing(0, plan.size()), jobs, interruption);
  }

  /** Writes both lists of runs in the order of the plan, which does not depend on the jobs. */
  void rewrite() {
    directory.replace(Journal.FILE, lines(Journal::line));
    directory.replace(Csv.RUNS, csv.runsHeader() + lines(csv::row));
  }

  private String lines(Function<Sample, String> line) {
    return finished.values().stream().map(line).collect(Collectors.joining());
  }

  void endProgress() {
    progress.close();
  }

  private void runLive(int at, ShutdownWork interruption) {
    interruption.notDuring(() -> progress.show(status(at)));
    Path place = directory.emptied(Integer.toString(at + 1));
    Sample sample = new PointRun(console, plan.get(at)).execute("--out", place.toString());
    if (sample.verdict() == Sample.Verdict.ERROR && finished.isEmpty()) {
      throw new NoRun(sample.remarks());
    }
    record(at, sample, interruption);
    if (sample.verdict() == Sample.Verdict.FINE) {
      directory.thin(place);
    }
  }

  private void simulate(List<Integer> left, int jobs, ShutdownWork interruption) {
    record Ended(int at, CompletableFuture<Sample> run) {}
    BlockingQueue<Ended> ended = new LinkedBlockingQueue<>();
    ExecutorService pool = Executors.newFixedThreadPool(jobs);
    try {
      for (int at : left) {
        CompletableFuture<Sample> run =
            CompletableFuture.supplyAsync(
                () -> new PointRun(console, plan.get(at)).execute(NO_OUT), pool);
        var _ = run.whenComplete((_, _) -> ended.add(new Ended(at, run)));
      }
      for (int done = 0; done < left.size(); done++) {
        if (console.rewrites() || done % Math.ceilDiv(left.size(), LOGGED_LINES) == 0) {
          interruption.notDuring(() -> progress.show(status(missing(0, plan.size()).getFirst())));
        }
        Ended next = ended.take();
        record(next.at(), next.run().join(), interruption);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      var _ = pool.shutdownNow();
    }
  }

  private void record(int at, Sample sample, ShutdownWork interruption) {
    directory.requireUnchangedInputs();
    interruption.notDuring(() -> {
      directory.append(Journal.FILE, Journal.line(sample));
      finished.put(at, sample);
      directory.append(Csv.RUNS, csv.row(sample));
    });
  }

  /** Names the oldest run that has not ended. */
  private String status(int at) {
    boolean predicts = at >= measuring;
    long failed =
        finished.values().stream().filter(each -> each.verdict() != Sample.Verdict.FINE).count();
    return "%s %s of %s%s: %s, seed %s"
        .formatted(
            predicts ? "prediction" : "run",
            (predicts ? finished.tailMap(measuring) : finished.headMap(measuring)).size() + 1,
            measuring,
            failed == 0 ? "" : " (" + failed + " failed)",
            plan.get(at).point(),
            plan.get(at).seed());
  }

  /** A point was refused, or the first live run could not take place. */
  static final class NoRun extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NoRun(List<String> complaints) {
      super(complaints.isEmpty() ? "the first run did not start" : complaints.getLast());
    }
  }
}
