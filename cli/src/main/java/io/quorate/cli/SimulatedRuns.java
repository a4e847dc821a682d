package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.ServiceClass;
import io.quorate.fabric.export.DatagramSink;
import io.quorate.fabric.measure.MeasureOptions;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.run.MeasuredRuns;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.trace.PcapngWriter;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceLog;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs a scenario with a progress line, and optionally writes a run directory. */
final class SimulatedRuns {

  private static final double NS_PER_S = 1e9;
  private static final Path RUNS = Path.of("runs");

  /** A request's session and sequence, other than in parentheses after its text. */
  private static final Pattern UNNAMED = Pattern.compile("(?<!' \\()\\b[0-9a-f]{8,16}:\\d+");

  private final Console console;
  private final Budget budget;
  private final DatagramSink collector;
  private final MeasureOptions measuring;
  private boolean keepsFrames;

  SimulatedRuns(Console console, Budget budget) {
    this(console, budget, DatagramSink.NONE, MeasureOptions.DEFAULT);
  }

  SimulatedRuns(Console console, Budget budget, DatagramSink collector, MeasureOptions measuring) {
    this.measuring = measuring;
    this.collector = collector;
    this.console = console;
    this.budget = budget;
  }

  /** Says whether a run that passes gets a capture. */
  SimulatedRuns keepingFrames(boolean keeps) {
    keepsFrames = keeps;
    return this;
  }

  /** Runs without writing a directory. */
  RunResult run(Scenario scenario, boolean showsProgress) {
    RunResult result = run(scenario, Outputs.NONE, showsProgress);
    if (result.violations().stream().noneMatch(each -> UNNAMED.matcher(each.what()).find())) {
      return result;
    }
    return MeasuredRuns.with(
        measuring, scenario, Run.execute(scenario, withNames(null), _ -> {}, budget));
  }

  /** Only a run with a timeline knows its requests by their clients' names. */
  static Outputs withNames(@Nullable PcapngWriter frames) {
    return new Outputs(frames, new DiscardedTimeline());
  }

  private static final class DiscardedTimeline implements TraceLog {
    @Override
    public boolean isOn() {
      return true;
    }

    @Override
    public void log(TraceEvent event) {}
  }

  record Saved(RunResult result, Path place) {}

  /** The last lines of a report: the run directory, and the command that replays it. */
  List<Line> footer(Saved saved) {
    return footer(saved, "");
  }

  List<Line> footer(Saved saved, String replayOptions) {
    return List.of(
        RunLines.directory(saved.place()).with("directory", saved.place().toString()),
        runItAgain(ShellText.replay(console, saved.place()) + replayOptions));
  }

  static Line runItAgain(String command) {
    return RunLines.runItAgain(command).with("replay-command", command);
  }

  Saved run(Scenario scenario, Path place, boolean showsProgress) {
    return record(place, () -> RunDirectory.create(place, scenario), scenario, showsProgress);
  }

  /**
   * Runs, and leaves a directory under {@code runs/} whose name is not taken: {@code wan-three-1},
   * {@code wan-three-1-2}, …
   *
   * @throws BadFile if it cannot be written; then nothing of it is left
   */
  Saved runNumbered(Scenario scenario, boolean showsProgress) {
    return runNumbered(
        scenario, RUNS.resolve(name(scenario) + "-" + scenario.seed()), showsProgress);
  }

  /** Appends a number to the directory name if it is taken. */
  Saved runNumbered(Scenario scenario, Path place, boolean showsProgress) {
    return record(
        place, () -> RunDirectory.createNumbered(place, scenario), scenario, showsProgress);
  }

  /** A run is named after the user's service, or else after its fabric. */
  private static String name(Scenario scenario) {
    ServiceClass own = scenario.fabric().ownService();
    return own == null
        ? scenario.fabric().name()
        : own.type().simpleName().toLowerCase(Locale.ROOT);
  }

  private Saved record(
      Path place, Supplier<RunDirectory> creation, Scenario scenario, boolean showsProgress) {
    AtomicReference<@Nullable RunDirectory> begun = new AtomicReference<>();
    try (ShutdownWork interruption = new ShutdownWork(() -> abandon(begun.get()))) {
      RunDirectory directory =
          interruption.notDuring(() -> {
            RunDirectory created = creation.get();
            begun.set(created);
            return created;
          });
      try {
        if (keepsFrames) {
          directory.capture(Long.MAX_VALUE);
        }
        RunResult result = run(scenario, directory.outputs(), showsProgress);
        directory.completeCapture(result);
        interruption.notDuring(() -> directory.finish(result));
        return new Saved(result, directory.place());
      } finally {
        interruption.notDuring(directory::close);
      }
    } catch (UncheckedIOException e) {
      throw BadFile.whole(place.toString(), reason(e), "choose a writable directory");
    }
  }

  private static void abandon(@Nullable RunDirectory directory) {
    if (directory != null) {
      directory.abandon();
    }
  }

  RunResult run(Scenario scenario, Outputs files, boolean showsProgress) {
    return MeasuredRuns.with(measuring, scenario, execute(scenario, files, showsProgress));
  }

  private RunResult execute(Scenario scenario, Outputs files, boolean showsProgress) {
    Outputs outputs = files.exportingTo(collector);
    if (!showsProgress) {
      return Run.execute(scenario, outputs, status -> {}, budget);
    }
    try (StatusLine line = new StatusLine(console)) {
      return Run.execute(
          scenario,
          outputs,
          status -> line.offer(() -> text(status, scenario.fabric().hasPaxos())),
          budget);
    }
  }

  private static String text(Progress.Status status, boolean hasPaxos) {
    String phase =
        status.nowNs() < status.durationNs()
            ? String.format(Locale.ROOT, "of %.1f s", status.durationNs() / NS_PER_S)
            : "healed";
    return String.format(
        Locale.ROOT,
        "%6.2f s %s  %s answered  %s%s now",
        status.nowNs() / NS_PER_S,
        phase,
        status.answered(),
        hasPaxos
            ? Line.counted(status.slots(), "slot")
                + "  "
                + Line.counted(status.elections(), "election")
                + "  "
            : "",
        Line.counted(status.activeFaults(), "fault"));
  }

  /** Describes a failed write. */
  static String reason(UncheckedIOException e) {
    Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
    return "cannot be written: " + cause.getMessage();
  }
}
