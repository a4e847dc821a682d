package io.quorate.node.backups;

import io.quorate.base.file.BadFile;
import io.quorate.node.log.FileDisk;
import io.quorate.node.log.SharedLog;
import io.quorate.node.log.SnapshotFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/** A data directory that one thread changes while its node is stopped. */
public final class LockedDirectory implements AutoCloseable {

  private static final String ROOT = "root";

  private final BlockingQueue<Runnable> callbacks = new LinkedBlockingQueue<>();
  private final int node;
  private final FileDisk disk;
  private final SharedLog log;
  private @Nullable String failure;

  /** Locks the directory, or creates it. */
  public LockedDirectory(Path path, int node) throws IOException {
    requireOwner(path);
    this.node = node;
    this.disk = FileDisk.open(path, node, callbacks::add);
    this.log = SharedLog.open(disk, line -> failure = line);
  }

  /** Files are private, so the node could not read those that root has written for it. */
  private static void requireOwner(Path path) throws IOException {
    try {
      String owner = Files.getOwner(path).getName();
      if (System.getProperty("user.name").equals(ROOT) && !owner.equals(ROOT)) {
        throw BadFile.whole(path.toString(), "it belongs to " + owner, "run this as that user");
      }
    } catch (NoSuchFileException _) {
      // It will be this user's.
    }
  }

  public int node() {
    return node;
  }

  public SharedLog log() {
    return log;
  }

  public SnapshotFiles snapshots() {
    return disk.snapshots();
  }

  /** Waits until all that was written to the log is durable. */
  void sync() throws IOException {
    log.sync();
    try {
      while (failure == null && log.runningSync() != 0) {
        callbacks.take().run();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while writing " + this);
    }
    if (failure != null) {
      throw new IOException(failure);
    }
  }

  @Override
  public void close() {
    log.close();
  }

  @Override
  public String toString() {
    return disk.toString();
  }
}
