package io.quorate.cli.plot;

import java.util.List;
import java.util.regex.Pattern;

/** Prepares users' text for Lets-Plot, which wraps nothing, and reads formulas. */
final class Texts {
  private static final int FIRST_WIDE = 0x2e80;

  private Texts() {}

  /**
   * Breaks at spaces, and inside a word only if the word alone is too long. Capitals and Chinese
   * characters are wide, so a text of those has shorter lines.
   */
  static List<String> lines(String text, int usualChars) {
    long wide =
        text.codePoints().filter(it -> Character.isUpperCase(it) || it >= FIRST_WIDE).count();
    int charsMax = 2 * wide > text.length() ? usualChars * 11 / 20 : usualChars;
    return Pattern.compile("(?s)\\S.{0,%1$s}(?=\\s|$)|\\S.{%1$s}".formatted(charsMax - 1))
        .matcher(text)
        .results()
        .map(line -> literal(line.group().strip()))
        .toList();
  }

  static String wrapped(String text, int usualChars) {
    return String.join("\n", lines(text, usualChars));
  }

  /** An invisible character keeps a backslash from beginning a formula. */
  static String literal(String text) {
    return printable(text).replace("\\(", "\\\u2060(");
  }

  /** What XML cannot hold becomes the replacement character. */
  static String printable(String text) {
    return text.replaceAll("\\s", " ").replaceAll("[\\p{Cc}\\p{Cs}\\x{FFFE}\\x{FFFF}]", "\uFFFD");
  }
}
