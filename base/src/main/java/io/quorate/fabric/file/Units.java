package io.quorate.fabric.file;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats quantities: times ({@code 1.5ms}), bandwidths ({@code 10Gbit/s}), sizes
 * ({@code 64MiB}), probabilities ({@code 0.1%} or {@code 0.001}) and counts ({@code 64 frames}).
 * Common notations are accepted unless they are ambiguous. Formatted values parse back exactly.
 * Methods that parse an entry throw {@link BadFile} if it is invalid.
 */
public final class Units {

  /** A bandwidth of 0 means not limited. */
  public static final String UNLIMITED = "unlimited";

  private static final String RANGE_SIGN = "..";

  /** Two values: with dots, a dash (not that of an exponent) or a word between them. */
  private static final Pattern SPAN =
      Pattern.compile("(.*?\\S)\\s*(?:\\.{2,3}|(?<!\\d[eE])-|\\sto\\s)\\s*([\\d.].*)");

  /** A unit and its size in base units. */
  private record Scale(String unit, long factor) {}

  private static final List<Scale> TIMES =
      List.of(
          new Scale("s", 1_000_000_000),
          new Scale("ms", 1_000_000),
          new Scale("us", 1_000),
          new Scale("ns", 1));

  private static final List<Scale> BANDWIDTHS =
      List.of(
          new Scale("Gbit/s", 1_000_000_000),
          new Scale("Mbit/s", 1_000_000),
          new Scale("kbit/s", 1_000),
          new Scale("bit/s", 1));

  private Units() {}

  /** Creates an exception from a problem and its remedy. */
  @FunctionalInterface
  public interface Complaint {
    RuntimeException bad(String what, String mend);
  }

  /** A span of time or a span of counts, both ends included. */
  public record Span(long min, long max) {}

  /** A time in nanoseconds, within the bounds (both included). */
  public static long timeNs(Entry entry, long minNs, long maxNs) {
    return timeNs(entry::bad, entry.text("a time, like 200us"), minNs, maxNs);
  }

  /**
   * Parses a time that does not come from a file, in nanoseconds within inclusive bounds.
   *
   * @param complaint creates the exception for invalid text
   */
  public static long timeNs(Complaint complaint, String text, long minNs, long maxNs) {
    long ns = whole(complaint, text, TimeParser.ns(complaint, text), "ns");
    return within(complaint, text, ns, minNs, maxNs, time(minNs), time(maxNs));
  }

  /** Two times in nanoseconds, {@code 80us..120us}, ascending and within the bounds. */
  public static Span timesNs(Entry entry, long minNs, long maxNs) {
    String text = entry.text("a span of time, like 80us..120us");
    Matcher span = SPAN.matcher(text.strip());
    if (!span.matches()) {
      throw entry.bad(Entry.quoted(text) + " is no span", "write two times, like 80us..120us");
    }
    return ascending(
        entry,
        text,
        timeNs(entry::bad, withUnit(entry, span.group(1), span.group(2)), minNs, maxNs),
        timeNs(entry::bad, span.group(2), minNs, maxNs));
  }

  /** The first of two times has the second's unit if it has none: {@code 80..120us}. */
  private static String withUnit(Entry entry, String first, String second) {
    TypedNumber least = TypedNumber.of(entry::bad, first);
    TypedNumber most = TypedNumber.of(entry::bad, second);
    return least == null || most == null || !least.rest().isEmpty() ? first : first + most.rest();
  }

  /** True if the text is written as a span, {@code 80us..120us}. */
  public static boolean isSpan(String text) {
    return SPAN.matcher(text.strip()).matches();
  }

  /** Formats a time without rounding, such as {@code 1.5ms}. */
  public static String time(long ns) {
    return ns == 0 ? "0s" : printed(ns, TIMES);
  }

  /** Formats a range of times, such as {@code 80us..120us}. */
  public static String times(long minNs, long maxNs) {
    return time(minNs) + RANGE_SIGN + time(maxNs);
  }

  /** A bandwidth in bits a second; 0 for {@code unlimited}. */
  public static long bitsPerSecond(Entry entry) {
    String text = entry.text("a bandwidth, like 10Gbit/s").strip();
    if (text.equalsIgnoreCase(UNLIMITED)) {
      return 0;
    }
    long bits = whole(entry::bad, text, RateParser.bits(entry::bad, text), "bit/s");
    long min = 1_000;
    long max = 1_000_000_000_000_000L;
    return within(entry::bad, text, bits, min, max, bandwidth(min), bandwidth(max));
  }

  /** Formats a bandwidth; 0 is {@code unlimited}. */
  public static String bandwidth(long bitsPerSecond) {
    return bitsPerSecond == 0 ? UNLIMITED : printed(bitsPerSecond, BANDWIDTHS);
  }

  /** A number of bytes, {@code 1500 bytes} or {@code 64MiB}, within the bounds. */
  public static long bytes(Entry entry, long min, long max) {
    String text = entry.text("a number of bytes");
    long bytes = whole(entry::bad, text, SizeParser.bytes(entry::bad, text), " byte");
    return within(entry::bad, text, bytes, min, max, Long.toString(min), Long.toString(max));
  }

