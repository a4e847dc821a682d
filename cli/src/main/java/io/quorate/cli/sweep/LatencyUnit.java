package io.quorate.cli.sweep;

import io.quorate.cli.plot.Axis;
import io.quorate.cli.plot.Range;
import io.quorate.cli.plot.Scale;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The unit of the latencies in one plot. */
record LatencyUnit(String symbol, double perMs) {

  /** Microseconds if all these milliseconds are below 1. */
  static LatencyUnit of(Stream<Range> latenciesMs) {
    return latenciesMs.mapToDouble(Range::high).max().orElse(1) < 1
        ? new LatencyUnit("µs", 1_000)
        : new LatencyUnit("ms", 1);
  }

  Range of(Range ms) {
    return new Range(ms.value() * perMs, ms.low() * perMs, ms.high() * perMs);
  }

  /** {@code figure} is like "Median", or empty. */
  Axis axis(String figure, boolean isLogarithmic) {
    String title = "%s latency (%s)".formatted(figure.toLowerCase(Locale.ROOT), symbol).strip();
    return new Axis(title, isLogarithmic ? Scale.LOG : Scale.LINEAR, List.of());
  }
}
