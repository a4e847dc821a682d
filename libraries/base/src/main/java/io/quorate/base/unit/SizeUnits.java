package io.quorate.base.unit;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats and parses byte sizes. MB is 10^6 and MiB is 2^20 (IEC 80000-13); a bare M is rejected as
 * ambiguous. The parsers throw {@link BadQuantity}.
 */
public final class SizeUnits {

  private static final String EXAMPLE =
      "write a number of bytes, or a number and kB, MB, KiB or MiB";

  private static final Pattern UNIT =
      Pattern.compile(
          "(kilo|mega|giga|kibi|mebi|gibi|[kmg]i?)? ?(bytes?|b)?", Pattern.CASE_INSENSITIVE);

  private static final List<String> BINARY_UNITS =
      List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB");

  private SizeUnits() {}

  /**
   * Formats a size in the largest binary unit that fits, rounded: {@code 64KiB}, {@code 1.5MiB}.
   */
  public static String format(long bytes) {
    int power = (63 - Long.numberOfLeadingZeros(bytes | 1)) / 10;
    long unit = 1L << (10 * power);
    String number =
        bytes % unit == 0
            ? Long.toString(bytes / unit)
            : String.format(Locale.ROOT, "%.1f", (double) bytes / unit);
    return number + BINARY_UNITS.get(power);
  }

  /** Bytes, rounded down. */
  public static long bytes(String text) {
    return TypedNumber.roundedDown(text, exactBytes(text));
  }

  /** Bytes, not rounded. */
  public static BigDecimal exactBytes(String text) {
    TypedNumber typed = TypedNumber.of(text);
    if (typed == null) {
      throw BadQuantity.of(text, "is not a size", EXAMPLE);
    }
    Matcher matcher = UNIT.matcher(typed.rest());
    if (!matcher.matches()) {
      throw BadQuantity.unknownUnit(typed.rest(), EXAMPLE);
    }
    if (matcher.group(1) == null) {
      return typed.number();
    }
    String prefix = matcher.group(1).toLowerCase(Locale.ROOT);
    int power = "kmg".indexOf(prefix.charAt(0)) + 1;
    BigDecimal decimal = typed.number().multiply(BigDecimal.valueOf(1_000).pow(power));
    BigDecimal binary = typed.number().multiply(BigDecimal.valueOf(1_024).pow(power));
    if (matcher.group(2) == null && prefix.length() == 1) {
      throw BadQuantity.of(
          text,
          "can be " + decimal.toPlainString() + " or " + binary.toPlainString() + " bytes",
          "write one of them");
    }
    return prefix.endsWith("i") ? binary : decimal;
  }
}
