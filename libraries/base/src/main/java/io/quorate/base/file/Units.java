package io.quorate.base.file;

import io.quorate.base.text.Printable;
import io.quorate.base.unit.BadQuantity;
import io.quorate.base.unit.RateUnits;
import io.quorate.base.unit.SizeUnits;
import io.quorate.base.unit.TimeUnits;
import io.quorate.base.unit.TypedNumber;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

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

  private Units() {}

  /** Creates an exception from a problem and its remedy. */
  @FunctionalInterface
  public interface Complaint {
    RuntimeException bad(String problem, String remedy);
  }

  /** A range of times or counts, both ends included. */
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
    BigDecimal exact = parsed(complaint, text, TimeUnits::exactNs);
    // What would round to no time at all is more likely a wrong unit.
    boolean isRounded = exact.compareTo(BigDecimal.ONE) > 0 && exact.scale() > 0;
    long ns =
        whole(complaint, text, isRounded ? exact.setScale(0, RoundingMode.HALF_UP) : exact, "ns");
    return within(complaint, text, ns, minNs, maxNs, time(minNs), time(maxNs));
  }

  /** Two times in nanoseconds, {@code 80us..120us}, ascending and within the bounds. */
  public static Span timesNs(Entry entry, long minNs, long maxNs) {
    return timesNs(entry, entry.text("a range of times, like 80us..120us"), minNs, maxNs);
  }

  /** The same for a part of an entry's text. */
  public static Span timesNs(Entry entry, String text, long minNs, long maxNs) {
    Matcher span = SPAN.matcher(text.strip());
    if (!span.matches()) {
      throw entry.bad(
          Printable.quoted(text) + " is not a range", "write two times, like 80us..120us");
    }
    return ascending(
        entry,
        text,
        timeNs(entry::bad, withUnit(entry, span.group(1), span.group(2)), minNs, maxNs),
        timeNs(entry::bad, span.group(2), minNs, maxNs));
  }

  /** The first of two times has the second's unit if it has none: {@code 80..120us}. */
  private static String withUnit(Entry entry, String first, String second) {
    TypedNumber least = number(entry, first);
    TypedNumber most = number(entry, second);
    return least == null || most == null || !least.rest().isEmpty() ? first : first + most.rest();
  }

  /** True if the text is written as a span, {@code 80us..120us}. */
  public static boolean isSpan(String text) {
    return SPAN.matcher(text.strip()).matches();
  }

  /** Formats a time without rounding, such as {@code 1.5ms}. */
  public static String time(long ns) {
    return TimeUnits.format(ns);
  }

  /** Formats a range of times, such as {@code 80us..120us}. */
  public static String times(long minNs, long maxNs) {
    return time(minNs) + RANGE_SIGN + time(maxNs);
  }

  /** A bandwidth in bits per second; 0 for {@code unlimited}. */
  public static long bitsPerSecond(Entry entry) {
    String text = entry.text("a bandwidth, like 10Gbit/s").strip();
    if (text.equalsIgnoreCase(UNLIMITED)) {
      return 0;
    }
    Complaint orUnlimited =
        (problem, remedy) ->
            entry.bad(
                problem, remedy.equals(RateUnits.EXAMPLE) ? remedy + ", or unlimited" : remedy);
    BigDecimal exact = parsed(orUnlimited, text, RateUnits::exactBitsPerSecond);
    long bits = whole(entry::bad, text, exact, "bit/s");
    long min = 1_000;
    long max = 1_000_000_000_000_000L;
    return within(entry::bad, text, bits, min, max, bandwidth(min), bandwidth(max));
  }

  /** Formats a bandwidth; 0 is {@code unlimited}. */
  public static String bandwidth(long bitsPerSecond) {
    return bitsPerSecond == 0 ? UNLIMITED : RateUnits.format(bitsPerSecond);
  }

  /** A number of bytes, {@code 1500 bytes} or {@code 64MiB}, within the bounds. */
  public static long bytes(Entry entry, long min, long max) {
    return bytes(entry::bad, entry.text("a number of bytes"), min, max);
  }

  /**
   * A number of bytes that does not come from a file.
   *
   * @param complaint creates the exception for invalid text
   */
  public static long bytes(Complaint complaint, String text, long min, long max) {
    long bytes = whole(complaint, text, parsed(complaint, text, SizeUnits::exactBytes), " byte");
    return within(complaint, text, bytes, min, max, Long.toString(min), Long.toString(max));
  }

  /** A probability, 0..1, from {@code 0.1%} or {@code 0.001}. */
  public static double probability(Entry entry) {
    String text = entry.text("a probability, like 1%").strip();
    TypedNumber typed = number(entry, text);
    if (typed == null || !typed.rest().toLowerCase(Locale.ROOT).matches("|%|percent|pct")) {
      throw entry.bad(
          Printable.quoted(text) + " is not a probability",
          "write a percentage, like 0.1%, or 0.001");
    }
    BigDecimal share = typed.rest().isEmpty() ? typed.number() : typed.number().movePointLeft(2);
    if (share.compareTo(BigDecimal.ONE) > 0) {
      throw entry.bad(Printable.quoted(text) + " is more than 100%", "write 0% to 100%, or 0 to 1");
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
    String text = entry.text("a factor, like 1.3").strip();
    TypedNumber typed = number(entry, text);
    if (typed == null || !typed.rest().matches("|[xX\u00d7]|times")) {
      throw entry.bad(Printable.quoted(text) + " is not a factor", "write a number, like 1.3");
    }
    double factor = typed.number().doubleValue();
    if (factor < min || factor > max) {
      throw entry.bad(
          Printable.quoted(text) + " is out of range",
          "write " + factor(min) + " to " + factor(max));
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
    String text = entry.text("a range, like 60..120 " + unit);
    Matcher span = SPAN.matcher(text.strip());
    if (!span.matches()) {
      throw entry.bad(
          Printable.quoted(text) + " is not a range", "write two numbers, like 60..120 " + unit);
    }
    return ascending(
        entry,
        text,
        count(entry, span.group(1), unit, min, max),
        count(entry, span.group(2), unit, min, max));
  }

  private static long count(Entry entry, String text, String unit, long min, long max) {
    TypedNumber typed = number(entry, text);
    if (typed == null || !isUnit(typed.rest(), unit) || !isWhole(typed.number())) {
      throw entry.bad(
          Printable.quoted(text) + " is not a number of " + unit,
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
          Printable.quoted(text) + " is not a whole number of " + smallest.strip(),
          "round it to 1" + smallest);
    }
    // A clamped value still fails the caller's range check.
    return exact.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValueExact();
  }

  private static long within(
      Complaint complaint, String text, long value, long min, long max, String least, String most) {
    if (value < min || value > max) {
      throw complaint.bad(
          Printable.quoted(text) + " is out of range",
          "write a value from " + least + " to " + most);
    }
    return value;
  }

  private static Span ascending(Entry entry, String text, long min, long max) {
    if (min > max) {
      throw entry.bad(
          Printable.quoted(text) + " is in descending order", "write the smaller one first");
    }
    return new Span(min, max);
  }

  private static BigDecimal parsed(
      Complaint complaint, String text, Function<String, BigDecimal> parser) {
    try {
      return parser.apply(text);
    } catch (BadQuantity e) {
      throw complaint.bad(e.problem(), e.remedy());
    }
  }

  private static @Nullable TypedNumber number(Entry entry, String text) {
    try {
      return TypedNumber.of(text);
    } catch (BadQuantity e) {
      throw entry.bad(e.problem(), e.remedy());
    }
  }
}
