package io.quorate.operations.data;

import io.quorate.base.disk.FileTrees;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * The data folder of one host's server. The previous server's files are kept until the new server
 * has caught up, in case the new server's replay fails:
 *
 * <pre>
 *   servers/h1.files       $SERVER_DIR
 *   servers/h1.unproved    exists until the present server has caught up
 *   servers/h1.last        meanwhile, the files of the last server that had caught up
 *   servers/h1.last-TIME   such files after the operator has waived the proof; Quorate leaves them
 * </pre>
 */
public record ServerFolder(Path runDirectory, String host) {
  /** The mode 1777. */
  private static final int LIKE_TMP = 0b1_111_111_111;

  private Path entry(String ending) {
    return RunFile.SERVERS.in(runDirectory).resolve(host + ending).toAbsolutePath();
  }

  public Path path() {
    return entry(".files");
  }

  public Path last() {
    return entry(".last");
  }

  /**
   * Creates a fresh data folder for a host's next server, writable by any user.
   *
   * @param keepsLast whether to keep the files of the last server that had caught up; false for a
   *     fabric whose files are in memory
   */
  public void renew(boolean keepsLast, Consumer<Path> filler) throws IOException {
    if (keepsLast && !Files.exists(entry(".unproved"))) {
      if (Files.exists(path())) {
        delete(last());
        Files.move(path(), last());
      }
      Files.createFile(entry(".unproved"));
      FileTrees.sync(RunFile.SERVERS.in(runDirectory));
    }
    delete(path());
    filler.accept(
        Files.createDirectory(
            path(),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))));
    Files.setAttribute(path(), "unix:uid", 0);
    Files.setAttribute(path(), "unix:gid", 0);
    Files.setAttribute(path(), "unix:mode", LIKE_TMP);
  }

  /**
   * Syncs the current server's files, and deletes the previous server's. Call once the current
   * server has caught up. If its replay was not verified ({@code isProved} is false), the previous
   * files are renamed and kept instead.
   */
  public void replaceLast(boolean isProved) throws IOException {
    if (Files.exists(last()) && isProved) {
      new Shell(runDirectory).run("sync", "--file-system", path().toString());
    } else if (Files.exists(last())) {
      Files.move(last(), entry(".last-" + Instant.now().getEpochSecond()));
    }
    if (Files.deleteIfExists(entry(".unproved"))) {
      FileTrees.sync(RunFile.SERVERS.in(runDirectory));
    }
    delete(last());
  }

  private static void delete(Path folder) throws IOException {
    if (Files.exists(folder)) {
      FileTrees.delete(folder);
    }
  }
}
