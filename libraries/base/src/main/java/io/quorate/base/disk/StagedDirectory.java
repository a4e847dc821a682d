package io.quorate.base.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * A directory that is written under a unique temporary name, {@code .PLACE.N.part}, and then moved
 * into place or discarded. It is closed to other users, and belongs to the caller of sudo. May be
 * used from any thread.
 */
public final class StagedDirectory {

  /** Most names that are tried. */
  private static final int NUMBER_MAX = 10_000;

  private final Path directory;
  private final Path place;

  /** The parent directories that were created for it, the outermost last. */
  private final List<Path> parents;

  /** Once it is moved or discarded, its temporary name may belong to another process. */
  private boolean finished;

  private StagedDirectory(Path directory, Path place, List<Path> parents) {
    this.directory = directory;
    this.place = place;
    this.parents = List.copyOf(parents);
  }

  /**
   * Creates an empty directory next to a place, and any missing parents.
   *
   * @throws IOException if that fails; then nothing is left
   */
  public static StagedDirectory beside(Path place) throws IOException {
    return create(place, number -> place, false);
  }

  /**
   * Like {@link #beside}, for the first of {@code wanted}, {@code wanted-2}, … that neither exists
   * nor is reserved by another process.
   */
  public static StagedDirectory reserve(Path wanted) throws IOException {
    return create(
        wanted,
        number -> number == 1 ? wanted : wanted.resolveSibling(wanted.getFileName() + "-" + number),
        true);
  }

  private static StagedDirectory create(Path first, IntFunction<Path> places, boolean reserves)
      throws IOException {
    List<Path> parents = new ArrayList<>();
    for (Path up = first.getParent(); up != null && !Files.exists(up); up = up.getParent()) {
      parents.add(up);
    }
    try {
      if (!parents.isEmpty()) {
        Files.createDirectories(parents.getFirst());
        PrivatePaths.giveToCaller(parents.getLast());
      }
      for (int number = 1; number <= NUMBER_MAX; number++) {
        Path place = places.apply(number);
        Path directory =
            place.resolveSibling(
                "." + place.getFileName() + "." + (reserves ? 1 : number) + ".part");
        if (reserves ? claimFree(directory, place) : claim(directory)) {
          return new StagedDirectory(directory, place, parents);
        }
      }
      throw new FileSystemException(first.toString(), null, "all temporary names are taken");
    } catch (IOException e) {
      removeIfEmpty(parents);
      throw e;
    }
  }

  private static boolean claim(Path directory) throws IOException {
    try {
      PrivatePaths.createDirectory(directory);
      return true;
    } catch (FileAlreadyExistsException taken) {
      return false;
    }
  }

  private static boolean claimFree(Path directory, Path place) throws IOException {
    if (exists(place) || !claim(directory)) {
      return false;
    }
    if (exists(place)) {
      // The previous holder of the temporary name has just moved into place.
      Files.delete(directory);
      return false;
    }
    return true;
  }

  /** The directory under its temporary name. */
  public Path path() {
    return directory;
  }

  /** The place that it was created for. */
  public Path place() {
    return place;
  }

  public Path file(String name) {
    return directory.resolve(name);
  }

  public void write(String name, String text) throws IOException {
    // Files.writeString would refuse half of a surrogate pair, which a user's text may have.
    Files.write(file(name), text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Moves the directory atomically.
   *
   * @throws FileAlreadyExistsException if the target exists; it is left unchanged
   */
  public synchronized void moveTo(Path target) throws IOException {
    refuseTaken(target);
    PrivatePaths.giveToCaller(directory);
    try {
      Files.move(directory, target, StandardCopyOption.ATOMIC_MOVE);
      finished = true;
    } catch (FileSystemException e) {
      // Another process may have taken the name; the exception type varies.
      refuseTaken(target);
      throw e;
    }
  }

  /** Removes what this object created, as far as possible. Does nothing after a move. */
  public synchronized void discard() {
    if (finished) {
      return;
    }
    finished = true;
    try {
      FileTrees.delete(renamedForDeletion());
    } catch (IOException | UncheckedIOException e) {
      // What remains is hidden and has ".part" in its name, so it cannot pass for a result.
    }
    removeIfEmpty(parents);
  }

  /** Renaming the directory keeps other threads from creating files in it. */
  private Path renamedForDeletion() {
    try {
      Path gone = directory.resolveSibling(directory.getFileName() + ".gone");
      return Files.move(directory, gone, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      return directory;
    }
  }

  private static void refuseTaken(Path place) throws FileAlreadyExistsException {
    if (exists(place)) {
      throw new FileAlreadyExistsException(place.toString());
    }
  }

  private static boolean exists(Path place) {
    return Files.exists(place, LinkOption.NOFOLLOW_LINKS);
  }

  private static void removeIfEmpty(List<Path> innermostFirst) {
    try {
      for (Path each : innermostFirst) {
        Files.deleteIfExists(each);
      }
    } catch (IOException inUse) {
      // Another process has put files there; they stay.
    }
  }
}
