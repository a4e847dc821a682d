package io.quorate.operations.plan;

/**
 * How much of the disk a file of ballast sets aside, so that a restart can shorten a log that has
 * filled the rest. All sizes are in bytes.
 *
 * @param filesBytes the size of the largest server's folder, which each member and host copies
 * @param members those on this machine
 * @param hosts those on this machine
 * @param logBytes the size of the members' folders
 * @param heldBytes the present size of the ballast
 */
public record RestartRoom(
    long filesBytes,
    int members,
    int hosts,
    long logBytes,
    long heldBytes,
    long freeBytes,
    long diskBytes) {
  private static final long MARGIN_BYTES_MAX = 256 << 20;
  private static final int MARGIN_PART = 8;

  /**
   * While the disk is full, requests wait in the files that a member's Paxos log has already. They
   * must enter the packet log before a restart can.
   */
  private static final long BACKLOG_BYTES = 48 << 20;

  /** Twice the reserve at which the members stop their packet logs. */
  private long marginBytes() {
    return Math.min(MARGIN_BYTES_MAX, diskBytes / MARGIN_PART);
  }

  private long leastBytes() {
    return (members + hosts) * filesBytes + marginBytes();
  }

  /**
   * True if so many further bytes leave room for the next restart and for the logs. Otherwise the
   * files and the log from before the last restart must give way.
   */
  public boolean canSpare(long bytes) {
    return heldBytes + freeBytes - bytes >= leastBytes() + members * BACKLOG_BYTES + marginBytes();
  }

  /**
   * The ballast takes at most half of the room that the logs can have, and nothing if that is too
   * little for the copies. It grows only into room that the logs can spare.
   */
  public long ballastBytes() {
    long leastBytes = leastBytes();
    long mostBytes = (logBytes + heldBytes + freeBytes) / 2;
    long wantedBytes = Math.min(mostBytes, leastBytes + members * BACKLOG_BYTES);
    return leastBytes > mostBytes
        ? 0
        : Math.min(wantedBytes, heldBytes + Math.max(0, freeBytes - marginBytes()));
  }
}
