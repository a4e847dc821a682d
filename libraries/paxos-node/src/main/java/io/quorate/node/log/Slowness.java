package io.quorate.node.log;

/** Slows operations down by a factor of at least 1. A change also affects threads that wait. */
final class Slowness {

  private long times = 1;

  synchronized void set(long value) {
    times = value;
    notifyAll();
  }

  /** Sleeps out the stretched duration of an operation that began at {@code fromNs}. */
  synchronized void delay(long fromNs) {
    long tookNs = System.nanoTime() - fromNs;
    for (long leftNs = leftNs(fromNs, tookNs); leftNs > 0; leftNs = leftNs(fromNs, tookNs)) {
      try {
        wait(leftNs / 1_000_000, (int) (leftNs % 1_000_000));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  private long leftNs(long fromNs, long tookNs) {
    return times == 1 ? 0 : fromNs + tookNs * times - System.nanoTime();
  }
}
