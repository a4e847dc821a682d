package io.quorate.ovs.limits;

import io.quorate.base.file.BadFile;
import io.quorate.base.unit.SizeUnits;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.node.log.LogOptions;

/**
 * The sizes of a fabric's logs on one machine. Recordings have no share: they take what the logs do
 * not need yet, and give that room back.
 *
 * @param defaultLogBytes the size of a packet log without {@code --host-log}
 * @param paxosLogBytes what a member's Paxos log may take
 * @param stopBelowBytes recordings stop when their file system has less free room than this
 * @param deleteBelowBytes and they are deleted when it has less than this
 */
public record FileLimits(
    long defaultLogBytes, long paxosLogBytes, long stopBelowBytes, long deleteBelowBytes) {

  private static final long MIB = 1L << 20;
  private static final long PAXOS_BYTES_MAX = LogOptions.DEFAULT.capacityBytes();

  /** For a file system whose size is not known. */
  public static final FileLimits NONE =
      new FileLimits(HostSetup.LOG_BYTES_DEFAULT, PAXOS_BYTES_MAX, 0, 0);

  /**
   * A Paxos log holds three checkpoints and the next one, each with three times the kept values.
   */
  private static final int KEPT_PART = 16;

  private static final long KEPT_BYTES_MAX = 4 * MIB;
  private static final long PAXOS_BYTES_MIN = KEPT_PART * MIB;

  /** From this size on, a log's files and its rules for retries are the same as by default. */
  private static final long DISK_LOG_BYTES_MIN = 32 * MIB;

  /**
   * The limits of a fabric in memory, whose logs may take seven eighths of the free room.
   *
   * @param wantedLogBytes {@code --host-log}; only the default is reduced
   * @param heapBytes the heap's limit for one member
   * @param place where the room is, for the refusal
   * @throws BadFile if the logs do not fit
   */
  public static FileLimits inMemory(
      Logs logs, Room room, long wantedLogBytes, long heapBytes, String place) {
    if (!room.hasSize()) {
      return NONE;
    }
    long usableBytes = room.freeBytes() / 8 * 7;
    long paxosBytes = Math.min(usableBytes / 3, logs.paxosLogs() * paxosBytesFor(heapBytes));
    long defaultBytes =
        logBytesIn(
            logs,
            usableBytes - Math.max(paxosBytes, logs.paxosLogs() * PAXOS_BYTES_MIN),
            HostSetup.LOG_BYTES_MIN);
    boolean isDefault = wantedLogBytes == HostSetup.LOG_BYTES_DEFAULT;
    long packetBytes = logs.packetBytes(isDefault ? defaultBytes : wantedLogBytes);
    long neededBytes = packetBytes + logs.paxosLogs() * PAXOS_BYTES_MIN;
    if (neededBytes > usableBytes) {
      throw BadFile.whole(
          place,
          "has room for %s, but the fabric's logs need %s"
              .formatted(SizeUnits.format(room.freeBytes()), SizeUnits.format(neededBytes / 7 * 8)),
          (isDefault ? "free some space or memory" : "give a smaller --host-log")
              + ", or set QUORATE_RUN to a folder on a larger disk");
    }
    long paxosShare = (usableBytes - packetBytes) / Math.max(1, logs.paxosLogs());
    return of(
        defaultBytes,
        Math.max(PAXOS_BYTES_MIN, Math.min(paxosShare, paxosBytesFor(heapBytes))),
        room);
  }

  /**
   * The limits of a fabric on disk. They follow from the disk's size, because its free room depends
   * on what the fabric has stored. Nothing is refused, so that a full disk can be repaired.
   */
  public static FileLimits onDisk(Logs logs, Room room, long heapBytes) {
    if (!room.hasSize()) {
      return NONE;
    }
    long paxosShare = room.totalBytes() / 4 / Math.max(1, logs.paxosLogs());
    return of(
        logBytesIn(logs, room.totalBytes() / 4 * 3, DISK_LOG_BYTES_MIN),
        Math.min(Math.max(paxosShare, KEPT_PART * KEPT_BYTES_MAX), paxosBytesFor(heapBytes)),
        room);
  }

  private static FileLimits of(long defaultLogBytes, long paxosLogBytes, Room room) {
    return new FileLimits(
        defaultLogBytes, paxosLogBytes, room.stopBelowBytes(), room.deleteBelowBytes());
  }

  private static long logBytesIn(Logs logs, long roomBytes, long bytesMin) {
    return Math.clamp(
        logs.logBytesIn(roomBytes) / MIB * MIB, bytesMin, HostSetup.LOG_BYTES_DEFAULT);
  }

  /** A checkpoint is a third of the log, and may take a quarter of the heap. */
  private static long paxosBytesFor(long heapBytes) {
    return Math.min(PAXOS_BYTES_MAX, heapBytes / 4 * 3);
  }

  /** The size of a packet log, given {@code --host-log} or its default. */
  public long logBytes(long wantedBytes) {
    return wantedBytes == HostSetup.LOG_BYTES_DEFAULT ? defaultLogBytes : wantedBytes;
  }

  /**
   * True if a Paxos log of this size could outgrow its room. Its next checkpoint may be as large as
   * the log is now, and is followed by twice as many records.
   */
  public boolean mustShorten(long paxosBytes) {
    return paxosLogBytes < PAXOS_BYTES_MAX && paxosBytes > paxosLogBytes / 3;
  }

  /** The delivered values that a member keeps instead of a whole window, once it must. */
  public long keptValueBytes() {
    return Math.min(KEPT_BYTES_MAX, paxosLogBytes / KEPT_PART);
  }

  /** The options for a new Paxos log, whose files must be small compared with its room. */
  public LogOptions newLog(LogOptions wanted) {
    long segmentBytes = Math.max(MIB, paxosLogBytes / KEPT_PART / MIB * MIB);
    return new LogOptions(
        (int) Math.min(wanted.segmentBytes(), segmentBytes), wanted.capacityBytes());
  }
}
