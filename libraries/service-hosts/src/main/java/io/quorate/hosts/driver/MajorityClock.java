package io.quorate.hosts.driver;

import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What one switch knows of the members' clocks. The log's time never runs backwards, so a switch
 * may move it only to a time that a majority's clocks have reached.
 *
 * <p>A reading is kept as its distance from the switch's monotonic time. So the readings stay valid
 * when this machine's own clock is set, and when their members fall silent. Not thread-safe.
 */
public final class MajorityClock {

  /** The time for a request while no better one is known. It is too early to move the log. */
  public static final long UNKNOWN_NS = 1L << 40;

  /** A clock is believed if it is so close to the majority's. Readings arrive a little late. */
  private static final long TOLERANCE_NS = 1_000_000_000;

  /**
   * The clocks of a majority show at least {@code earliestNs}, and those of a majority at most
   * {@code latestNs}. The two differ only while some member has not been heard.
   */
  public record Bounds(long earliestNs, long latestNs) {}

  private final int majority;

  /** By node, the member's time of day less the monotonic time. */
  private final SortedMap<Integer, Long> offsetsNs = new TreeMap<>();

  private boolean isKnown;
  private long earliestOffsetNs;
  private long latestOffsetNs;

  /** The log's time less the monotonic time, or null. */
  private @Nullable Long logOffsetNs;

  public MajorityClock(int majority) {
    this.majority = majority;
  }

  /** Takes a reading of a member's clock, which may be the switch's own. */
  public void heard(int node, long timeNs, long nowNs) {
    offsetsNs.put(node, timeNs - nowNs);
    long[] sorted = offsetsNs.values().stream().mapToLong(each -> each).sorted().toArray();
    isKnown = sorted.length >= majority;
    if (isKnown) {
      earliestOffsetNs = sorted[sorted.length - majority];
      latestOffsetNs = Math.max(earliestOffsetNs, sorted[majority - 1]);
    }
  }

  /** Takes the log's new time. It goes on at its pace while too few members have been heard. */
  public void logged(long timeNs, long nowNs) {
    logOffsetNs = timeNs - nowNs;
  }

  /** Null while too few members have been heard. */
  public @Nullable Bounds bounds(long nowNs) {
    return isKnown ? new Bounds(nowNs + earliestOffsetNs, nowNs + latestOffsetNs) : null;
  }

  /** The time for a request or a tick, if this machine's clock shows {@code ownNs}. */
  public long stampNs(long ownNs, long nowNs) {
    if (!isKnown) {
      return logOffsetNs == null ? UNKNOWN_NS : Math.min(ownNs, nowNs + logOffsetNs);
    }
    long earliestNs = nowNs + earliestOffsetNs;
    return Math.abs(ownNs - earliestNs) <= TOLERANCE_NS ? ownNs : earliestNs;
  }
}
