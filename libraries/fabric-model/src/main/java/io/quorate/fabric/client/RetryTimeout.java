package io.quorate.fabric.client;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.app.Workload;

/**
 * The time that a client waits for a reply before it retries. Early retries would add load to a
 * busy service, so the timeout adapts to measured round-trip times as in TCP (RFC 6298), with the
 * workload's timeout as its minimum.
 *
 * <p>Backoff has jitter. Without it, clients that lost their requests together would retry together
 * for ever, and a group with few free slots would refuse most of them each time.
 */
final class RetryTimeout {

  private final long minNs;
  private final long maxNs;
  private final SeededRandom jitter;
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

  /** Returns the timeout for a new request. */
  long first(boolean mayRepeat) {
    return mayRepeat ? waitNs : maxNs;
  }

  /** Doubles the timeout, and returns between half and all of it for a retry. */
  long next() {
    waitNs = Math.min(2 * waitNs, maxNs);
    return waitNs - jitter.nextLong(waitNs / 2 + 1);
  }

  /**
   * Updates the round-trip estimate. A retried request gives an ambiguous sample, so the next
   * request keeps the backed-off timeout (Karn's algorithm). But if a fast service has answered the
   * retry as fast as ever, the request was lost, and no queue calls for a longer timeout.
   *
   * @param tookNs time from the last transmission to the reply
   * @param sends number of transmissions
   */
  void answered(long tookNs, int sends) {
    if (sends > 1) {
      boolean wasLost = tookNs <= 2 * smoothedNs && 4 * smoothedNs <= minNs;
      waitNs = wasLost ? minNs : waitNs;
      return;
    }
    if (smoothedNs == 0) {
      smoothedNs = tookNs;
      variationNs = tookNs / 2;
    } else {
      variationNs += (Math.abs(tookNs - smoothedNs) - variationNs) / 4;
      smoothedNs += (tookNs - smoothedNs) / 8;
    }
    // Without a least margin, steady round trips would leave no room for one that is a bit longer.
    waitNs = Math.clamp(smoothedNs + Math.max(4 * variationNs, smoothedNs / 2), minNs, maxNs);
  }

  /** The time after which a retry that was put off is considered again. */
  long putOff() {
    return minNs - jitter.nextLong(minNs / 2 + 1);
  }
}
