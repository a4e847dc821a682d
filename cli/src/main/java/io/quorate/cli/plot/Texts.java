package io.quorate.cli.plot;

import java.util.List;
import java.util.regex.Pattern;

/** Prepares users' text for Lets-Plot, which wraps nothing, and reads formulas. */
final class Texts {
  private Texts() {}

  /** Breaks at spaces, and inside a word only if the word alone is too long. */
  static List<String> lines(String text, int charsMax) {
    return Pattern.compile("\\S.{0,%1$s}(?=\\s|$)|\\S.{%1$s}".formatted(charsMax - 1))
        .matcher(text)
        .results()
        .map(line -> literal(line.group().strip()))
        .toList();
  }

  static String wrapped(String text, int charsMax) {
    return String.join("\n", lines(text, charsMax));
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
