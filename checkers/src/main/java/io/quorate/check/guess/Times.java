package io.quorate.check.guess;

import io.quorate.check.history.Event;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/**
 * Converts the timestamps of one history to nanoseconds, all with the same unit. Integers count
 * nanoseconds. Once a timestamp is not an integer, the unit is the largest of seconds,
 * milliseconds, microseconds and nanoseconds with which every timestamp fits into a long.
 */
final class Times {
  private static final long NS_PER_S = 1_000_000_000;
  private static final long NEXT_UNIT = 1_000;

  private final Consumer<LongUnaryOperator> correctEarlier;
  private boolean fractional;
  private double largest;
  private long nsPerUnit = 1;

  /** When the unit changes, {@code correctEarlier} gets a correction for the earlier results. */
  Times(Consumer<LongUnaryOperator> correctEarlier) {
    this.correctEarlier = correctEarlier;
  }

  long toNs(long time) {
    if (time == Event.NO_TIME) {
      return time;
    }
    fitUnit((double) time);
    return fractional ? scaled((double) time) : time;
  }

  long toNs(Number time) {
    if (time instanceof Long whole) {
      return toNs(whole.longValue());
    }
    fractional = true;
    fitUnit(time.doubleValue());
    return scaled(time.doubleValue());
  }

  private long scaled(double time) {
    return (long) (time * (double) nsPerUnit);
  }

  private void fitUnit(double time) {
    if (Double.isFinite(time) && Math.abs(time) > largest) {
      largest = Math.abs(time);
    }
    long unit = fractional ? NS_PER_S : 1;
    while (unit > 1 && largest * (double) unit >= (double) Long.MAX_VALUE) {
      unit /= NEXT_UNIT;
    }
    if (unit != nsPerUnit) {
      double before = (double) nsPerUnit;
      nsPerUnit = unit;
      correctEarlier.accept(ns -> ns == Event.NO_TIME ? ns : scaled((double) ns / before));
    }
  }
}
