package io.quorate.check.parse;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Detects the format of a history from its beginning. */
enum HistoryFormat {
  EDN,
  JSON,
  LOG;

  /** A line that is nothing but a comment: of EDN, of C, or, unless it is tagged, of a shell. */
  private static final Pattern COMMENT = Pattern.compile("[\\s,]*(;|//|#).*", Pattern.DOTALL);

  /** What a logger puts in brackets before its words. */
  private static final Pattern BRACKETS_THEN_WORDS =
      Pattern.compile("\\s*(\\[[^\\[\\]{}()\"]*]\\s*)+[\\p{Alnum}<:-].*");

  /** A tag has a name, and a value in brackets behind it. */
  private static final Pattern TAGGED =
      Pattern.compile("[\\s,]*#([\\p{L}:][^\\s\\[\\](){}\",;]*\\s*[\\[({\"]|[{_]).*");

  /** Returns null if the text contains only comments. */
  static @Nullable HistoryFormat of(String beginning) {
    int at = 0;
    while (at < beginning.length()) {
      int newline = beginning.indexOf('\n', at);
      int end = newline < 0 ? beginning.length() : newline;
      String line = beginning.substring(at, end);
      boolean comment = COMMENT.matcher(line).matches() && !TAGGED.matcher(line).matches();
      if (!comment && !line.replace(',', ' ').isBlank()) {
        return of(line, beginning, at);
      }
      at = end + 1;
    }
    return null;
  }

  private static HistoryFormat of(String line, String text, int lineAt) {
    int at = skipBlankAndComments(text, lineAt);
    int next = skipBlankAndComments(text, at + 1);
    char second = next < text.length() ? text.charAt(next) : ' ';
    return switch (text.charAt(at)) {
      case '{' -> second == '"' || second == '}' ? JSON : EDN;
      case '[' -> {
        if (BRACKETS_THEN_WORDS.matcher(line).matches()) {
          yield LOG;
        }
        yield second == '{' ? inside(text, next) : EDN;
      }
      case '#', '(', ')', ']', '}' -> EDN;
      default -> LOG;
    };
  }

  /** A map of EDN begins with a keyword, an object of JSON with a string. */
  private static HistoryFormat inside(String text, int brace) {
    int at = skipBlankAndComments(text, brace + 1);
    return at < text.length() && text.charAt(at) == '"' ? JSON : EDN;
  }

  private static int skipBlankAndComments(String text, int from) {
    int at = from;
    while (at < text.length()) {
      char c = text.charAt(at);
      if (c == ';') {
        int end = text.indexOf('\n', at);
        at = end < 0 ? text.length() : end;
      } else if (Character.isWhitespace(c) || c == ',') {
        at++;
      } else {
        break;
      }
    }
    return at;
  }
}
