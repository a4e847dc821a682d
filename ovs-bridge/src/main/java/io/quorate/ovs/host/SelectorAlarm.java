package io.quorate.ovs.host;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Waits on a selector for less than its shortest timeout, a millisecond. Spinning instead would
 * take a processor from the fabric that the clients measure.
 */
final class SelectorAlarm implements AutoCloseable {

  private static final long MS = 1_000_000;

  /** Two threads need about this long to wake, so the last part of a wait is polled. */
  private static final long WAKING_NS = 100_000;

  private final Selector selector;
  private final Thread thread;
  private volatile long dueNs;
  private volatile boolean isSet;

  SelectorAlarm(Selector selector) {
    this.selector = selector;
    this.thread = Thread.ofPlatform().name("alarm").daemon().unstarted(this::ring);
    thread.start();
  }

  /** Handles the keys that are ready, or become so within the timeout. May return early. */
  void select(Consumer<SelectionKey> action, long timeoutNs) throws IOException {
    long sleepNs = timeoutNs - WAKING_NS;
    if (sleepNs <= 0) {
      selector.selectNow(action);
    } else if (sleepNs >= MS) {
      selector.select(action, sleepNs / MS);
    } else if (selector.selectNow(action) == 0) {
      dueNs = System.nanoTime() + sleepNs;
      isSet = true;
      LockSupport.unpark(thread);
      selector.select(action, 1);
      isSet = false;
    }
  }

  private void ring() {
    while (!Thread.currentThread().isInterrupted()) {
      long leftNs = dueNs - System.nanoTime();
      if (isSet && leftNs > 0) {
        LockSupport.parkNanos(leftNs);
        continue;
      }
      if (isSet) {
        selector.wakeup();
      }
      LockSupport.park();
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
