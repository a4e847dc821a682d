package io.quorate.fabric.client;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.app.Workload;

/**
 * The time that a client waits for a reply before it retries. Simulated runs use the workload's
 * timeout. In live runs, early retries would add load to a busy machine, so the timeout adapts to
 * measured round-trip times as in TCP (RFC 6298), with the workload's timeout as its minimum.
 *
 * <p>Backoff has jitter. Without it, clients that lost their requests together would retry together
 * for ever, and a group with few free slots would refuse most of them each time.
 */
final class RetryTimeout {

  private final long minNs;
  private final long maxNs;
  private final SeededRandom jitter;
  private boolean adaptive;
  private long smoothedNs;
  private long variationNs;

  /** The timeout of the pending request, before jitter. */
  private long waitNs;

  RetryTimeout(Workload workload, SeededRandom jitter) {
    this.jitter = jitter;
    this.minNs = workload.timeoutNs();
    this.maxNs = workload.timeoutMaxNs();
    this.waitNs = minNs;
  }

  /** Makes the timeout adaptive. */
  void measure() {
    adaptive = true;
  }

  /** Returns the timeout for a new request. */
  long first(boolean mayRepeat) {
    if (!mayRepeat) {
      return maxNs;
    }
    if (!adaptive) {
      waitNs = minNs;
    }
    return waitNs;
  }

  /** Doubles the timeout, and returns between half and all of it for a retry. */
  long next() {
    waitNs = Math.min(2 * waitNs, maxNs);
    return waitNs - jitter.nextLong(waitNs / 2 + 1);
  }

  /**
   * Updates the round-trip estimate.
   *
   * @param tookNs time from the first transmission to the reply
   * @param sends number of transmissions. A retried request gives an ambiguous sample, so it is
   *     ignored and the next request keeps the backed-off timeout (Karn's algorithm)
   */
  void answered(long tookNs, int sends) {
    if (sends > 1) {
      return;
    }
    if (smoothedNs == 0) {
      smoothedNs = tookNs;
      variationNs = tookNs / 2;
    } else {
      variationNs += (Math.abs(tookNs - smoothedNs) - variationNs) / 4;
      smoothedNs += (tookNs - smoothedNs) / 8;
    }
    waitNs = Math.clamp(smoothedNs + 4 * variationNs, minNs, maxNs);
  }
}