  /** A probability, 0..1, from {@code 0.1%} or {@code 0.001}. */
  public static double probability(Entry entry) {
    String text = entry.text("a probability, like 1%").strip();
    TypedNumber typed = TypedNumber.of(entry::bad, text);
    if (typed == null || !typed.rest().toLowerCase(Locale.ROOT).matches("|%|percent|pct")) {
      throw entry.bad(
          Entry.quoted(text) + " is no probability", "write a percentage, like 0.1%, or 0.001");
    }
    BigDecimal share = typed.rest().isEmpty() ? typed.number() : typed.number().movePointLeft(2);
    if (share.compareTo(BigDecimal.ONE) > 0) {
      throw entry.bad(Entry.quoted(text) + " is more than certain", "write 0% to 100%, or 0 to 1");
    }
    return share.doubleValue();
  }

  /** A probability as a percentage where that is short and exact, or else as a number. */
  public static String probability(double probability) {
    BigDecimal number = new BigDecimal(Double.toString(probability));
    String percent = number.movePointRight(2).stripTrailingZeros().toPlainString();
    return percent.length() <= 8 ? percent + "%" : Double.toString(probability);
  }

  /** Parses a multiplier such as {@code 1.3}. The lower bound must not be negative. */
  public static double factor(Entry entry, double min, double max) {
    String text = entry.text("how many times as much, like 1.3").strip();
    TypedNumber typed = TypedNumber.of(entry::bad, text);
    if (typed == null || !typed.rest().matches("|[xX\u00d7]|times")) {
      throw entry.bad(Entry.quoted(text) + " is no factor", "write a number, like 1.3");
    }
    double factor = typed.number().doubleValue();
    if (factor < min || factor > max) {
      throw entry.bad(
          Entry.quoted(text) + " is out of range", "write " + factor(min) + " to " + factor(max));
    }
    return factor;
  }

  /** Formats a multiplier without rounding. */
  public static String factor(double factor) {
    return new BigDecimal(Double.toString(factor)).stripTrailingZeros().toPlainString();
  }

  /**
   * A whole number, with or without its unit.
   *
   * @param unit what is counted, in the plural, e.g. {@code "frames"}
   */
  public static long count(Entry entry, String unit, long min, long max) {
    return count(entry, entry.text("a number of " + unit), unit, min, max);
  }

  /** Two whole numbers, {@code 60..120 ticks}, ascending and within the bounds. */
  public static Span counts(Entry entry, String unit, long min, long max) {
    String text = entry.text("a span, like 60..120 " + unit);
    Matcher span = SPAN.matcher(text.strip());
    if (!span.matches()) {
      throw entry.bad(
          Entry.quoted(text) + " is no span", "write two numbers, like 60..120 " + unit);
    }
    return ascending(
        entry,
        text,
        count(entry, span.group(1), unit, min, max),
        count(entry, span.group(2), unit, min, max));
  }

  private static long count(Entry entry, String text, String unit, long min, long max) {
    TypedNumber typed = TypedNumber.of(entry::bad, text);
    if (typed == null || !isUnit(typed.rest(), unit) || !isWhole(typed.number())) {
      throw entry.bad(
          Entry.quoted(text) + " is no number of " + unit,
          "write a whole number, like " + Math.max(min, Math.min(max, 64)));
    }
    long number = whole(entry::bad, text, typed.number(), unit);
    return within(entry::bad, text, number, min, max, Long.toString(min), Long.toString(max));
  }

  /** Accepts the plural, the singular or no unit. */
  private static boolean isUnit(String written, String unit) {
    String word = written.toLowerCase(Locale.ROOT);
    return word.isEmpty() || word.equals(unit) || (word + "s").equals(unit);
  }

  private static boolean isWhole(BigDecimal number) {
    return number.signum() == 0 || number.stripTrailingZeros().scale() <= 0;
  }

  private static long whole(Complaint complaint, String text, BigDecimal exact, String smallest) {
    if (!isWhole(exact)) {
      throw complaint.bad(
          Entry.quoted(text) + " is not a whole number of " + smallest.strip(),
          "round it to 1" + smallest);
    }
    // A clamped value still fails the caller's range check.
    return exact.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValueExact();
  }

  private static long within(
      Complaint complaint, String text, long value, long min, long max, String least, String most) {
    if (value < min || value > max) {
      throw complaint.bad(
          Entry.quoted(text) + " is out of range", "write something from " + least + " to " + most);
    }
    return value;
  }

  private static Span ascending(Entry entry, String text, long min, long max) {
    if (min > max) {
      throw entry.bad(Entry.quoted(text) + " runs backwards", "write the smaller one first");
    }
    return new Span(min, max);
  }

  /** Formats the value exactly, in the largest unit that does not exceed it. */
  private static String printed(long value, List<Scale> scales) {
    for (Scale scale : scales) {
      if (value >= scale.factor()) {
        // Factors are powers of ten, so the quotient is exact.
        BigDecimal number = BigDecimal.valueOf(value).divide(BigDecimal.valueOf(scale.factor()));
        return number.stripTrailingZeros().toPlainString() + scale.unit();
      }
    }
    throw new IllegalArgumentException("nothing to print for " + value);
  }
}
