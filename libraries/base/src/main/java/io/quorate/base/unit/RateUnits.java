package io.quorate.base.unit;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Formats and parses data rates. Lower-case b means bits and upper-case B bytes. Units such as
 * {@code mbps} are rejected as ambiguous: {@code tc} reads them as bytes (tc(8), UNITS), most other
 * tools as bits. The parsers throw {@link BadQuantity}.
 */
public final class RateUnits {

  /** The remedy for a text that is not a rate. */
  public static final String EXAMPLE =
      "write a number and bit/s, kbit/s, Mbit/s or Gbit/s, like 10Gbit/s";

  private static final Pattern UNIT =
      Pattern.compile(
          "(kilo|mega|giga|tera|[kmgt]i?)? ?(bits?|bytes?|b)?( ?/ ?s| ?/ ?sec(?:ond)?| per second|ps)?",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern OF_BITS = Pattern.compile("([kKMGT]i?)?b(ps|/s| ?/ ?sec(ond)?)?");
  private static final Pattern OF_BYTES = Pattern.compile("([kKMGT]i?)?B(ps|/s| ?/ ?sec(ond)?)");

  private static final List<Scale> SCALES =
      List.of(
          new Scale("Gbit/s", 1_000_000_000),
          new Scale("Mbit/s", 1_000_000),
          new Scale("kbit/s", 1_000),
          new Scale("bit/s", 1));

  private RateUnits() {}

  /** Formats a positive rate without rounding, such as {@code 1.5Mbit/s}. */
  public static String format(long bitsPerSecond) {
    return Scale.format(bitsPerSecond, SCALES);
  }

  /** Bytes per second, rounded down. */
  public static long bytesPerSecond(String text) {
    return TypedNumber.roundedDown(text, exactBitsPerSecond(text).divide(BigDecimal.valueOf(8)));
  }

  /** Bits per second, not rounded. */
  public static BigDecimal exactBitsPerSecond(String text) {
    TypedNumber typed = TypedNumber.of(text);
    if (typed == null) {
      throw BadQuantity.of(text, "is not a data rate", EXAMPLE);
    }
    String unit = typed.rest();
    if (unit.isEmpty()) {
      throw BadQuantity.of(text, "has no unit", EXAMPLE);
    }
    Matcher matcher = UNIT.matcher(unit);
    if (!matcher.matches() || (matcher.group(1) == null && matcher.group(2) == null)) {
      throw BadQuantity.unknownUnit(unit, EXAMPLE);
    }
    BigDecimal bits = typed.number().multiply(prefix(matcher.group(1)));
    BigDecimal bytes = bits.multiply(BigDecimal.valueOf(8));
    String base = matcher.group(2) == null ? "" : matcher.group(2).toLowerCase(Locale.ROOT);
    if (base.startsWith("byte") || OF_BYTES.matcher(unit).matches()) {
      return bytes;
    }
    boolean isSpeed = base.isEmpty() && matcher.group(3) == null;
    if (isSpeed || base.startsWith("bit") || OF_BITS.matcher(unit).matches()) {
      return bits;
    }
    throw BadQuantity.of(
        text,
        "can be bits or bytes per second",
        "write " + printed(bits) + " or " + printed(bytes));
  }

  private static BigDecimal prefix(@Nullable String written) {
    if (written == null) {
      return BigDecimal.ONE;
    }
    String prefix = written.toLowerCase(Locale.ROOT);
    int power = "kmgt".indexOf(prefix.charAt(0)) + 1;
    return BigDecimal.valueOf(prefix.endsWith("i") ? 1_024 : 1_000).pow(power);
  }

  private static String printed(BigDecimal bits) {
    return format(Math.max(1, bits.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue()));
  }
}
