package io.quorate.base.program;

/**
 * Storage for a journal: a byte log that is appended at the end and trimmed at the start. Offsets
 * count from the first byte ever appended.
 */
public interface LogDisk {

  /** The salt of the record checksums; 0 if clients are trusted. */
  default long salt() {
    return 0;
  }

  /** Offset of the first retained byte. */
  long start();

  /** Reads all retained bytes, durable or not. Called at startup. */
  byte[] read();

  /**
   * The offset up to which the log is known to have been durable, recorded outside the log. A
   * shorter log has lost data that other members may rely on.
   */
  long durable();

  /** Discards the bytes from this offset on. */
  void cut(long end);

  /** Discards the bytes below this offset. */
  void trim(long below);

  /**
   * Adds to the end. It is durable only after a later {@link #sync}.
   *
   * @return false if there is no room; then nothing was added
   */
  boolean append(byte[] bytes);

  /**
   * Makes all appended bytes durable. Only one sync may run at a time.
   *
   * @param done called on completion, never from within a call to this object
   */
  void sync(Runnable done);

  /** True if there is room for this many bytes. */
  boolean hasRoom(long bytes);
}
