package io.quorate.store.clients;

import java.time.Duration;

/** Waits for what other processes do. */
final class Eventually {
  static final Duration PATIENCE = Duration.ofMinutes(3);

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
        if (System.nanoTime() - beganNs > PATIENCE.toNanos()) {
          throw e;
        }
      }
      Thread.sleep(pauseMs);
    }
  }
}
