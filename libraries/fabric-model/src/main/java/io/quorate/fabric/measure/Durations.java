package io.quorate.fabric.measure;

import java.util.Arrays;
import java.util.stream.LongStream;

/** Durations with their exact percentiles. */
final class Durations {

  private final long[] ascendingNs;

  Durations(LongStream.Builder ns) {
    this.ascendingNs = ns.build().toArray();
    Arrays.sort(ascendingNs);
  }

  int count() {
    return ascendingNs.length;
  }

  /** The least duration that this share of all does not exceed; 0 if there are none. */
  long percentileNs(double percent) {
    // In millionths, since 99.9 has no exact binary form.
    long rank = Math.ceilDiv(count() * Math.round(percent * 10_000), 1_000_000);
    return count() == 0 ? 0 : ascendingNs[Math.clamp(rank - 1, 0, count() - 1)];
  }

  long meanNs() {
    return Math.round(Arrays.stream(ascendingNs).asDoubleStream().average().orElse(0));
  }
}
