package io.quorate.ovs.server;

import io.quorate.base.disk.FileTrees;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Copies of the files that servers have read outside their own folders, kept so that a replay reads
 * the same contents. The preloaded library ({@code outside.c}) makes and uses the copies. Each
 * restart of the servers from their files begins a new folder of copies, named after the restart's
 * log offset.
 */
public record OutsideFiles(Path runDirectory) {
  private static final String PREFIX = "outside1-";
  private static final String LINK_ENDING = ".path";

  /** A file of this name shows that a server has caught up while using the folder's file copies. */
  private static final String PROVED = "proved";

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
    return Files.exists(folder(point).resolve(PROVED));
  }

  /**
   * Creates the folder of file copies for a server that starts at this log offset. Any user may
   * enter the folder.
   */
  Path open(long point) throws IOException {
    return Files.setPosixFilePermissions(
        Files.createDirectories(folder(point)), PosixFilePermissions.fromString("rwx--x--x"));
  }

  /**
   * Deletes the file copies with which no server has caught up, because the user may have corrected
   * the originals. Call while no server runs.
   */
  void dropUnproved() throws IOException {
    for (long point : points()) {
      if (!isProved(point)) {
        PrivateFolders.remove(folder(point));
      }
    }
  }

  /**
   * Records that a server has caught up using the file copies for this log offset, and deletes
   * older copies.
   */
  void prove(long point) throws IOException {
    if (Files.exists(folder(point)) && !isProved(point)) {
      Files.createFile(folder(point).resolve(PROVED));
      FileTrees.sync(folder(point));
      FileTrees.sync(RunFile.KEPT.in(runDirectory));
    }
    for (long earlier : points().stream().filter(each -> each < point).toList()) {
      PrivateFolders.remove(folder(earlier));
    }
  }

  /** The files that have changed on the machine, while the servers still read the old copies. */
  public List<Path> changed() {
    return points().reversed().stream()
        .filter(this::isProved)
        .limit(1)
        .flatMap(
            point ->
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
