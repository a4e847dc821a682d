package io.quorate.sim.swarm;

import io.quorate.base.random.SeededRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Small draws from raw 64-bit numbers, which come in streams with names: what is drawn from one
 * stream shifts no other. A stream is SplitMix64 (Steele, Lea and Flood, "Fast splittable
 * pseudorandom number generators", OOPSLA 2014), written out here, for a drawn schedule must be the
 * same on every JDK.
 */
final class FaultRandom {

  private static final long GOLDEN_GAMMA = 0x9e3779b97f4a7c15L;

  private final long seed;
  private long state;

  /**
   * Starts on the unnamed stream.
   *
   * @param random called once, for a raw number
   */
  FaultRandom(RandomGenerator random) {
    this.seed = random.nextLong();
    this.state = seed;
  }

  /** Switches to the start of a named stream. */
  void turnTo(String stream) {
    // How a string is hashed is specified.
    state = seed ^ SeededRandom.mix(GOLDEN_GAMMA * stream.hashCode());
  }

  private long next() {
    state += GOLDEN_GAMMA;
    return SeededRandom.mix(state);
  }

  /**
   * A number in [0, bound): the high half of the 128-bit product of a raw number and the bound. The
   * bias is below bound / 2^64, far too small to see here.
   */
  long below(long bound) {
    if (bound < 1) {
      throw new IllegalArgumentException("nothing below " + bound);
    }
    return Math.unsignedMultiplyHigh(next(), bound);
  }

  int below(int bound) {
    return (int) below((long) bound);
  }

  /** True once in so many draws. */
  boolean oneIn(int many) {
    return below(many) == 0;
  }

  /** 0.1% to 90%, each scale as likely as the next; one digit, so that it reads well. */
  double probability() {
    int scale = pick(List.of(1, 10, 100));
    return (1 + below(9)) * scale / 1000.0;
  }

  <T> T pick(List<T> items) {
    return items.get(below(items.size()));
  }

  /** A shuffled copy (Fisher-Yates). */
  <T> List<T> shuffled(List<T> items) {
    List<T> order = new ArrayList<>(items);
    for (int i = order.size() - 1; i > 0; i--) {
      Collections.swap(order, i, below(i + 1));
    }
    return order;
  }
}
