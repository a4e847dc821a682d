package io.quorate.store.http;

import java.time.Duration;

/** Admits requests at a steady rate, after a burst. Times are of one clock. Thread-safe. */
public final class RateLimit {

  /** So long the requests may be ahead of the rate. */
  public static final Duration BURST = Duration.ofSeconds(5);

  private final long nsPerRequest;

  /** When the requests so far would be over, had they come at exactly the rate. */
  private long pacedNs;

  public RateLimit(int requestsPerSecond, long nowNs) {
    this.nsPerRequest = Duration.ofSeconds(1).toNanos() / requestsPerSecond;
    this.pacedNs = nowNs;
  }

  /** Counts a request, unless it must be refused. */
  public synchronized boolean admits(long nowNs) {
    long aheadNs = Math.max(0, pacedNs - nowNs) + nsPerRequest;
    if (aheadNs > BURST.toNanos()) {
      return false;
    }
    pacedNs = nowNs + aheadNs;
    return true;
  }

  /** True if a new one would admit no more than this. */
  public synchronized boolean isIdle(long nowNs) {
    return pacedNs - nowNs < 0;
  }
}
