package io.quorate.ovs.limits;

import io.quorate.base.file.BadFile;
import io.quorate.base.unit.SizeUnits;

/**
 * Divides a machine's memory between the switches' heaps and the files of a fabric in memory.
 *
 * @param memoryBytes that of the machine, or the limit of the cgroup if it is lower
 * @param members the switches on this machine that are members of a group
 * @param others its other switches
 */
public record MemoryShares(long memoryBytes, int members, int others) {

  /** Open vSwitch, the fabric's other processes, and what Java needs besides the heaps. */
  private static final long FIXED_BYTES = 384L << 20;

  private static final long MEMBER_BYTES_MIN = 96L << 20;
  private static final long OTHER_BYTES_MIN = 8L << 20;

  /** A checkpoint of a full window of packets is some 100 MB, and is in the heap three times. */
  private static final long SWITCH_BYTES_MAX = 1L << 30;

  private static final long UNCOLLECTED_BYTES = 64L << 20;
  private static final int BUSY_SWITCHES = 4;

  /** Throws a {@link BadFile} if the smallest heaps do not fit. */
  public void require(String fabricName) {
    long neededBytes = FIXED_BYTES + leastBytes(members, others);
    if (memoryBytes < neededBytes) {
      throw BadFile.whole(
          fabricName,
          "needs %s of memory, but this machine or its cgroup has only %s"
              .formatted(SizeUnits.format(neededBytes), SizeUnits.format(memoryBytes)),
          "give it more memory, or use fewer switches");
    }
  }

  /** The heap's limit for a process that serves so many members and other switches. */
  public long heapBytes(int ownMembers, int ownOthers) {
    double part = (double) leastBytes(ownMembers, ownOthers) / leastBytes(members, others);
    return Math.min((long) (part * allHeapsBytes()), (ownMembers + ownOthers) * SWITCH_BYTES_MAX);
  }

  /** What the heaps leave for files that are kept in memory. */
  public long filesBytes() {
    return Math.max(0, memoryBytes - FIXED_BYTES - heapBytes(members, others));
  }

  /**
   * So much old garbage may gather in a process before it is worth a full collection. Only the
   * members and the edge of a request make much garbage, however many switches the process has.
   */
  public static long uncollectedBytes(int switches, long heapBytes) {
    return Math.min(Math.min(switches, BUSY_SWITCHES) * UNCOLLECTED_BYTES, heapBytes / 2);
  }

  private long allHeapsBytes() {
    return Math.max(leastBytes(members, others), (memoryBytes - FIXED_BYTES) / 5 * 3);
  }

  /** A process without a member gets a member's heap too, because it may be the clients' edge. */
  private static long leastBytes(int members, int others) {
    return Math.max(MEMBER_BYTES_MIN, members * MEMBER_BYTES_MIN + others * OTHER_BYTES_MIN);
  }
}
