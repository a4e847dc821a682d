package io.quorate.operations.server;

import io.quorate.base.text.Printable;
import io.quorate.fabric.report.Line;
import io.quorate.operations.plan.Holdings;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps copies of the files that servers have read outside their data folders, so that a replay
 * reads the same contents. A C library preloaded into the servers ({@code outside.c}) makes the
 * copies. Each restart of the servers from saved data begins a new folder of copies.
 */
public record OutsideFiles(Path runDirectory) {
  private static final String PREFIX = "outside1-";
  private static final String LINK_ENDING = ".path";

  /**
   * The paths that {@code confine.c} has listed, each with a zero behind it. Release 0.8.0 let
   * servers write outside their folders, and listed those files here.
   */
  private static final String WRITTEN = "written";

  /** Begins a path to which a server was not allowed to write. */
  private static final String REFUSED = "!";

  private Path folder(long point) {
    return RunFile.KEPT.in(runDirectory).resolve(PREFIX + point).toAbsolutePath();
  }

  private List<Long> points() {
    return Stream.ofNullable(RunFile.KEPT.in(runDirectory).toFile().list())
        .flatMap(Stream::of)
        .filter(each -> each.matches(PREFIX + "\\d{1,18}"))
        .map(each -> Long.valueOf(each.substring(PREFIX.length())))
        .sorted()
        .toList();
  }

  private boolean isProved(long point) {
    return Files.exists(Path.of(folder(point) + Holdings.PROVED));
  }

  /**
   * Creates the folder in which servers that start at this log offset keep copies of the external
   * files they read, for later replays. Any user may enter the folder.
   */
  Path open(long point) throws IOException {
    return Files.setPosixFilePermissions(
        Files.createDirectories(folder(point)), PosixFilePermissions.fromString("rwx--x--x"));
  }

  /** Returns the file in which servers that start at this log offset list refused writes. */
  Path listOfWritten(long point) throws IOException {
    return Files.write(
        open(point).resolve(WRITTEN),
        new byte[0],
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  /** The paths to which the latest servers could not write, in the order of their first tries. */
  public List<String> refused() {
    return points().reversed().stream()
        .limit(1)
        .flatMap(this::listed)
        .filter(each -> each.startsWith(REFUSED))
        .map(each -> each.substring(REFUSED.length()))
        .distinct()
        .toList();
  }

  private Stream<String> listed(long point) {
    try {
      byte[] list = Files.readAllBytes(folder(point).resolve(WRITTEN));
      return Stream.of(new String(list, StandardCharsets.UTF_8).split("\0", 0));
    } catch (NoSuchFileException none) {
      return Stream.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Java cannot look for a name that its locale cannot encode. */
  private static boolean mayExist(String path) {
    try {
      return path.contains("\ufffd") || Files.isRegularFile(Path.of(path));
    } catch (InvalidPathException foreign) {
      return true;
    }
  }

  /** Names the data that servers of release 0.8.0 have left outside their folders, if any. */
  public Optional<String> describeWritten() {
    List<String> files =
        points().stream()
            .flatMap(this::listed)
            .filter(each -> each.startsWith("/") && mayExist(each))
            .distinct()
            .sorted()
            .toList();
    return files.stream()
        .findFirst()
        .map(first ->
            "the server keeps data outside $SERVER_DIR, in %s%s; move that data into $SERVER_DIR, or delete what the server can do without"
                .formatted(
                    Printable.line(first),
                    files.size() == 1
                        ? ""
                        : " and " + Line.counted(files.size() - 1, "other file")));
  }

  /**
   * Lists the files, such as configuration files, that have changed since the servers first read
   * them. The servers still see the old contents, because a replay must read the same data.
   */
  public List<Path> changed() {
    return points().reversed().stream()
        .filter(this::isProved)
        .limit(1)
        .flatMap(point ->
            Stream.ofNullable(
                folder(point).toFile().listFiles((_, name) -> name.endsWith(LINK_ENDING))))
        .flatMap(Stream::of)
        .flatMap(link -> changed(link.toPath()).stream())
        .map(Path::normalize)
        .distinct()
        .sorted()
        .toList();
  }

  private static Optional<Path> changed(Path link) {
    Path copy = link.resolveSibling(String.valueOf(link.getFileName()).replace(LINK_ENDING, ""));
    try {
      FileTime copied = Files.getLastModifiedTime(copy);
      boolean isSame =
          Files.isRegularFile(link)
              && Files.size(link) == Files.size(copy)
              && (Files.getLastModifiedTime(link).equals(copied) || Files.mismatch(link, copy) < 0);
      return isSame ? Optional.empty() : Optional.of(Files.readSymbolicLink(link));
    } catch (IOException dropped) {
      return Optional.empty();
    }
  }
}
