package io.quorate.operations.plan;

import java.util.Map;
import java.util.TreeMap;

/** Decides how long a command waits for the servers of a restarted fabric to replay their log. */
public final class ReplayPatience {

  /** The wait ends after so long without progress. */
  public static final long STALL_NS = 60_000_000_000L;

  /** What the members report. */
  public enum Situation {
    /** A leader is missing, or a host is on its way. */
    REPLAYING,
    /** No host is on its way, and enough can answer. */
    ANSWERING,
    /** No host is on its way, but too few can answer. A busy member may not have reported. */
    SHORT,
    /** Only the operator can help. */
    BLOCKED
  }

  private final Map<String, Long> furthest = new TreeMap<>();
  private long patienceNs;
  private long advancedNs;
  private boolean hasAnswered;

  /** {@code startNs} is how long a server may take to start, during which it reads no request. */
  public ReplayPatience(long startNs, long nowNs) {
    this.patienceNs = Math.max(STALL_NS, startNs);
    this.advancedNs = nowNs;
  }

  /** Notes how many packets a host that is on its way has read. */
  public void hasRead(String host, long packets, long nowNs) {
    if (packets > furthest.getOrDefault(host, 0L)) {
      furthest.put(host, packets);
      patienceNs = STALL_NS;
      advancedNs = nowNs;
    }
  }

  /** When a replay last advanced. */
  public long advancedNs() {
    return advancedNs;
  }

  /**
   * Call once for each look at the members. Servers may stall at the first step after their replay,
   * so two looks in a row must find them answering.
   */
  public boolean isOver(Situation situation, long nowNs) {
    boolean isConfirmed = hasAnswered && situation == Situation.ANSWERING;
    hasAnswered = situation == Situation.ANSWERING;
    return isConfirmed || situation == Situation.BLOCKED || nowNs - advancedNs >= patienceNs;
  }
}
