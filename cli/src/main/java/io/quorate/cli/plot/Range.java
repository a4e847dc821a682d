package io.quorate.cli.plot;

import java.util.Optional;
import java.util.stream.DoubleStream;

/** A median, with the least and the greatest value. The median is NaN if there is no value. */
public record Range(double value, double low, double high) {

  /** A value without spread. */
  public static Range of(double value) {
    return new Range(value, value, value);
  }

  /** Empty if there are no values. */
  public static Optional<Range> of(DoubleStream values) {
    double[] sorted = values.sorted().toArray();
    int last = sorted.length - 1;
    return last < 0
        ? Optional.empty()
        : Optional.of(
            new Range((sorted[last / 2] + sorted[(last + 1) / 2]) / 2, sorted[0], sorted[last]));
  }

  /** The ends of its bar; without a spread, both are the value. */
  double lower() {
    return hasSpread() ? low : value;
  }

  double upper() {
    return hasSpread() ? high : value;
  }

  boolean hasSpread() {
    return low < high;
  }
}
