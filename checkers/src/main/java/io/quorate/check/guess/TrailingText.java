package io.quorate.check.guess;

import io.quorate.check.history.MalformedHistory;
import java.util.regex.Pattern;

/** Checks what follows the value of an event in a log or a vector, where fields have no names. */
final class TrailingText {
  private static final Pattern COMMENT = Pattern.compile(";|#\\s|//");

  /** Jepsen logs an error after an {@code ok} too, but as a keyword, a collection or bare text. */
  private static final Pattern VALUE = Pattern.compile("-?[0-9.]+|true|false|nil|\".*\"");

  private TrailingText() {}

  /** Rejects a further value, because the verdict would ignore it. */
  static void requireNoValue(String type, String text, String file, long line) {
    String known = Dialect.type(type);
    if (known.equals("invoke") && !COMMENT.matcher(text).lookingAt()) {
      throw new MalformedHistory(
          file,
          line,
          "an invocation with more than one value; write a key and a value as [key value], and text in quotes");
    }
    if (known.equals("ok") && VALUE.matcher(text).matches()) {
      throw new MalformedHistory(
          file, line, "an ok with more than one value; write only its result, or [key result]");
    }
  }
}
