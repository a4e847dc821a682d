package io.quorate.base.text;

import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/**
 * Makes text from files, peers and users' code safe for a terminal or a log. Unsafe characters
 * become JSON escapes, so that JSON output keeps its meaning.
 */
public final class Printable {

  private static final int QUOTE_CHARS_MAX = 60;
  private static final int LINE_CHARS_MAX = 1_000;
  private static final Pattern BREAKS = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]+");

  private Printable() {}

  /** Escapes control characters and bidirectional marks, but keeps line ends and tabs. */
  public static String of(String text) {
    return escape(text, at -> isSafe(text, at));
  }

  /** Also escapes the characters that the charset lacks. */
  public static String of(String text, Charset charset) {
    String safe = of(text);
    CharsetEncoder encoder = charset.newEncoder();
    return encoder.canEncode(safe)
        ? safe
        : escape(safe, at -> encoder.canEncode(Character.toString(safe.codePointAt(at))));
  }

  /** For our own messages: arrows and ellipses fall back to ASCII. */
  public static String ofWords(String text, Charset charset) {
    String words =
        charset.newEncoder().canEncode("\u2192\u2026")
            ? text
            : text.replace("\u2192", "->").replace("\u2026", "...");
    return of(words, charset);
  }

  /** Escapes every invisible character but spaces, including line ends. */
  public static String visible(String text) {
    return escape(text, at -> isVisible(text.codePointAt(at)));
  }

  /** Like {@link #visible}, for a message: also shortens the text to 1,000 characters. */
  public static String line(String text) {
    return visible(shortened(text, LINE_CHARS_MAX));
  }

  /** The text as it arrives in UTF-8, where half of a surrogate pair becomes a question mark. */
  public static String inUtf8(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }

  /** Replaces each run of line ends and other control characters by one space. */
  public static String unbroken(String text) {
    return BREAKS.matcher(text).replaceAll(" ");
  }

  /** For the content of an HTML element, but not for an attribute. */
  public static String inHtml(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }

  /** The text in quotes, shortened if it is long. It is not escaped. */
  public static String quoted(String text) {
    return "\"" + shortened(text, QUOTE_CHARS_MAX) + "\"";
  }

  private static String shortened(String text, int charsMax) {
    if (text.length() <= charsMax) {
      return text;
    }
    boolean splitsPair = Character.isHighSurrogate(text.charAt(charsMax - 1));
    return text.substring(0, splitsPair ? charsMax - 1 : charsMax) + "…";
  }

  /** Escapes each code point at whose index {@code keeps} is false. */
  private static String escape(String text, IntPredicate keeps) {
    StringBuilder escaped = new StringBuilder();
    int copied = 0;
    for (int at = 0, next; at < text.length(); at = next) {
      next = at + Character.charCount(text.codePointAt(at));
      if (!keeps.test(at)) {
        escaped.append(text, copied, at);
        for (copied = at; copied < next; copied++) {
          escaped.append("\\u").append(HexFormat.of().toHexDigits(text.charAt(copied)));
        }
      }
    }
    return copied == 0 ? text : escaped.append(text, copied, text.length()).toString();
  }

  private static boolean isSafe(String text, int at) {
    char c = text.charAt(at);
    return switch (c) {
      case '\n', '\t' -> true;
      // Part of a line end on Windows.
      case '\r' -> text.startsWith("\n", at + 1);
      // Direction marks and line separators; then embeddings, overrides and isolates.
      case 0x061c, 0x200e, 0x200f, 0x2028, 0x2029 -> false;
      default ->
          !Character.isISOControl(c)
              && !(c >= 0x202a && c <= 0x202e)
              && !(c >= 0x2066 && c <= 0x2069);
    };
  }

  private static boolean isVisible(int point) {
    return switch (Character.getType(point)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.UNASSIGNED ->
          false;
      default -> true;
    };
  }
}
