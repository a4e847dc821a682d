package io.quorate.fabric.measure;

import java.util.Arrays;

/** The number of requests that have begun and not ended, at even steps through a window. */
final class Backlog {

  private static final int STEPS = 200;

  /** A smaller growth, as a share of the requests in the window, is no trend. */
  private static final double GROWTH_LEAST = 0.005;

  /** A steady backlog of n varies by the root of n; this many times that is no chance. */
  private static final int DEVIATIONS = 3;

  private static final int REQUESTS_LEAST = 10;

  private final Window window;

  /** By step, the change since the step before. The last place is for all later changes. */
  private final long[] changes = new long[STEPS + 2];

  private long requests;

  Backlog(Window window) {
    this.window = window;
  }

  void add(long beginNs, long endNs) {
    changes[step(beginNs)]++;
    changes[step(endNs)]--;
    requests += window.hasRequest(beginNs) ? 1 : 0;
  }

  private int step(long timeNs) {
    double steps = ((double) timeNs - window.fromNs()) * STEPS / Math.max(1, window.ns());
    return (int) Math.clamp(Math.ceil(steps), 0, STEPS + 1);
  }

  /**
   * True if the backlog stays clearly higher through the last quarter than it was in the first. An
   * outage that the service has made up for is no growth.
   */
  boolean grows() {
    long[] levels = Arrays.copyOf(changes, STEPS + 1);
    for (int step = 1; step <= STEPS; step++) {
      levels[step] += levels[step - 1];
    }
    double early = Arrays.stream(levels, 0, STEPS / 4).average().orElseThrow();
    long late = Arrays.stream(levels, 3 * STEPS / 4, STEPS + 1).min().orElseThrow();
    return late - early > GROWTH_LEAST * requests + DEVIATIONS * Math.sqrt(early) + REQUESTS_LEAST;
  }
}
