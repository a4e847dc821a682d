package io.quorate.check.verdict;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Time and memory limits for a check. Exceeding them gives {@link Verdict.Unknown}.
 *
 * @param memoryBytes the limit for the engine's tables, excluding the history
 * @param clockNs a monotonic clock, polled regularly, possibly from several threads
 * @param cancelled polled like the clock; the engine stops once it returns true
 */
public record Budget(
    long timeNs, long memoryBytes, LongSupplier clockNs, BooleanSupplier cancelled) {

  public Budget {
    if (timeNs < 0 || memoryBytes < 0) {
      throw new IllegalArgumentException("a budget must not be negative");
    }
  }

  /** A wall-clock time limit, with half of the maximum heap. */
  public static Budget of(Duration time) {
    return new Budget(time.toNanos(), defaultMemoryBytes(), System::nanoTime, () -> false);
  }

  /** No time limit, and half of the maximum heap. */
  public static Budget unlimitedTime() {
    return new Budget(Long.MAX_VALUE, defaultMemoryBytes(), System::nanoTime, () -> false);
  }

  /** Returns the budget that remains of a check started at {@code beganNs}. */
  public Budget since(long beganNs) {
    long leftNs = Math.max(0, timeNs - (clockNs.getAsLong() - beganNs));
    return new Budget(leftNs, memoryBytes, clockNs, cancelled);
  }

  public Budget withMemoryBytes(long bytes) {
    return new Budget(timeNs, bytes, clockNs, cancelled);
  }

  public Budget withClock(LongSupplier clock) {
    return new Budget(timeNs, memoryBytes, clock, cancelled);
  }

  /** The same with a way to cancel, such as {@code flag::get} or {@code thread::isInterrupted}. */
  public Budget withCancellation(BooleanSupplier stop) {
    return new Budget(timeNs, memoryBytes, clockNs, stop);
  }

  private static long defaultMemoryBytes() {
    return Runtime.getRuntime().maxMemory() / 2;
  }
}
