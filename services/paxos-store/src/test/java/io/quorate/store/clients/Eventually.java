package io.quorate.store.clients;

import io.quorate.fixture.Patience;

/** Waits for what other processes do. */
final class Eventually {
  /** Assertions about something that may not hold yet. */
  interface Check {
    void run() throws Exception;
  }

  private Eventually() {}

  /** Repeats a check until it passes; after a long time, throws its last failure. */
  static void eventually(Check check) throws Exception {
    long beganNs = System.nanoTime();
    for (long pauseMs = 20; ; pauseMs = Math.min(2 * pauseMs, 500)) {
      try {
        check.run();
        return;
      } catch (AssertionError e) {
        if (System.nanoTime() - beganNs > Patience.LIMIT.toNanos()) {
          throw e;
        }
      }
      Thread.sleep(pauseMs);
    }
  }
}
