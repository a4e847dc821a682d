package io.quorate.check.parse;

import java.io.IOException;
import java.io.Reader;
import java.util.Arrays;

/**
 * Replaces the Unicode spaces, line ends and curly quotes of pasted text, and stray backticks, with
 * ASCII. Strings are left alone, but end with their line so that a stray quote does no harm.
 */
final class PunctuationReader extends Reader {
  private static final char NEXT_LINE = '\u0085';
  private static final char ZERO_WIDTH_SPACE = '\u200B';
  private static final char WORD_JOINER = '\u2060';
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  /** The DOS end-of-file marker. */
  private static final char SUBSTITUTE = '\u001A';

  private static final boolean[] PLAIN = plainChars();

  private final Reader text;

  private static final String CURLY_QUOTES = "\u201C\u201D\u201E\u201F\u00AB\u00BB";

  private boolean isInString;
  private boolean isCurly;
  private boolean isEscaped;
  private boolean isLineBlank = true;

  PunctuationReader(Reader text) {
    this.text = text;
  }

  @Override
  public int read(char[] target, int offset, int length) throws IOException {
    int got = text.read(target, offset, length);
    if (got > 0) {
      replace(target, firstLineToScan(target, offset, offset + got), offset + got);
    }
    return got;
  }

  /**
   * Skips whole lines of plain ASCII, which need no change. Returns the last line feed among them,
   * which resets the state.
   */
  private static int firstLineToScan(char[] chars, int from, int to) {
    int at = from;
    while (at < to && PLAIN[chars[at]]) {
      at++;
    }
    do {
      at--;
    } while (at > from && chars[at] != '\n');
    return Math.max(at, from);
  }

  private static boolean[] plainChars() {
    boolean[] plain = new boolean[Character.MAX_VALUE + 1];
    Arrays.fill(plain, ' ', '~' + 1, true);
    plain['\n'] = true;
    plain['\t'] = true;
    plain['`'] = false;
    return plain;
  }

  private void replace(char[] target, int from, int to) {
    // Hot loop: locals are faster than fields.
    boolean inString = isInString;
    boolean curly = isCurly;
    boolean escaped = isEscaped;
    boolean lineBlank = isLineBlank;
    for (int at = from; at < to; at++) {
      char c = target[at];
      if (c == '\n') {
        inString = false;
        curly = false;
        escaped = false;
        lineBlank = true;
      } else if (escaped) {
        escaped = false;
      } else if (c == '"') {
        inString = !inString;
        curly = false;
        lineBlank = false;
      } else if (c == '\\') {
        escaped = true;
        lineBlank = false;
      } else if (c > '~' && (curly || !inString) && CURLY_QUOTES.indexOf(c) >= 0) {
        target[at] = '"';
        inString = !inString;
        curly = inString;
        lineBlank = false;
      } else if (c != ' ' && !inString) {
        if (c < ' ' || c > '~' || c == '`') {
          c = plain(c, lineBlank);
          target[at] = c;
        }
        lineBlank = c == '\n' || (lineBlank && (c == ' ' || c == '\t'));
      }
    }
    isInString = inString;
    isCurly = curly;
    isEscaped = escaped;
    isLineBlank = lineBlank;
  }

  private static char plain(char c, boolean lineBlank) {
    return switch (c) {
      case '`' -> lineBlank ? ' ' : c;
      case NEXT_LINE, '\u2028', '\u2029' -> '\n';
      case '\f', '\u000B', SUBSTITUTE, ZERO_WIDTH_SPACE, WORD_JOINER, BYTE_ORDER_MARK -> ' ';
      default -> Character.isSpaceChar(c) ? ' ' : c;
    };
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
