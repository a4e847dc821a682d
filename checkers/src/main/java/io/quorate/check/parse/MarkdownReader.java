package io.quorate.check.parse;

import io.quorate.check.history.MalformedHistory;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.CharBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Extracts a Markdown code block. Earlier lines become blank, which preserves line numbers. */
final class MarkdownReader extends Reader {
  private static final int AHEAD_CHARS = 1 << 13;

  private static final Pattern FENCE = Pattern.compile("\\s*(`{3,}|~{3,})[^`~]*");

  /** A line that looks like an event; no opening fence is expected after one. */
  private static final Pattern EVENT =
      Pattern.compile("\\s*[\\[{(].*|.*\\s:(invoke|ok|fail|info)(\\s.*)?");

  private final String name;
  private final BufferedReader text;
  private boolean isDecided;
  private boolean isFenced;
  private boolean hasEnded;
  private String fence = "";
  private long number;
  private Reader line = new StringReader("");

  MarkdownReader(String name, Reader text) {
    this.name = name;
    this.text = new BufferedReader(text, AHEAD_CHARS);
  }

  @Override
  public int read(char[] target, int offset, int length) throws IOException {
    if (!isDecided) {
      isDecided = true;
      isFenced = hasFence();
      if (isFenced) {
        line = new StringReader(blankUpToFence());
      }
    }
    if (!isFenced) {
      return text.read(target, offset, length);
    }
    int got = line.read(target, offset, length);
    while (got < 0 && !hasEnded) {
      String next = nextLine();
      if (next == null || closes(next)) {
        hasEnded = true;
        requireNoOther();
      } else {
        line = new StringReader(next + "\n");
        got = line.read(target, offset, length);
      }
    }
    return got;
  }

  private boolean hasFence() throws IOException {
    return peek(text, AHEAD_CHARS)
        .lines()
        .filter(each -> FENCE.matcher(each).matches() || EVENT.matcher(each).matches())
        .findFirst()
        .filter(each -> FENCE.matcher(each).matches())
        .isPresent();
  }

  private String blankUpToFence() throws IOException {
    StringBuilder blank = new StringBuilder();
    Matcher opening;
    do {
      opening = FENCE.matcher(String.valueOf(nextLine()));
      blank.append('\n');
    } while (!opening.matches());
    fence = opening.group(1);
    return blank.toString();
  }

  private @Nullable String nextLine() throws IOException {
    number++;
    return text.readLine();
  }

  private boolean closes(String next) {
    String end = next.strip();
    return end.startsWith(fence) && end.chars().allMatch(c -> c == fence.charAt(0));
  }

  /** Rejects a second block, because checking half of a history could give a wrong verdict. */
  private void requireNoOther() throws IOException {
    for (String next = nextLine(); next != null; next = nextLine()) {
      if (FENCE.matcher(next).matches()) {
        throw new MalformedHistory(
            name, number, "a second block of Markdown code; keep only one of them");
      }
    }
  }

  @Override
  public void close() throws IOException {
    text.close();
  }

  /** Returns up to {@code chars} characters without consuming them. */
  static String peek(BufferedReader text, int chars) throws IOException {
    CharBuffer ahead = CharBuffer.allocate(chars);
    text.mark(chars);
    int got = 0;
    while (got >= 0 && ahead.hasRemaining()) {
      got = text.read(ahead);
    }
    text.reset();
    return ahead.flip().toString();
  }
}
