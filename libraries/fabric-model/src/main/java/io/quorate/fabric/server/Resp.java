package io.quorate.fabric.server;

import java.util.ArrayList;
import java.util.List;

/**
 * Version 2 of Redis's wire format, as text in ISO 8859-1. A message is read as a flat list of
 * items, each of which begins with its type: {@code +OK}, {@code -ERR why}, {@code :7}, {@code *2}
 * before the two elements of an array, {@code $} and the bytes of a string, or {@link #NIL}.
 *
 * @see <a href="https://redis.io/docs/latest/develop/reference/protocol-spec/">RESP</a>
 */
public final class Resp {
  /** Results of {@link #end}. */
  public static final int INCOMPLETE = -1;

  public static final int MALFORMED = -2;

  /** The item for a missing string or array. */
  public static final String NIL = "_";

  private static final int MESSAGE_CHARS_MAX = 1 << 28;
  private static final int LINE_CHARS_MAX = 4_096;
  private static final int LENGTH_DIGITS_MAX = 9;
  private static final String CRLF = "\r\n";

  private Resp() {}

  /** A command, which is an array of strings. */
  public static String command(String... words) {
    StringBuilder text = new StringBuilder("*" + words.length + CRLF);
    for (String word : words) {
      text.append(string(word));
    }
    return text.toString();
  }

  static String string(String bytes) {
    return "$" + bytes.length() + CRLF + bytes + CRLF;
  }

  /**
   * The length of the text's first message, {@link #INCOMPLETE} or {@link #MALFORMED}. It skips the
   * bytes of strings, so it may be called again for each piece of a long one.
   */
  public static int end(CharSequence text) {
    int at = 0;
    for (long items = 1; items > 0; items--) {
      int line = lineEnd(text, at);
      if (line < 0) {
        return line;
      }
      char type = text.charAt(at);
      int length = type == '$' || type == '*' ? length(text, at + 1, line) : -1;
      at = line + CRLF.length();
      if (length == MALFORMED || "+-:$*".indexOf(type) < 0 || at + length > MESSAGE_CHARS_MAX) {
        return MALFORMED;
      } else if (type == '*') {
        items += Math.max(0, length);
      } else if (length >= 0) {
        at += length + CRLF.length();
        if (at > text.length()) {
          return INCOMPLETE;
        } else if (text.charAt(at - 2) != '\r' || text.charAt(at - 1) != '\n') {
          return MALFORMED;
        }
      }
    }
    return at;
  }

  /** The items of a text that is exactly one message; none for any other. */
  public static List<String> items(String message) {
    List<String> items = new ArrayList<>();
    for (int at = end(message) == message.length() ? 0 : message.length();
        at < message.length(); ) {
      int line = lineEnd(message, at);
      String head = message.substring(at, line);
      at = line + CRLF.length();
      if (head.equals("$-1") || head.equals("*-1")) {
        items.add(NIL);
      } else if (head.startsWith("$")) {
        int length = length(head, 1, head.length());
        items.add("$" + message.substring(at, at + length));
        at += length + CRLF.length();
      } else {
        items.add(head);
      }
    }
    return items;
  }

  private static int lineEnd(CharSequence text, int from) {
    for (int i = from; i + 1 < text.length(); i++) {
      if (i - from > LINE_CHARS_MAX) {
        return MALFORMED;
      } else if (text.charAt(i) == '\r') {
        return text.charAt(i + 1) == '\n' ? i : MALFORMED;
      }
    }
    return INCOMPLETE;
  }

  /** A length, -1 for nil, or {@link #MALFORMED}. */
  private static int length(CharSequence text, int from, int to) {
    String digits = text.subSequence(from, to).toString();
    boolean isLength =
        !digits.isEmpty()
            && digits.length() <= LENGTH_DIGITS_MAX
            && digits.chars().allMatch(each -> each >= '0' && each <= '9');
    return isLength || digits.equals("-1") ? Integer.parseInt(digits) : MALFORMED;
  }
}
