package io.quorate.fabric.client;

import io.quorate.fabric.app.Workload;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of a host's timed-out requests are sent again. If hundreds of processes all
 * retried, a service that had stalled once would never work off their copies.
 *
 * <p>A request counts as lost once a later one has been answered. While older ones are being
 * answered, it is in a queue. If nothing is answered, the host probes with one retry at a time.
 */
final class RetryBudget {

  private static final long NEVER = Long.MIN_VALUE;

  /** The retries of so few processes burden no service. */
  private static final int FEW_PROCESSES = 8;

  /** Waiting clients notice the end of a fail-over within this part of a timeout. */
  private static final int PROBES_IN_A_TIMEOUT = 8;

  private final long timeoutNs;
  private final long probeNs;

  private long sendings;

  /** The answer to a retried request could belong to any of its sendings, so its first counts. */
  private long newestAnswered = NEVER;

  /** Of a request that was not retried. */
  private long lastAnswerNs = NEVER;

  private long lastProbeNs = NEVER;

  private RetryBudget(long timeoutNs, long probeNs) {
    this.timeoutNs = timeoutNs;
    this.probeNs = probeNs;
  }

  /** The budget of one host; null if its processes retry as they like. */
  static @Nullable RetryBudget of(Workload workload) {
    long timeoutNs = workload.timeoutNs();
    if (workload.isOpenLoop()) {
      return new RetryBudget(timeoutNs, timeoutNs);
    }
    return workload.processesPerClient() > FEW_PROCESSES
        ? new RetryBudget(timeoutNs, timeoutNs / PROBES_IN_A_TIMEOUT)
        : null;
  }

  /** Numbers the host's sendings in their order. */
  long nextSending() {
    return sendings++;
  }

  void answered(long firstSending, int sends, long nowNs) {
    newestAnswered = Math.max(newestAnswered, firstSending);
    lastAnswerNs = sends == 1 ? nowNs : lastAnswerNs;
  }

  /** True if the request of this sending may be retried, which is then counted. */
  boolean takeRetry(long lastSending, long nowNs) {
    if (newestAnswered > lastSending) {
      return true;
    } else if (lastAnswerNs > nowNs - timeoutNs || lastProbeNs > nowNs - probeNs) {
      return false;
    }
    lastProbeNs = nowNs;
    return true;
  }
}
