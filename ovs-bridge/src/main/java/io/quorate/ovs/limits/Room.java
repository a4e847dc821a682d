package io.quorate.ovs.limits;

/**
 * The part of a file system that a fabric can use.
 *
 * @param totalBytes its size
 * @param freeBytes what is free at the fabric's start
 * @param unbackedBytes what the file system reports as free besides, without memory to hold it
 */
public record Room(long totalBytes, long freeBytes, long unbackedBytes) {

  private static final long RESERVE_BYTES_MAX = 256L << 20;
  private static final int RESERVED_PART = 10;

  /** A file system may have no size, as ramfs has, and then reports 0 for both numbers. */
  public static Room of(long totalBytes, long freeBytes) {
    return new Room(totalBytes, freeBytes, 0);
  }

  /** For a file system in memory, whose size may exceed the memory that there is for it. */
  public Room within(long memoryBytes) {
    return hasSize()
        ? new Room(
            Math.min(totalBytes, memoryBytes),
            Math.min(freeBytes, memoryBytes),
            Math.max(0, freeBytes - memoryBytes))
        : this;
  }

  boolean hasSize() {
    return totalBytes > 0 || unbackedBytes > 0;
  }

  /** Recordings stop when the file system reports less than this as free. */
  long stopBelowBytes() {
    return unbackedBytes + reserveBytes();
  }

  /** Recordings are deleted below this, which is more than the reserve of a packet log on disk. */
  long deleteBelowBytes() {
    return unbackedBytes + reserveBytes() / 4 * 3;
  }

  private long reserveBytes() {
    return Math.min(RESERVE_BYTES_MAX, totalBytes / RESERVED_PART);
  }
}
