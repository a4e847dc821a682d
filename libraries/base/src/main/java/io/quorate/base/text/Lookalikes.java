package io.quorate.base.text;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the blanks, quotes, dashes and wide letters that web pages and word processors put in place
 * of ASCII. A parser would take them for parts of a word.
 */
public final class Lookalikes {
  private static final Pattern ANY =
      Pattern.compile(
          "[\\p{Z}\\p{Cf}\\p{Pi}\\p{Pf}\\p{Pd}\\x1a\\x85\\u201a\\u201e\\u2212\\uff00-\\uffef&&[^ -]]");

  private Lookalikes() {}

  /** Names the first one in a message; null if there is none. */
  public static @Nullable String in(String text) {
    Matcher found = ANY.matcher(text);
    if (!found.find()) {
      return null;
    }
    int point = text.codePointAt(found.start());
    return String.format(Locale.ROOT, "U+%04X %s is not ASCII", point, Character.getName(point));
  }
}
