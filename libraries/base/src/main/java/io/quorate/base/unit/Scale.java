package io.quorate.base.unit;

import java.math.BigDecimal;
import java.util.List;

/** A unit for printing, and its size in base units, which is a power of ten. */
record Scale(String unit, long factor) {

  /** Formats a positive value exactly, in the first unit that does not exceed it. */
  static String format(long value, List<Scale> largestFirst) {
    for (Scale scale : largestFirst) {
      if (value >= scale.factor()) {
        BigDecimal number = BigDecimal.valueOf(value).divide(BigDecimal.valueOf(scale.factor()));
        return number.stripTrailingZeros().toPlainString() + scale.unit();
      }
    }
    throw new IllegalArgumentException(value + " is not positive");
  }
}
