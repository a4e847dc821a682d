package io.quorate.testkit;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.BadFile;
import io.quorate.base.text.Printable;
import io.quorate.fabric.run.OtherVersionsRun;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.trace.TimelineFile;
import io.quorate.fabric.trace.TimelineReader;
import io.quorate.fabric.trace.TraceEvent.Kind;
import io.quorate.testkit.origin.TestMethod;
import io.quorate.testkit.origin.TrialCode;
import io.quorate.testkit.origin.TrialOrigin;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A trial's failed runs, stored as run directories like those of {@code quorate run}. */
final class SavedRuns {

  /** The directory suffix of a shrunk run. */
  static final String SHRUNK = "-shrunk";

  private static final Set<Kind> FRAMES = EnumSet.of(Kind.SEND, Kind.RECEIVE, Kind.DROP);
  private static final String TEXT_TIMELINE = "timeline.txt";

  /** A run directory has one of these; a run of nodes saved by e45452b7 has only the second. */
  private static final List<String> RUN_FILES = List.of("scenario.yaml", TEXT_TIMELINE);

  record Saved(Path place, Scenario scenario) {}

  private final TrialSettings<?> trial;
  private final TestMethod test;
  private final String subject;
  private final TrialCode code;

  SavedRuns(TrialSettings<?> trial, TestMethod test, TrialCode code) {
    this.trial = trial;
    this.test = test;
    this.subject = trial.subject() + ", " + trial.faultSource();
    this.code = code;
  }

  /** The trial's runs, shrunk ones first. Says on standard error which ones it leaves out. */
  List<Saved> all() {
    if (trial.givenName == null && !trial.names.builder.equals(test.shortName())) {
      for (Path run : named(trial.names.builder)) {
        String seed = String.valueOf(run.getFileName()).substring(trial.names.builder.length());
        skip(
            run,
            "it is named after the method that builds the trial; if it is this test's, rename it to "
                + trial.name
                + seed);
      }
    }
    return named(trial.name).stream().flatMap(this::read).toList();
  }

  private List<Path> named(String name) {
    if (!Files.isDirectory(trial.directory)) {
      return List.of();
    }
    Pattern own = Pattern.compile(Pattern.quote(name) + "--?\\d+(" + SHRUNK + ")?");
    return UncheckedIo.get(() -> FileTrees.list(trial.directory)).stream()
        .filter(run -> own.matcher(String.valueOf(run.getFileName())).matches())
        .sorted(
            Comparator.comparing((Path run) -> !run.toString().endsWith(SHRUNK))
                .thenComparing(Comparator.naturalOrder()))
        .toList();
  }

  /** A default name can pass to another trial, for example when one case of a test runs alone. */
  private Stream<Saved> read(Path run) {
    try {
      TrialOrigin origin = trial.givenName == null ? TrialOrigin.of(run) : null;
      if (origin == null
          || (origin.subject().equals(subject) && origin.test().type().equals(test.type()))) {
        return Stream.of(new Saved(run, code.read(run).scenario()));
      }
      skip(run, "it was saved by " + origin.test().type() + " for " + origin.subject());
    } catch (BadFile | OtherVersionsRun e) {
      skip(run, String.valueOf(e.getMessage()));
    }
    return Stream.empty();
  }

  private void skip(Path run, String reason) {
    System.err.println(trial.name + " does not rerun " + run + ": " + reason);
  }

  Path place(long seed, String suffix) {
    return trial.directory.resolve(trial.name + "-" + seed + suffix);
  }

  /** Records in a finished run directory which test and seed it came from. */
  void sign(Path run, long seed) {
    new TrialOrigin(trial.name, test, subject, seed).writeInto(run);
  }

  /** Writes the timeline of a finished run as text, an event on each line, without the frames. */
  static void writeTextTimeline(Path run) {
    List<String> lines = new ArrayList<>();
    TimelineReader.read(
        TimelineFile.in(run),
        event -> {
          if (!FRAMES.contains(event.kind())) {
            String node = event.node().isEmpty() ? "" : event.node() + " ";
            lines.add(
                event.timeNs() / 1_000
                    + "us "
                    + node
                    + event.kind().word()
                    + " "
                    + Printable.inUtf8(event.text()));
          }
        });
    UncheckedIo.run(() -> Files.write(run.resolve(TEXT_TIMELINE), lines));
  }

  /** Deletes a run directory before it is saved again. Other directories are left alone. */
  void remove(Path run) {
    if (RUN_FILES.stream().map(run::resolve).noneMatch(Files::exists)) {
      return;
    }
    UncheckedIo.run(() -> FileTrees.delete(run));
  }
}
