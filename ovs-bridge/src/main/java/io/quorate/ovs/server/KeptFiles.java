package io.quorate.ovs.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a file that a server has read, and that the server before it had written: then it has not
 * started empty. Its replies need not show that, as with a journal that takes the same updates
 * twice.
 *
 * <p>It knows the files that a server has open for writing, and those in a working directory that
 * the server has chosen. Their times tell the rest, because the first read after a write sets the
 * time of access, unless the file system is mounted with {@code noatime}. Not thread-safe.
 */
final class KeptFiles {

  private static final int FILES_MAX = 1_000;

  /** The times of files are taken from a clock that lags by up to this. */
  private static final long CLOCK_TICK_MS = 10;

  /** Other programs write and read in the directory in which servers are started. */
  private final List<Path> sharedDirectories = List.of(Path.of("").toAbsolutePath(), Path.of("/"));

  /** The files and directories of the present server, and when it was first and last seen. */
  private final Set<Path> places = new LinkedHashSet<>();

  private @Nullable Instant first;
  private Instant last = Instant.MIN;

  /** The same for the server before it. */
  private List<Path> formerPlaces = List.of();

  private Instant formerFirst = Instant.MAX;
  private Instant formerLast = Instant.MIN;

  /** What the last search has found, and what two in a row have. */
  private String suspect = "";

  private String found = "";

  /**
   * Takes a process of the present server. Quorate itself reads the file with its {@code output},
   * which a shell keeps open beside a command whose own is redirected.
   */
  void watch(OpenFiles process, Path output) {
    Path directory = process.workingDirectory();
    if (directory != null && !sharedDirectories.contains(directory)) {
      places.add(directory);
    }
    process.written().stream()
        .filter(each -> !each.equals(output) && places.size() < FILES_MAX)
        .forEach(places::add);
  }

  /** The present server has ended, and the next one may already run. */
  void ended() {
    if (first != null) {
      formerPlaces = List.copyOf(places);
      formerFirst = first;
      formerLast = last;
    }
    places.clear();
    first = null;
    suspect = "";
    found = "";
  }

  /** No next server has begun, so all that was written until now is the former one's. */
  void nothingRuns() {
    formerLast = Instant.now().minusMillis(CLOCK_TICK_MS);
  }

  /**
   * Call while a server listens. Returns such a file, or an empty text.
   *
   * @param searches true while the server is new
   */
  String found(boolean searches) {
    last = Instant.now();
    first = first == null ? last : first;
    if (searches && found.isEmpty()) {
      // A server reads a former one's process id, and then replaces the file.
      String now =
          formerPlaces.stream()
              .flatMap(KeptFiles::filesAt)
              .filter(this::isKept)
              .map(Path::toString)
              .findFirst()
              .orElse("");
      found = now.equals(suspect) ? now : "";
      suspect = now;
    }
    return found;
  }

  private static Stream<Path> filesAt(Path place) {
    try (Stream<Path> files = Files.isDirectory(place) ? Files.list(place) : Stream.of(place)) {
      return files.limit(FILES_MAX).sorted().toList().stream();
    } catch (IOException | UncheckedIOException gone) {
      return Stream.empty();
    }
  }

  private boolean isKept(Path file) {
    try {
      BasicFileAttributes times = Files.readAttributes(file, BasicFileAttributes.class);
      Instant written = times.lastModifiedTime().toInstant();
      return times.isRegularFile()
          && written.isAfter(formerFirst)
          && written.isBefore(formerLast)
          && times.lastAccessTime().toInstant().isAfter(formerLast);
    } catch (IOException gone) {
      return false;
    }
  }
}
