package io.quorate.operations.data;

import io.quorate.base.disk.FileTrees;
import io.quorate.operations.plan.DataPlan;
import io.quorate.operations.plan.FileStep;
import io.quorate.operations.plan.FolderMark;
import io.quorate.operations.plan.Holdings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The folders of one host's servers, which {@link DataPlan} keeps or deletes. */
public record ServerFolder(Path runDirectory, String host) {
  /** The mode 1777. */
  private static final int LIKE_TMP = 0b1_111_111_111;

  private DataFiles files() {
    return new DataFiles(runDirectory);
  }

  /** The present server's $SERVER_DIR. */
  public Path path() {
    return files().path(Holdings.present(host));
  }

  public Path last() {
    return files().path(Holdings.last(host));
  }

  /**
   * Creates a fresh folder for the host's next server, writable by any user.
   *
   * @param point the log offset of the files that {@code filler} puts into the folder
   * @param keepsLast false for a fabric whose files are in memory
   */
  public void renew(long point, boolean keepsLast, Consumer<Path> filler) throws IOException {
    files().apply(DataPlan.newServer(files().read(), host, point, keepsLast));
    filler.accept(
        Files.createDirectory(
            path(),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))));
    Files.setAttribute(path(), "unix:uid", 0);
    Files.setAttribute(path(), "unix:gid", 0);
    Files.setAttribute(path(), "unix:mode", LIKE_TMP);
    if (keepsLast) {
      syncFilled();
    }
  }

  /** A server takes the files that it finds for durable, and syncs only what it writes itself. */
  public void syncFilled() throws IOException {
    if (FileTrees.list(path()).isEmpty()) {
      FileTrees.sync(path().resolveSibling("."));
    } else {
      files().apply(List.of(new FileStep.Sync(Holdings.present(host))));
    }
  }

  /** See {@link DataPlan#caughtUp}. */
  public void caughtUp(long point, boolean isProved) throws IOException {
    long now = Instant.now().getEpochSecond();
    files().apply(DataPlan.caughtUp(files().read(), host, point, isProved, now));
  }

  /** See {@link DataPlan#dropLast}. */
  public void dropLast(long point) throws IOException {
    files().apply(DataPlan.dropLast(files().read(), host, point));
  }

  /** Changes the present folder's mark, if it has one. Its server must take no step meanwhile. */
  public void mark(UnaryOperator<FolderMark> change) throws IOException {
    FolderMark mark = mark();
    if (mark.isKnown()) {
      files().apply(List.of(new FileStep.Mark(Holdings.present(host), change.apply(mark))));
    }
  }

  public FolderMark mark() throws IOException {
    return files().read().markOf(Holdings.present(host));
  }

  /** See {@link DataPlan#prefer}. */
  public void prefer() throws IOException {
    files().apply(DataPlan.prefer(files().read(), host));
  }

  public Path bestPath() throws IOException {
    return files().path(best().orElseThrow(() -> new IOException(host + " has no files")).folder());
  }

  public Optional<Holdings.Best> best() throws IOException {
    return files().read().best(host);
  }
}
