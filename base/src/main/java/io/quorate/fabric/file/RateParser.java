package io.quorate.fabric.file;

import io.quorate.fabric.file.Units.Complaint;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses data rates. Lower-case b means bits and upper-case B bytes. Units such as {@code mbps} are
 * rejected as ambiguous: {@code tc} reads them as bytes (tc(8), UNITS), most other tools as bits.
 */
final class RateParser {

  static final String EXAMPLE =
      "write a number and bit/s, kbit/s, Mbit/s or Gbit/s, like 10Gbit/s, or unlimited";

  private static final Pattern UNIT =
      Pattern.compile(
          "(kilo|mega|giga|tera|[kmgt]i?)? ?(bits?|bytes?|b)?( ?/ ?s| ?/ ?sec(?:ond)?| per second|ps)?",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern OF_BITS = Pattern.compile("([kKMGT]i?)?b(ps|/s| ?/ ?sec(ond)?)?");
  private static final Pattern OF_BYTES = Pattern.compile("([kKMGT]i?)?B(ps|/s| ?/ ?sec(ond)?)");

  private RateParser() {}

  /** Bits a second, not rounded. */
  static BigDecimal bits(Complaint complaint, String text) {
    TypedNumber typed = TypedNumber.of(complaint, text);
    if (typed == null) {
      throw complaint.bad(Entry.quoted(text) + " is not understood", EXAMPLE);
    }
    String unit = typed.rest();
    if (unit.isEmpty()) {
      throw complaint.bad(Entry.quoted(text) + " lacks its unit", EXAMPLE);
    }
    Matcher matcher = UNIT.matcher(unit);
    if (!matcher.matches() || (matcher.group(1) == null && matcher.group(2) == null)) {
      throw complaint.bad("unknown unit " + Entry.quoted(unit), EXAMPLE);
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
    throw complaint.bad(
        Entry.quoted(text) + " can be bits or bytes a second",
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
    return Units.bandwidth(Math.max(1, bits.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue()));
  }
}
