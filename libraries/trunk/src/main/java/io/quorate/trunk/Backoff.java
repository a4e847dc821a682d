package io.quorate.trunk;

import java.util.concurrent.ThreadLocalRandom;

/** Delays that double from 50 ms to 1 s. Each is shortened at random, so that peers drift apart. */
final class Backoff {

  static final long FIRST_MILLIS = 50;
  static final long MAX_MILLIS = 1_000;

  private long ceilingMillis = FIRST_MILLIS;

  long nextMillis() {
    long delay = ThreadLocalRandom.current().nextLong(ceilingMillis / 2, ceilingMillis + 1);
    ceilingMillis = Math.min(2 * ceilingMillis, MAX_MILLIS);
    return delay;
  }

  void reset() {
    ceilingMillis = FIRST_MILLIS;
  }
}
