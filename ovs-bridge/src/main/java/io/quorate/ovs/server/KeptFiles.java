package io.quorate.ovs.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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
 * time of access, unless the file system is mounted with {@code noatime}.
 *
 * <p>A new server may write to the file at once, which hides the time of the former write. So the
 * files are also remembered as the former server left them. Not thread-safe.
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

  /** A file's size when it was first seen with a server, and its latest attributes. */
  private record Trace(long firstBytes, BasicFileAttributes latest) {}

  private Map<Path, Trace> traces = Map.of();
  private boolean isTraceDue;

  /** The former server's files, except those that were since seen shorter or missing. */
  private Map<Path, Trace> formerTraces = new LinkedHashMap<>();

  /** True if a server has ended with a kept file. Its predecessor then stays the former server. */
  private boolean isPassedOn;

  /** True from the start of a server until its end is seen; and while its files are searched. */
  private boolean isStarting;

  private boolean isNew;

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
    isTraceDue = true;
  }

  /** The present server has ended, and the next one may already run. */
  void ended() {
    if (first != null) {
      isPassedOn = (isNew || !found.isEmpty()) && !search().isEmpty();
      isStarting = false;
    }
    if (first != null && !isPassedOn) {
      formerPlaces = List.copyOf(places);
      formerFirst = first;
      formerLast = last;
      formerTraces = new LinkedHashMap<>(traces);
    }
    traces = Map.of();
    places.clear();
    first = null;
    suspect = "";
    found = "";
  }

  /** No next server has begun, so all that was written until now is the former one's. */
  void nothingRuns() {
    // A server may have come and gone without being seen.
    isPassedOn |= isStarting && !search().isEmpty();
    isStarting = true;
    if (isPassedOn) {
      return;
    }
    formerLast = Instant.now().minusMillis(CLOCK_TICK_MS);
    formerTraces = traced(formerPlaces, formerTraces);
  }

  private static Map<Path, Trace> traced(Collection<Path> places, Map<Path, Trace> before) {
    Map<Path, Trace> now = new LinkedHashMap<>();
    for (Path file : places.stream().flatMap(KeptFiles::filesAt).toList()) {
      BasicFileAttributes latest = attributes(file);
      Trace known = before.get(file);
      if (latest != null) {
        now.put(file, new Trace(known == null ? latest.size() : known.firstBytes(), latest));
      }
    }
    return now;
  }

  /**
   * Call while a server listens. Returns such a file, or an empty text.
   *
   * @param searches true while the server is new
   */
  String found(boolean searches) {
    isNew = searches;
    last = Instant.now();
    first = first == null ? last : first;
    if (isTraceDue) {
      isTraceDue = false;
      traces = traced(places, traces);
    }
    if (searches && found.isEmpty()) {
      // A server reads a former one's process id, and then replaces the file.
      String now = search();
      found = now.equals(suspect) ? now : "";
      suspect = now;
    }
    return found;
  }

  private String search() {
    return formerPlaces.stream()
        .flatMap(KeptFiles::filesAt)
        .filter(this::isKept)
        .map(Path::toString)
        .findFirst()
        .orElse("");
  }

  private static Stream<Path> filesAt(Path place) {
    try (Stream<Path> files = Files.isDirectory(place) ? Files.list(place) : Stream.of(place)) {
      return files.limit(FILES_MAX).sorted().toList().stream();
    } catch (IOException | UncheckedIOException gone) {
      return Stream.empty();
    }
  }

  /** Null unless it is a regular file. */
  private static @Nullable BasicFileAttributes attributes(Path file) {
    try {
      BasicFileAttributes all = Files.readAttributes(file, BasicFileAttributes.class);
      return all.isRegularFile() ? all : null;
    } catch (IOException gone) {
      return null;
    }
  }

  private boolean isKept(Path file) {
    BasicFileAttributes now = attributes(file);
    Trace former = formerTraces.get(file);
    if (now == null || (former != null && now.size() < former.latest().size())) {
      formerTraces.remove(file); // A replay may fill the file again.
      former = null;
    }
    if (now == null || !now.lastAccessTime().toInstant().isAfter(formerLast)) {
      return false;
    }
    Instant written = now.lastModifiedTime().toInstant();
    return (written.isAfter(formerFirst) && written.isBefore(formerLast))
        || (former != null && isContinued(former, now));
  }

  /**
   * True if the new server has written to a file that still has the former server's data. A file
   * that never grows may be rewritten at each start.
   */
  private boolean isContinued(Trace former, BasicFileAttributes now) {
    BasicFileAttributes left = former.latest();
    boolean mayBeFollowed = left.lastAccessTime().toInstant().isAfter(formerFirst);
    return now.creationTime().equals(left.creationTime())
        && left.size() > 0
        && now.size() > former.firstBytes()
        && left.lastModifiedTime().toInstant().isAfter(formerFirst)
        && (!mayBeFollowed || wasReadOnlyAtTheStart(now));
  }

  /** Tells a journal from a log that somebody follows, which is read again after each write. */
  private boolean wasReadOnlyAtTheStart(BasicFileAttributes now) {
    Instant read = now.lastAccessTime().toInstant();
    return first != null
        && read.isBefore(first)
        && read.isBefore(now.lastModifiedTime().toInstant());
  }
}
