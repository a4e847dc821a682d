package io.quorate.testkit;

import io.quorate.base.disk.FileTrees;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.run.OtherVersionsRun;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.run.Scenario;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A trial's failed runs, stored as run directories like those of {@code quorate run}. */
final class SavedRuns {

  /** The directory suffix of a shrunk run. */
  static final String SHRUNK = "-shrunk";

  /** A run directory has one of these; a run of nodes saved by e45452b7 has only the second. */
  private static final List<String> RUN_FILES = List.of("scenario.yaml", "timeline.txt");

  record Saved(Path place, Scenario scenario) {}

  private final Path directory;
  private final String prefix;
  private final Application application;

  SavedRuns(Path directory, String name, Application application) {
    this.directory = directory;
    this.prefix = name + "-";
    this.application = application;
  }

  /** The runs saved by this version of Quorate, shrunk ones first. */
  List<Saved> all() {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    Pattern own = Pattern.compile(Pattern.quote(prefix) + "-?\\d+(" + SHRUNK + ")?");
    try (Stream<Path> runs = Files.list(directory)) {
      return runs.filter(run -> own.matcher(String.valueOf(run.getFileName())).matches())
          .sorted(
              Comparator.comparing((Path run) -> !run.toString().endsWith(SHRUNK))
                  .thenComparing(Comparator.naturalOrder()))
          .flatMap(this::read)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Empty if the directory is not a run of this kind of trial, or was written by another version.
   */
  private Stream<Saved> read(Path run) {
    try {
      return Stream.of(new Saved(run, RunDirectory.read(run, application).scenario()));
    } catch (BadFile | OtherVersionsRun e) {
      return Stream.empty();
    }
  }

  Path place(long seed, String suffix) {
    return directory.resolve(prefix + seed + suffix);
  }

  /** Deletes a run directory before it is saved again. Other directories are left alone. */
  void remove(Path run) {
    if (RUN_FILES.stream().map(run::resolve).noneMatch(Files::exists)) {
      return;
    }
    try {
      FileTrees.delete(run);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
