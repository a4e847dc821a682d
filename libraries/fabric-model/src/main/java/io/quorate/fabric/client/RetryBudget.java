package io.quorate.fabric.client;

/**
 * Decides which of a host's timed-out requests an open loop sends again. If thousands of processes
 * all retried, a service that had stalled once would never work off their copies.
 *
 * <p>A request counts as lost once a later one has been answered. While older ones are being
 * answered, it is in a queue. If nothing is answered, the host retries one request in each timeout,
 * and two more for each retry that succeeds.
 */
final class RetryBudget {

  private static final long NEVER = Long.MIN_VALUE;

  private final long timeoutNs;

  // These two ignore retried requests, whose answer could belong to any sending.
  private long lastAnswerNs = NEVER;
  private long newestAnsweredNs = NEVER;

  private long lastProbeNs = NEVER;
  private long earned;

  RetryBudget(long timeoutNs) {
    this.timeoutNs = timeoutNs;
  }

  void answered(long sentNs, int sends, long nowNs) {
    if (sends > 1) {
      earned += 2;
    } else {
      earned = 0;
      lastAnswerNs = nowNs;
      newestAnsweredNs = Math.max(newestAnsweredNs, sentNs);
    }
  }

  /** True if a request that was last sent at this time may be retried, which is then counted. */
  boolean takeRetry(long sentNs, long nowNs) {
    if (newestAnsweredNs > sentNs) {
      return true;
    } else if (lastAnswerNs > nowNs - timeoutNs) {
      return false;
    } else if (earned > 0) {
      earned--;
      return true;
    } else if (lastProbeNs > nowNs - timeoutNs) {
      return false;
    }
    lastProbeNs = nowNs;
    return true;
  }
}
