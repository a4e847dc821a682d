package io.quorate.base.unit;

import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A non-negative number and the text after it. The number may have thousands separators and a
 * decimal point or comma.
 *
 * @param number the exact value
 * @param rest the remaining text, such as a unit, stripped of surrounding whitespace
 */
public record TypedNumber(BigDecimal number, String rest) {

  private static final int DIGITS_MAX = 40;

  /** Allows an exponent, because very small and large doubles are printed with one. */
  private static final Pattern NUMBER =
      Pattern.compile(
          "\\+?([\\d.][\\d.,_']*(?: \\d{3}(?!\\d))*)([eE][+-]?\\d{1,3}(?![\\d.]))?(.*)");

  private static final Pattern PLAIN = Pattern.compile("\\d+(\\.\\d+)?|\\.\\d+");

  /** Matches 1,000, where the comma is a thousands or decimal separator depending on the locale. */
  private static final Pattern AMBIGUOUS_COMMA = Pattern.compile("[1-9]\\d{0,2},\\d{3}");

  private static final Pattern DECIMAL_COMMA = Pattern.compile("\\d+,\\d+");
  private static final Pattern GROUPS =
      Pattern.compile("\\d{1,3}(?:([,_' ])\\d{3})(?:\\1\\d{3})*(\\.\\d+)?");

  /**
   * The number at the beginning of a text; null if there is none.
   *
   * @throws BadQuantity if it is ambiguous
   */
  public static @Nullable TypedNumber of(String text) {
    Matcher matcher = NUMBER.matcher(text.strip());
    if (!matcher.matches()) {
      return null;
    }
    String digits = digits(text, matcher.group(1));
    if (digits == null || digits.length() > DIGITS_MAX) {
      return null;
    }
    String exponent = matcher.group(2) == null ? "" : matcher.group(2);
    return new TypedNumber(new BigDecimal(digits + exponent), matcher.group(3).strip());
  }

  /** Drops the fraction of a value that was parsed from the text. */
  static long roundedDown(String text, BigDecimal exact) {
    if (exact.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
      throw BadQuantity.of(text, "is too large", "write a smaller value");
    }
    return exact.longValue();
  }

  private static @Nullable String digits(String text, String written) {
    if (PLAIN.matcher(written).matches()) {
      return written;
    }
    if (AMBIGUOUS_COMMA.matcher(written).matches()) {
      throw BadQuantity.of(
          text,
          "has an ambiguous comma",
          "write " + written.replace(",", "") + " or " + written.replace(',', '.'));
    }
    if (GROUPS.matcher(written).matches()) {
      return written.replaceAll("[,_' ]", "");
    }
    return DECIMAL_COMMA.matcher(written).matches() ? written.replace(',', '.') : null;
  }
}
