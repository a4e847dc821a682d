package io.quorate.cli;

import io.quorate.cli.sweep.Fit;
import io.quorate.cli.sweep.Journal;
import io.quorate.cli.sweep.PlannedRun;
import io.quorate.cli.sweep.PointCommands;
import io.quorate.cli.sweep.Sample;
import io.quorate.ovs.run.LiveRunDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Makes the live runs for a sweep's {@link Fit}: two before its points, and one after them. */
final class SweepFit {

  private static final String FILE = "fit.jsonl";
  private static final int FITTED = 2;

  private final Console console;
  private final PointCommands commands;
  private final SweepDirectory directory;
  private final List<PlannedRun> plan;
  private final List<Sample> finished = new ArrayList<>();
  private Fit fit = Fit.NONE;

  SweepFit(Console console, PointCommands commands, SweepDirectory directory) {
    this.console = console;
    this.commands = commands;
    this.directory = directory;
    this.plan = commands.fitting();
    Journal journal = directory.journal(FILE);
    plan.stream()
        .map(each -> journal.find(each, run(each).command()))
        .takeWhile(Optional::isPresent)
        .forEach(each -> take(each.orElseThrow()));
  }

  Fit fit() {
    return fit;
  }

  /** Makes the runs before the points. */
  void begin(ShutdownWork interruption, Consumer<String> progress) {
    while (finished.size() < FITTED) {
      progress.accept("measuring the costs, run %s of %s".formatted(finished.size() + 1, FITTED));
      runNext(interruption);
    }
  }

  void end(ShutdownWork interruption, Consumer<String> progress) {
    if (finished.size() == FITTED && fit.delays() != null) {
      progress.accept("repeating the first run, to see whether the machine was busy");
      runNext(interruption);
    }
  }

  private void runNext(ShutdownWork interruption) {
    Path place = directory.emptied(name(finished.size()));
    Sample sample = run(plan.get(finished.size())).execute("--out", place.toString());
    directory.requireUnchangedInputs();
    interruption.notDuring(() -> directory.append(FILE, Journal.line(sample)));
    if (sample.verdict() == Sample.Verdict.FINE) {
      directory.thin(place);
    }
    take(sample);
  }

  private void take(Sample sample) {
    finished.add(sample);
    if (finished.size() == FITTED) {
      fit = Fit.of(finished, commands.fitted(), this::predict);
    } else if (finished.size() > FITTED) {
      fit = fit.checked(finished.getFirst(), sample);
    }
  }

  private Sample predict(int at, Fit.Delays delays) {
    Path saved = directory.runDirectory(name(at));
    return run(commands.predicting(
            plan.get(at),
            saved.resolve(LiveRunDirectory.FABRIC),
            saved.resolve(LiveRunDirectory.FAULTS),
            delays))
        .execute(SweepRuns.NO_OUT);
  }

  private static String name(int at) {
    return "fit-" + (at + 1);
  }

  private PointRun run(PlannedRun planned) {
    return new PointRun(console, directory.plan().inputs().fromCopies(planned, directory.place()));
  }
}
