package io.quorate.operations.plan;

import io.quorate.base.unit.SizeUnits;
import io.quorate.hosts.driver.HostSetup;
import java.time.Duration;
import java.time.LocalTime;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How long the packet log may grow until the servers restart from their files, which empties it.
 *
 * @param logBytes the size of {@code --host-log}
 * @param filesBytes the size of a server's files
 * @param hasImages true if images trim the log, so that only their failure calls for a restart
 * @param time the local time that the user has chosen for such restarts; null for any time
 */
public record LogLimit(
    long logBytes, long filesBytes, boolean hasImages, @Nullable LocalTime time) {
  /** Clients wait while the files are copied, so larger files must be copied more seldom. */
  private static final int LOG_PER_FILES = 4;

  /** A disk that is full despite so short a log would soon be full again. */
  private static final long WORTHWHILE_BYTES = 16 << 20;

  /** A restart may begin for this long after the chosen time. */
  static final Duration WINDOW = Duration.ofHours(1);

  /**
   * One member's log.
   *
   * @param base the offset of the last restart that the member knows of
   * @param bytes the size of the part after that offset
   */
  public record Log(long base, long bytes, boolean isDiskFull, boolean savesFail) {}

  /** In ascending order. */
  public enum Need {
    NONE,
    /** Three quarters of the limit are reached. */
    SOON,
    DUE,
    /** Twice the limit is reached. */
    OVERDUE,
    /** Requests wait already. */
    DISK_FULL
  }

  public long bytes() {
    long least = hasImages ? Math.max(logBytes, HostSetup.LOG_BYTES_DEFAULT) : logBytes;
    return Math.max(least, LOG_PER_FILES * filesBytes);
  }

  /** Ignores a member that has missed the last restart, since another would not help it. */
  public Need need(List<Log> logs) {
    long base = logs.stream().mapToLong(Log::base).max().orElse(0);
    return logs.stream()
        .filter(each -> each.base() == base)
        .map(this::need)
        .max(Need::compareTo)
        .orElse(Need.NONE);
  }

  private Need need(Log log) {
    if (log.isDiskFull() && log.bytes() >= WORTHWHILE_BYTES) {
      return Need.DISK_FULL;
    } else if (hasImages && !log.savesFail()) {
      return Need.NONE;
    } else if (log.bytes() >= bytes()) {
      return log.bytes() >= 2 * bytes() ? Need.OVERDUE : Need.DUE;
    }
    return log.bytes() >= bytes() / 4 * 3 ? Need.SOON : Need.NONE;
  }

  boolean allows(LocalTime now) {
    return time == null
        || Math.floorMod(now.toSecondOfDay() - time.toSecondOfDay(), Duration.ofDays(1).toSeconds())
            < WINDOW.toSeconds();
  }

  /**
   * A restart applies changed files, and servers with different versions might agree on no reply.
   * So it waits for the end of a rolling upgrade, and at last settles for a majority.
   *
   * @param checksums of the changed files, from each machine that answers
   */
  public static boolean areAlike(List<Long> checksums, int machines, Need need) {
    return (Set.copyOf(checksums).size() == 1 || need.compareTo(Need.OVERDUE) >= 0)
        && checksums.stream()
            .anyMatch(each -> 2 * Collections.frequency(checksums, each) > machines);
  }

  /** Completes the sentence "The servers restart". */
  public String describe() {
    return (time == null ? "when the log reaches " : "at " + time + ", once the log has reached ")
        + SizeUnits.format(bytes());
  }
}
