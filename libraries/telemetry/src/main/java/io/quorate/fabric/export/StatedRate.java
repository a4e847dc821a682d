package io.quorate.fabric.export;

import java.util.List;

/** Reads the sampling rate in a record's own fields (RFC 5476, section 6.5.2; RFC 5477). */
final class StatedRate {
  /** The record says nothing about sampling. */
  static final double NONE = 0;

  private static final double ONE_IN_MAX = 0x1p32;

  // Values of selectorAlgorithm.
  private static final int COUNT_BASED = 1;
  private static final int TIME_BASED = 2;
  private static final int PROBABILISTIC = 4;
  private static final int PROPERTY_MATCH = 5;

  /** Each is enough to state a rate. Exporters that do not sample leave them zero. */
  static final List<Element> ELEMENTS =
      List.of(
          Element.SAMPLING_POPULATION,
          Element.PACKET_INTERVAL,
          Element.TIME_INTERVAL,
          Element.SAMPLING_PROBABILITY,
          Element.SAMPLER_RANDOM_INTERVAL,
          Element.SAMPLING_INTERVAL);

  private StatedRate() {}

  /** One in how many packets; {@link #NONE}; or NaN if the record samples at no possible rate. */
  static double of(IpfixRecord record) {
    long algorithm = record.number(Element.SELECTOR_ALGORITHM);
    Element stated = record.choose(ELEMENTS, false);
    if (stated == null || record.number(stated) == 0) {
      // A filter takes all packets of the flows that it selects.
      return algorithm == PROPERTY_MATCH ? 1 : algorithm > 0 ? Double.NaN : NONE;
    }
    double counted = systematic(record, Element.PACKET_INTERVAL, Element.PACKET_SPACE);
    double timed = systematic(record, Element.TIME_INTERVAL, Element.TIME_SPACE);
    double drawn = drawn(record);
    double size = record.has(Element.SAMPLING_SIZE) ? record.number(Element.SAMPLING_SIZE) : 1.0;
    double[] candidates = {
      algorithm == COUNT_BASED ? counted : algorithm == TIME_BASED ? timed : Double.NaN,
      algorithm == PROBABILISTIC ? drawn : Double.NaN,
      record.number(Element.SAMPLING_POPULATION) / Math.max(0, size),
      counted,
      timed,
      drawn,
      (double) record.number(Element.SAMPLER_RANDOM_INTERVAL),
      (double) record.number(Element.SAMPLING_INTERVAL),
      // Without a space, routers mean by the interval what NetFlow does.
      record.has(Element.PACKET_SPACE)
          ? Double.NaN
          : (double) record.number(Element.PACKET_INTERVAL)
    };
    for (double each : candidates) {
      if (isPossible(each)) {
        return each;
      }
    }
    return Double.NaN;
  }

  static boolean isPossible(double oneIn) {
    return oneIn >= 1 && oneIn <= ONE_IN_MAX;
  }

  private static double systematic(IpfixRecord record, Element interval, Element space) {
    double taken = (double) record.number(interval);
    return taken > 0 && record.has(space) ? (taken + record.number(space)) / taken : Double.NaN;
  }

  private static double drawn(IpfixRecord record) {
    Cursor value = record.value(Element.SAMPLING_PROBABILITY);
    if (value == null) {
      return Double.NaN;
    }
    if (value.remaining() == Double.BYTES) {
      return 1 / Double.longBitsToDouble(value.number(Double.BYTES));
    }
    // Four bytes cannot hold 0.001, and would give 1 in 999.99995.
    float probability = Float.intBitsToFloat(value.i32());
    double whole = Math.rint(1.0 / probability);
    return (float) (1 / whole) == probability ? whole : 1.0 / probability;
  }
}
