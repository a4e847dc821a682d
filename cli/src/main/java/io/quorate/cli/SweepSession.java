package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.cli.sweep.Driver;
import io.quorate.cli.sweep.Experiment;
import io.quorate.cli.sweep.Grid;
import io.quorate.cli.sweep.Results;
import io.quorate.cli.sweep.SweepFiles;
import io.quorate.cli.sweep.SweepSummary;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.report.Columns;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.scenario.ProgramVersion;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes a sweep as far as it gets. However it ends, the finished runs get their tables and plots.
 */
final class SweepSession {

  private final Console console;
  private final Experiment experiment;
  private final SweepDirectory directory;
  private final SweepRuns runs;
  private final boolean json;

  /** Null in Mininet. */
  private final @Nullable Fabric fabric;

  private boolean hasEnded;

  SweepSession(Console console, Experiment experiment, SweepDirectory directory, boolean json) {
    this.console = console;
    this.experiment = experiment;
    this.directory = directory;
    this.json = json;
    this.runs = new SweepRuns(console, experiment, directory);
    String file = experiment.fabric();
    this.fabric =
        file == null
            ? null
            : KeptTables.fabric(
                console,
                directory.plan().inputs().copy(SweepInputs.Kind.FABRIC, file, directory.place()));
  }

  /** Returns the exit code. */
  int run(int jobs) {
    String version = directory.plan().version();
    if (runs.missing() > 0 && !version.equals(ProgramVersion.current())) {
      throw BadFile.whole(
          directory.place().toString(),
          RunLines.versions(version).replace("made the run", "began the sweep"),
          "resume with that version, or start a new sweep");
    }
    try (ShutdownWork interruption = new ShutdownWork(() -> end(null))) {
      try {
        runs.execute(jobs, interruption);
      } catch (BadFile e) {
        return interruption.notDuring(() -> end(e));
      } catch (SweepRuns.NoRun e) {
        interruption.notDuring(runs::endProgress);
        throw e;
      }
      return interruption.notDuring(() -> end(null));
    }
  }

  /** {@code obstacle} has stopped the sweep early, if there is one. */
  private int end(@Nullable BadFile obstacle) {
    if (hasEnded) {
      return ExitCode.FINE;
    }
    hasEnded = true;
    runs.endProgress();
    Results results =
        new Results(
            experiment.grid(),
            experiment.driver(),
            runs.samples(),
            fabric,
            runs.missing(),
            runs.fit());
    BadFile unwritten = runs.samples().isEmpty() ? null : write(results);
    boolean hasFiles = !runs.samples().isEmpty() && unwritten == null;
    SweepSummary summary = new SweepSummary(results, directory.place(), hasFiles, resumeCommand());
    if (json) {
      console.out().printJson(summary.json());
    } else {
      console.out().print(Columns.rightAligned(summary.table()) + "\n" + summary.text());
    }
    BadFile trouble = obstacle == null ? unwritten : obstacle;
    int code = PointRun.exitCode(results.verdict());
    if (trouble == null) {
      return code;
    }
    console.complain(trouble.getMessage());
    return code == ExitCode.VIOLATION || code == ExitCode.BROKEN ? code : ExitCode.BAD_INPUT;
  }

  /** Returns why a file could not be written; null if all were. */
  private @Nullable BadFile write(Results results) {
    String name = fabric == null ? "mininet" : fabric.name();
    String command = command(directory.plan().arguments().stream());
    SweepFiles.Heading heading = experiment.heading(name, load(), command);
    if (runs.missing() > 0) {
      String caption = heading.caption() + " Unfinished: only " + results.progress() + ".";
      heading = new SweepFiles.Heading(heading.title(), caption, command);
    }
    try {
      runs.rewrite();
      SweepFiles.of(results, heading).forEach(directory::replace);
      return null;
    } catch (BadFile e) {
      return e;
    }
  }

  /** The load of the first point, as a sentence. */
  private String load() {
    Grid.Point first = experiment.grid().points().getFirst();
    Workload workload = Workload.parse(experiment.workload(first).toString());
    return workload.rate() > 0
        ? "Clients offer " + workload.rate() + " requests a second."
        : "Each client host has " + Line.counted(workload.processesPerClient(), "client") + ".";
  }

  private String resumeCommand() {
    return (experiment.driver() == Driver.SIMULATOR ? "" : "sudo ")
        + command(Stream.of("sweep", SweepVerb.RESUME, directory.place().toString()));
  }

  private String command(Stream<String> arguments) {
    return Stream.concat(Stream.of(console.command()), arguments)
        .map(ShellText::word)
        .collect(Collectors.joining(" "));
  }
}
