package io.quorate.fabric.file;

import io.quorate.fabric.file.Units.Complaint;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses byte sizes. MB is 10^6 and MiB is 2^20 (IEC 80000-13); a bare M is rejected as ambiguous.
 */
final class SizeParser {

  private static final String EXAMPLE =
      "write a number of bytes, or with kB, MB, KiB or MiB behind";

  private static final Pattern UNIT =
      Pattern.compile(
          "(kilo|mega|giga|kibi|mebi|gibi|[kmg]i?)? ?(bytes?|b)?", Pattern.CASE_INSENSITIVE);

  private SizeParser() {}

  /** Bytes, not rounded. */
  static BigDecimal bytes(Complaint complaint, String text) {
    TypedNumber typed = TypedNumber.of(complaint, text);
    if (typed == null) {
      throw complaint.bad(Entry.quoted(text) + " is no number of bytes", EXAMPLE);
    }
    Matcher matcher = UNIT.matcher(typed.rest());
    if (!matcher.matches()) {
      throw complaint.bad("unknown unit " + Entry.quoted(typed.rest()), EXAMPLE);
    }
    if (matcher.group(1) == null) {
      return typed.number();
    }
    String prefix = matcher.group(1).toLowerCase(Locale.ROOT);
    int power = "kmg".indexOf(prefix.charAt(0)) + 1;
    BigDecimal decimal = typed.number().multiply(BigDecimal.valueOf(1_000).pow(power));
    BigDecimal binary = typed.number().multiply(BigDecimal.valueOf(1_024).pow(power));
    if (matcher.group(2) == null && prefix.length() == 1) {
      throw complaint.bad(
          Entry.quoted(text)
              + " can be "
              + decimal.toPlainString()
              + " or "
              + binary.toPlainString()
              + " bytes",
          "write one of them");
    }
    return prefix.endsWith("i") ? binary : decimal;
  }
}
