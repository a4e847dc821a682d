package io.quorate.base.unit;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats durations, and parses them in the notations of {@code tc} (tc(8), UNITS), {@code systemd}
 * (systemd.time(7)) and Go. The unit {@code m} means minutes. The parsers throw {@link
 * BadQuantity}.
 */
public final class TimeUnits {

  private static final long SECOND_NS = 1_000_000_000;
  private static final char MICRO_SIGN = '\u00b5';
  private static final char MU = '\u03bc';

  private static final String EXAMPLE = "write a number and ns, us, ms, s, min or h, like 200us";

  /** One number and unit of a compound duration. */
  private static final Pattern PART = Pattern.compile("([\\d.,_' ]+)([^\\d.,_' ][^\\d]*)");

  private static final List<Scale> SCALES =
      List.of(
          new Scale("s", SECOND_NS),
          new Scale("ms", 1_000_000),
          new Scale("us", 1_000),
          new Scale("ns", 1));

  private TimeUnits() {}

  /** Formats a time without rounding, such as {@code 1.5ms}. */
  public static String format(long ns) {
    return ns == 0 ? "0s" : Scale.format(ns, SCALES);
  }

  /** Nanoseconds, rounded down. */
  public static long ns(String text) {
    return TypedNumber.roundedDown(text, exactNs(text));
  }

  /** Nanoseconds, not rounded. */
  public static BigDecimal exactNs(String text) {
    TypedNumber first = TypedNumber.of(text);
    if (first == null) {
      throw BadQuantity.of(text, "is not a time", EXAMPLE);
    }
    if (first.rest().isEmpty()) {
      if (first.number().signum() == 0) {
        return BigDecimal.ZERO;
      }
      throw BadQuantity.of(text, "has no unit", EXAMPLE);
    }
    return first.rest().chars().anyMatch(c -> c >= '0' && c <= '9')
        ? sum(text)
        : first.number().multiply(BigDecimal.valueOf(factorNs(text, first.rest())));
  }

  /**
   * Parses {@code 1h30m} or {@code 1min 30s}. Units must decrease, and the first must be seconds or
   * larger, because in {@code tc} the text {@code 100ms 10ms} means delay and jitter.
   */
  private static BigDecimal sum(String text) {
    BigDecimal sum = BigDecimal.ZERO;
    long before = Long.MAX_VALUE;
    Matcher parts = PART.matcher(text.strip());
    int end = 0;
    while (parts.lookingAt()) {
      TypedNumber part = TypedNumber.of(parts.group());
      long factor = part == null ? before : factorNs(text, part.rest());
      if (part == null || factor >= before || (end == 0 && factor < SECOND_NS)) {
        break;
      }
      sum = sum.add(part.number().multiply(BigDecimal.valueOf(factor)));
      before = factor;
      end = parts.end();
      parts.region(end, text.strip().length());
    }
    if (end < text.strip().length()) {
      throw BadQuantity.of(text, "is not a time", EXAMPLE);
    }
    return sum;
  }

  private static long factorNs(String text, String unit) {
    String word = unit.replaceFirst("[.,]?\\s*$", "").replace(MICRO_SIGN, MU);
    if (word.equals("M")) {
      throw BadQuantity.of(text, "can be minutes or months", "write min, or a number of days");
    }
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "ns", "nsec", "nsecs", "nanosecond", "nanoseconds", "nanos" -> 1;
      case "us", "usec", "usecs", "\u03bcs", "\u03bcsec", "microsecond", "microseconds", "micros" ->
          1_000;
      case "ms", "msec", "msecs", "millisecond", "milliseconds", "millis" -> 1_000_000;
      case "s", "sec", "secs", "second", "seconds" -> SECOND_NS;
      case "m", "min", "mins", "minute", "minutes" -> 60 * SECOND_NS;
      case "h", "hr", "hrs", "hour", "hours" -> 3_600 * SECOND_NS;
      case "d", "day", "days" -> 24 * 3_600 * SECOND_NS;
      default -> throw BadQuantity.unknownUnit(unit, EXAMPLE);
    };
  }
}
