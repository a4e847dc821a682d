package io.quorate.cli;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.PrivatePaths;
import io.quorate.base.disk.StagedDirectory;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.BadFile;
import io.quorate.cli.sweep.Csv;
import io.quorate.cli.sweep.Grid;
import io.quorate.cli.sweep.Sample;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The directory of a sweep. Each run is recorded when it ends, so Ctrl-C loses no finished run. */
final class SweepDirectory implements AutoCloseable {

  /** What stays of a live run that has passed. Its recordings would soon fill the disk. */
  private static final String KEPT =
      "(fabric|faults)\\.yaml|summary\\.txt|live\\.json|requests\\.csv";

  private final Path place;
  private final Csv csv;
  private final ShutdownWork interruption;

  private SweepDirectory(Console console, Path place, Grid grid) {
    this.place = place;
    this.csv = new Csv(grid);
    write(Csv.RUNS, csv.runsHeader());
    Path table = place.resolve(Csv.RUNS);
    this.interruption =
        new ShutdownWork(() -> console.complain("the finished runs are in " + table));
  }

  /** If {@code mayNumber}, a name that is taken gets a number. */
  static SweepDirectory create(Console console, Path wanted, boolean mayNumber, Grid grid) {
    if (!mayNumber && Files.exists(wanted)) {
      throw BadFile.whole(wanted.toString(), "already exists", "name a new directory");
    }
    try {
      StagedDirectory staged = StagedDirectory.reserve(wanted);
      staged.moveTo(staged.place());
      return new SweepDirectory(console, staged.place(), grid);
    } catch (IOException e) {
      throw BadFile.whole(
          wanted.toString(),
          "cannot be created: " + FileErrors.of(wanted, e),
          "choose a writable directory with --out");
    }
  }

  Path place() {
    return place;
  }

  Path runDirectory(int number) {
    return place.resolve("runs").resolve(Integer.toString(number));
  }

  /** Never returns after Ctrl-C, so that a run that was cut short gets no row. */
  void append(Sample sample) {
    interruption.notDuring(() -> write(Csv.RUNS, csv.row(sample)));
  }

  /** Call after the last run. */
  @Override
  public void close() {
    interruption.close();
  }

  /** Appends to a file, which is created if need be. */
  void write(String name, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    var _ =
        UncheckedIo.get(() ->
            Files.write(
                place.resolve(name), bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND));
    PrivatePaths.giveToCaller(place.resolve(name));
  }

  void thin(Path run) {
    for (Path file : UncheckedIo.get(() -> FileTrees.list(run))) {
      if (!String.valueOf(file.getFileName()).matches(KEPT)) {
        UncheckedIo.run(() -> FileTrees.delete(file));
      }
    }
  }

  /** For a sweep whose first run has failed. If that run has left logs, they stay. */
  void removeIfEmpty() {
    if (!Files.exists(runDirectory(1))) {
      UncheckedIo.run(() -> FileTrees.delete(place));
    }
  }
}
