package io.quorate.sim;

import io.quorate.base.random.SeededRandom;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The switches' times of day, in nanoseconds since 1970. Each is off by up to {@code skewNs}, and
 * is set once in the run, forth or back.
 */
public record WallClocks(Simulator simulator, long skewNs) {

  /** The true time when a run begins: 2030-01-01. */
  public static final long START_NS = 1_893_456_000_000_000_000L;

  private static final List<Long> SKEWS_NS = List.of(0L, 1_000_000L, 30_000_000L, 300_000_000L);
  private static final long SET_WITHIN_NS = 1_000_000_000;

  public static WallClocks skewed(Simulator simulator, SeededRandom random) {
    return new WallClocks(simulator, SKEWS_NS.get(random.nextInt(SKEWS_NS.size())));
  }

  /** The clock of one switch. */
  LongSupplier draw(SeededRandom random) {
    long setNs = random.nextLong(SET_WITHIN_NS);
    long beforeNs = random.nextLong(2 * skewNs + 1);
    long afterNs = random.nextLong(2 * skewNs + 1);
    return () -> earliestNs() + (simulator.nowNs() < setNs ? beforeNs : afterNs);
  }

  /** No clock shows less now. */
  public long earliestNs() {
    return START_NS + simulator.nowNs() - skewNs;
  }

  /** No clock has ever shown more. */
  public long latestNs() {
    return START_NS + simulator.nowNs() + skewNs;
  }
}
