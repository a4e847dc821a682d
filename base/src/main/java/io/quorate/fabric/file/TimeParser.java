package io.quorate.fabric.file;

import io.quorate.fabric.file.Units.Complaint;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses durations in the notations of {@code tc} (tc(8), UNITS), {@code systemd} (systemd.time(7))
 * and Go. The unit {@code m} means minutes.
 */
final class TimeParser {

  private static final long SECOND_NS = 1_000_000_000;

  static final String EXAMPLE = "write a number and ns, us, ms, s, min or h, like 200us";

  /** One number and unit of a compound duration. */
  private static final Pattern PART = Pattern.compile("([\\d.,_' ]+)([^\\d.,_' ][^\\d]*)");

  private TimeParser() {}

  /** Nanoseconds, not rounded. */
  static BigDecimal ns(Complaint complaint, String text) {
    TypedNumber first = TypedNumber.of(complaint, text);
    if (first == null) {
      throw complaint.bad(Entry.quoted(text) + " is not understood", EXAMPLE);
    }
    if (first.rest().isEmpty()) {
      if (first.number().signum() == 0) {
        return BigDecimal.ZERO;
      }
      throw complaint.bad(Entry.quoted(text) + " lacks its unit", EXAMPLE);
    }
    return first.rest().chars().anyMatch(c -> c >= '0' && c <= '9')
        ? sum(complaint, text)
        : first.number().multiply(BigDecimal.valueOf(factorNs(complaint, text, first.rest())));
  }

  /**
   * Parses {@code 1h30m} or {@code 1min 30s}. Units must decrease, and the first must be seconds or
   * larger, because in {@code tc} the text {@code 100ms 10ms} means delay and jitter.
   */
  private static BigDecimal sum(Complaint complaint, String text) {
    BigDecimal sum = BigDecimal.ZERO;
    long before = Long.MAX_VALUE;
    Matcher parts = PART.matcher(text.strip());
    int end = 0;
    while (parts.lookingAt()) {
      TypedNumber part = TypedNumber.of(complaint, parts.group());
      long factor = part == null ? before : factorNs(complaint, text, part.rest());
      if (part == null || factor >= before || (end == 0 && factor < SECOND_NS)) {
        break;
      }
      sum = sum.add(part.number().multiply(BigDecimal.valueOf(factor)));
      before = factor;
      end = parts.end();
      parts.region(end, text.strip().length());
    }
    if (end < text.strip().length()) {
      throw complaint.bad(Entry.quoted(text) + " is not understood", EXAMPLE);
    }
    return sum;
  }

  private static long factorNs(Complaint complaint, String text, String unit) {
    String word = unit.replaceFirst("[.,]?\\s*$", "");
    if (word.equals("M")) {
      throw complaint.bad(
          Entry.quoted(text) + " can be minutes or months", "write min, or a number of days");
    }
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "ns", "nsec", "nsecs", "nanosecond", "nanoseconds", "nanos" -> 1;
      // Greek mu; Unicode normalization maps the micro sign to it.
      case "us", "usec", "usecs", "\u03bcs", "\u03bcsec", "microsecond", "microseconds", "micros" ->
          1_000;
      case "ms", "msec", "msecs", "millisecond", "milliseconds", "millis" -> 1_000_000;
      case "s", "sec", "secs", "second", "seconds" -> SECOND_NS;
      case "m", "min", "mins", "minute", "minutes" -> 60 * SECOND_NS;
      case "h", "hr", "hrs", "hour", "hours" -> 3_600 * SECOND_NS;
      case "d", "day", "days" -> 24 * 3_600 * SECOND_NS;
      default -> throw complaint.bad("unknown unit " + Entry.quoted(unit), EXAMPLE);
    };
  }
}
