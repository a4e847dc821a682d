package io.quorate.ovs.switchprocess;

import java.io.File;
import java.nio.file.Path;

/**
 * Stops the packet log before its disk is quite full. The servers' folders share that disk. A
 * server whose write fails would give a reply that no replay repeats.
 */
final class DiskRoom {
  /** The reserve is this size, or the given part of a smaller disk. */
  private static final long RESERVE_BYTES_MAX = 128 << 20;

  private static final int RESERVED_PART = 16;

  /** Enough to create or rename a file. */
  private static final long NAME_BYTES = 1 << 18;

  private static final long LOOK_NS = 10_000_000;

  private final File directory;
  private final boolean keepsReserve;
  private long reserveBytes;
  private long freeBytes;
  private long lookedNs = System.nanoTime() - LOOK_NS;

  DiskRoom(Path directory, boolean keepsReserve) {
    this.directory = directory.toFile();
    this.keepsReserve = keepsReserve;
  }

  /**
   * False if these bytes must wait. An empty write makes a file, or precedes a rename, and may use
   * the reserve.
   */
  boolean take(int bytes) {
    if (!keepsReserve) {
      return true;
    }
    long nowNs = System.nanoTime();
    if (bytes == 0 || nowNs - lookedNs >= LOOK_NS) {
      lookedNs = nowNs;
      freeBytes = directory.getUsableSpace();
      // A disk may be resized while it is in use.
      reserveBytes = Math.min(RESERVE_BYTES_MAX, directory.getTotalSpace() / RESERVED_PART);
    }
    boolean fits = freeBytes - bytes >= (bytes == 0 ? NAME_BYTES : reserveBytes);
    freeBytes -= fits ? bytes : 0;
    return fits;
  }
}
