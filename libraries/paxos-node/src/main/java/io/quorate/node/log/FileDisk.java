package io.quorate.node.log;

import io.quorate.base.file.BadFile;
import io.quorate.paxos.store.RecordCodec;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** A node's storage in a folder: a {@link WriteAheadLog} with snapshot files beside it. */
public final class FileDisk implements Disk {

  /** Formats 1 to 3 are logs of one group; see {@link RecordCodec}. */
  private static final int FORMAT = 4;

  private static final int SEGMENT_BYTES = 16 << 20;

  private final WriteAheadLog log;
  private final SnapshotFiles snapshots;
  private volatile Consumer<String> failureListener = _ -> {};

  FileDisk(Path folder, int node, Executor owner, int segmentBytes, Opening opening) {
    this.log =
        WriteAheadLog.open(
            new WriteAheadLog.Layout(folder, identity(node), segmentBytes, Long.MAX_VALUE),
            owner,
            line -> failureListener.accept(line),
            opening);
    this.snapshots = new SnapshotFolder(log.folder());
  }

  static String identity(int node) {
    return "format " + FORMAT + "\nnode " + node + "\n";
  }

  /**
   * Opens and locks a node's folder, or creates it.
   *
   * @param owner runs callbacks on the thread that uses the log
   * @throws BadFile if the folder is in use, damaged, of another node or of another format
   */
  public static FileDisk open(Path folder, int node, Executor owner) {
    return new FileDisk(folder, node, owner, SEGMENT_BYTES, FileChannel::open);
  }

  /** What the log has done since it was opened; its records are blocks. For any thread. */
  public LogFigures figures() {
    return log.figures();
  }

  /** How many syncs have taken at most this long. For any thread. */
  public long syncsWithin(long durationNs) {
    return log.syncsWithin(durationNs);
  }

  /** The time that all syncs have taken together. For any thread. */
  public long totalSyncNs() {
    return log.totalSyncNs();
  }

  @Override
  public long salt() {
    return log.salt();
  }

  @Override
  public long start() {
    return log.start();
  }

  @Override
  public long end() {
    return log.end();
  }

  @Override
  public long durable() {
    return log.durable();
  }

  @Override
  public byte[] read(long from, long to) {
    return log.read(from, to);
  }

  @Override
  public void cut(long end) {
    log.cut(end);
  }

  @Override
  public void trim(long below) {
    log.trim(below);
  }

  @Override
  public boolean append(byte[] bytes, int length) {
    return log.append(bytes, length);
  }

  @Override
  public boolean appendAhead(byte[] bytes, int length) {
    return log.appendAhead(bytes, length);
  }

  @Override
  public void sync(Runnable done) {
    SyncEvent event = new SyncEvent();
    event.size = log.end() - log.durable();
    event.begin();
    log.sync(() -> {
      event.commit();
      done.run();
    });
  }

  @Override
  public void onFailure(Consumer<String> listener) {
    failureListener = listener;
  }

  @Override
  public SnapshotFiles snapshots() {
    return snapshots;
  }

  @Override
  public void close() {
    log.close();
  }

  /** Releases the folder and leaves everything as a killed process would. */
  void abandon() {
    log.abandon();
  }

  @Override
  public String toString() {
    return log.folder().toString();
  }
}
