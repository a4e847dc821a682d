package io.quorate.ovs.topology;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Polls for conditions that other processes bring about. */
public final class Wait {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final long INTERVAL_MS_MAX = 20;

  private Wait() {}

  /** Returns whether the condition came true in time. */
  public static boolean atMost(Duration timeout, BooleanSupplier condition) {
    long deadlineNs = System.nanoTime() + timeout.toNanos();
    for (long ms = 1; !condition.getAsBoolean(); ms = Math.min(ms + 1, INTERVAL_MS_MAX)) {
      if (System.nanoTime() > deadlineNs) {
        return false;
      }
      // Not sleep(): teardown must finish on an interrupted thread, too.
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms));
    }
    return true;
  }

  /** The same, but a user is told of a {@link SlowWait}. */
  public static boolean atMost(Duration timeout, String what, BooleanSupplier condition) {
    try (var _ = SlowWait.of(what)) {
      return atMost(timeout, condition);
    }
  }

  /**
   * Waits up to 30 seconds, then throws a {@link TopologyException} with the given message. The
   * message's first clause also explains a {@link SlowWait}.
   */
  public static void until(String failure, BooleanSupplier condition) {
    until(TIMEOUT, failure, condition);
  }

  /** The same with another timeout. */
  public static void until(Duration timeout, String failure, BooleanSupplier condition) {
    try (var _ = SlowWait.because(failure.replaceFirst(";.*", ""))) {
      if (!atMost(timeout, condition)) {
        throw new TopologyException(failure + "; see the logs in the run directory");
      }
    }
  }

  public static void sleep(long ms) {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TopologyException("interrupted", e);
    }
  }
}
