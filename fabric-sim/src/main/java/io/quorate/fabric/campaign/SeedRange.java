package io.quorate.fabric.campaign;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Seeds from the first to the last, both included.
 *
 * @param first any whole number of 64 bits, also below 0
 * @param last at least {@code first}
 */
public record SeedRange(long first, long last) {

  private static final Pattern TEXT =
      Pattern.compile("([+-]?\\d{1,40})(?:\\s*\\.\\.\\s*([+-]?\\d{1,40}))?");

  public SeedRange {
    if (last < first) {
      throw new IllegalArgumentException("no seeds from " + first + " to " + last);
    }
  }

  /**
   * Reads {@code A..B}, or {@code A} for a single seed.
   *
   * @throws IllegalArgumentException with a line for the user, if it is neither
   */
  public static SeedRange parse(String text) {
    Matcher matcher = TEXT.matcher(text.strip());
    if (!matcher.matches()) {
      throw new IllegalArgumentException("'" + text + "' is not a range of seeds like 0..2000");
    }
    long first = seed(matcher.group(1));
    String last = matcher.group(2);
    return new SeedRange(first, last == null ? first : seed(last));
  }

  private static long seed(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "seed "
              + text
              + " is out of range; write a number from "
              + Long.MIN_VALUE
              + " to "
              + Long.MAX_VALUE,
          e);
    }
  }

  /** How many; the largest number if there are more than that. */
  public long size() {
    long between = last - first;
    return between < 0 || between == Long.MAX_VALUE ? Long.MAX_VALUE : between + 1;
  }

  @Override
  public String toString() {
    return first + ".." + last;
  }
}
