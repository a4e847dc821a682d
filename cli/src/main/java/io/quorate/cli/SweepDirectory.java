package io.quorate.cli;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileErrors;
import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.PrivatePaths;
import io.quorate.base.disk.StagedDirectory;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.BadFile;
import io.quorate.cli.sweep.Journal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.function.Function;

/**
 * The directory of a sweep, which one process uses at a time. A failed write leaves a file whole.
 */
final class SweepDirectory implements AutoCloseable {

  /** What stays of a live run that has passed. Its recordings would soon fill the disk. */
  private static final String KEPT =
      "classes|(fabric|faults)\\.yaml|summary\\.txt|live\\.json|requests\\.csv";

  private final Path place;
  private final SweepPlan plan;
  private final FileChannel lock;

  private SweepDirectory(Path place, SweepPlan plan, FileChannel lock) {
    this.place = place;
    this.plan = plan;
    this.lock = lock;
  }

  /**
   * @param mayNumber if a name that is taken gets a number
   * @param planning gets the directory under a temporary name, for the copies of the inputs
   */
  static SweepDirectory create(Path wanted, boolean mayNumber, Function<Path, SweepPlan> planning) {
    if (!mayNumber && Files.exists(wanted)) {
      throw BadFile.whole(
          wanted.toString(), "already exists", "name a new directory, or continue with --resume");
    }
    try {
      StagedDirectory staged = StagedDirectory.reserve(wanted);
      try (ShutdownWork interruption = new ShutdownWork(staged::discard)) {
        interruption.notDuring(() ->
            UncheckedIo.run(() -> {
              staged.write(SweepPlan.FILE, planning.apply(staged.path()).json());
              staged.moveTo(staged.place());
            }));
      } finally {
        staged.discard();
      }
      return open(staged.place());
    } catch (IOException | UncheckedIOException e) {
      throw BadFile.whole(
          wanted.toString(),
          "cannot be created: " + reason(wanted, e),
          "choose a writable directory with --out");
    }
  }

  static SweepDirectory open(Path place) {
    SweepPlan plan = SweepPlan.read(place);
    Path file = place.resolve(SweepPlan.FILE);
    try {
      FileChannel lock = FileChannel.open(file, StandardOpenOption.WRITE);
      if (lock.tryLock() == null) {
        lock.close();
        throw BadFile.whole(place.toString(), "is in use by another sweep", "wait for its end");
      }
      return new SweepDirectory(place, plan, lock);
    } catch (IOException e) {
      throw unwritable(file, e);
    }
  }

  Path place() {
    return place;
  }

  SweepPlan plan() {
    return plan;
  }

  /** Throws a {@link BadFile} if a file that the runs read has changed since the sweep began. */
  void requireUnchangedInputs() {
    plan.inputs().requireUnchanged(place);
  }

  Journal journal(String name) {
    Path file = place.resolve(name);
    return new Journal(
        Files.exists(file)
            ? new String(UncheckedIo.get(() -> Files.readAllBytes(file)), StandardCharsets.UTF_8)
            : "");
  }

  Path runDirectory(String name) {
    return place.resolve("runs").resolve(name);
  }

  /** The place for a live run, without what an interrupted one has left there. */
  Path emptied(String name) {
    Path run = runDirectory(name);
    if (Files.exists(run)) {
      UncheckedIo.run(() -> FileTrees.delete(run));
    }
    return run;
  }

  /** Appends all of the text or nothing. */
  void append(String name, String text) {
    Path file = place.resolve(name);
    long bytes = file.toFile().length();
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      try {
        Files.write(file, text.getBytes(StandardCharsets.UTF_8), StandardOpenOption.APPEND);
      } catch (IOException e) {
        channel.truncate(bytes);
        throw e;
      }
    } catch (IOException e) {
      throw unwritable(file, e);
    }
    PrivatePaths.giveToCaller(file);
  }

  void replace(String name, String text) {
    Path file = place.resolve(name);
    try {
      AtomicFile.write(file, out -> out.write(text));
    } catch (UncheckedIOException e) {
      throw unwritable(file, e);
    }
  }

  private static BadFile unwritable(Path file, Exception e) {
    return BadFile.whole(
        file.toString(),
        "cannot be written: " + reason(file, e),
        "the tables that the directory has are whole");
  }

  private static String reason(Path file, Exception e) {
    return FileErrors.of(
        file,
        e instanceof UncheckedIOException io
            ? Objects.requireNonNull(io.getCause())
            : (IOException) e);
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
    if (!Files.exists(runDirectory("1"))) {
      UncheckedIo.run(() -> FileTrees.delete(place));
    }
  }

  @Override
  public void close() {
    UncheckedIo.run(lock::close);
  }
}
