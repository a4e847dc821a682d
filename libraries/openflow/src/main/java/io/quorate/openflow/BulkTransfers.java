package io.quorate.openflow;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Lets a few switches at a time send or take large tables. All connections share one thread. If a
 * hundred switches dumped their flows at once, it would answer their probes so late that they
 * disconnect, and they would all begin again.
 */
final class BulkTransfers {

  /** Closing it lets the next transfer begin. */
  interface Turn extends AutoCloseable {
    @Override
    void close();
  }

  private final Semaphore turns;
  private final Duration turnMax;

  /**
   * @param turnMax a longer transfer goes on, but no longer counts: its switch may hang
   */
  BulkTransfers(int atOnce, Duration turnMax) {
    this.turns = new Semaphore(atOnce, true);
    this.turnMax = turnMax;
  }

  /** Callers get their turns in order. */
  Turn await() {
    turns.acquireUninterruptibly();
    CompletableFuture<Boolean> over = new CompletableFuture<>();
    var _ =
        over.completeOnTimeout(true, turnMax.toNanos(), TimeUnit.NANOSECONDS)
            .thenRun(turns::release);
    return () -> over.complete(true);
  }
}
