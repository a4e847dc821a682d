package io.quorate.node.log;

import java.io.UncheckedIOException;
import java.util.function.Consumer;

/**
 * The storage of a node: the bytes of its {@link SharedLog}, and its snapshot files. Offsets count
 * from the first byte ever appended. Only {@link #snapshots} may be used by several threads.
 */
public interface Disk extends AutoCloseable {

  /** Part of every checksum; no client knows it, so no command can pass for a part of the log. */
  long salt();

  /** The offset of the first byte. After a crash it may be that of an earlier {@link #trim}. */
  long start();

  /** The offset after the last byte. After a crash the last bytes may be torn. */
  long end();

  /** An offset below which the log is known to have been durable. */
  long durable();

  /**
   * Reads a range, durable or not.
   *
   * @throws UncheckedIOException if the disk fails
   */
  byte[] read(long from, long to);

  /** Discards the bytes from this offset on, and makes the others durable. Blocks. */
  void cut(long end);

  /** Discards the bytes below this offset. */
  void trim(long below);

  /** Appends a copy of the first bytes of the array. Returns false if there is no room. */
  boolean append(byte[] bytes, int length);

  /**
   * As {@link #append}, but never waits for the device: a lack of room may instead be reported
   * later, as a failure. A log uses only one of the two methods.
   */
  default boolean appendAhead(byte[] bytes, int length) {
    return append(bytes, length);
  }

  /**
   * Makes all appended bytes durable. Only one sync may run at a time.
   *
   * @param done called on success, never from within a call to this object
   */
  void sync(Runnable done);

  /** Sets the listener that is told, in one line, when the log can no longer be written. */
  void onFailure(Consumer<String> listener);

  SnapshotFiles snapshots();

  /** Makes all appended bytes durable and releases the disk. Pending callbacks are not called. */
  @Override
  void close();
}
