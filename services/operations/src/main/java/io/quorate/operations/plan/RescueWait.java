package io.quorate.operations.plan;

import java.util.Map;
import java.util.TreeMap;

/**
 * Decides when to give up the replays, and to restart from files by a {@link Rescue}. A replay also
 * brings back what a server had only in memory, so this waits while any replay advances.
 */
public final class RescueWait {

  /** What the members report. The first of these that applies counts. */
  public enum Situation {
    /** The servers did not start from their files. */
    FAILED_START,
    /** The group has no leader, or a disk is full. */
    BLOCKED,
    /** A host is in step, or a restart is under way. */
    SERVING,
    /** A server waits before a request that ends it. */
    HALTED,
    /** The servers fail at a request, and none waits before it yet. */
    HALTING,
    /** No host can come back by itself. */
    HOPELESS,
    REPLAYING
  }

  private final long patienceNs;
  private final long startNs;
  private final Map<String, Long> furthest = new TreeMap<>();
  private long advancedNs;

  /** {@code startNs} is how long a server may take to start, during which it reads no request. */
  public RescueWait(long patienceNs, long startNs, long nowNs) {
    this.patienceNs = patienceNs;
    this.startNs = startNs;
    this.advancedNs = nowNs;
  }

  /** A replay that begins again advances only beyond the furthest point that it has had. */
  public void hasRead(String host, long requests, long nowNs) {
    if (requests > furthest.getOrDefault(host, 0L)) {
      furthest.put(host, requests);
      advancedNs = nowNs;
    }
  }

  public boolean isOver(Situation situation, long nowNs) {
    return switch (situation) {
      case FAILED_START, SERVING, HALTED, HOPELESS -> true;
      case BLOCKED, HALTING -> nowNs - advancedNs > patienceNs;
      case REPLAYING -> nowNs - advancedNs > Math.max(patienceNs, startNs);
    };
  }
}
