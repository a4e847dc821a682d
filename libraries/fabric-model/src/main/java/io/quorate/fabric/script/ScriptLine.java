package io.quorate.fabric.script;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Units;
import io.quorate.base.text.Printable;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One request for a real server, as files, histories and explanations write it.
 *
 * @param body the request, with backslash escapes
 */
public record ScriptLine(String body, List<Mark> marks) {
  /** The function name of such a request in a history, unless a model checks the answer. */
  public static final String SEND = "send";

  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:[\\\\rntc]|x\\p{XDigit}{2})");
  private static final String LETTERS = "\\rnt";
  private static final String ESCAPED = "\\\r\n\t";

  /** Of so many requests, one is reset, one is followed by a shutdown, and so on. */
  private static final int LOTS = 32;

  private static final long PAUSE_NS_MIN = 250_000;
  private static final int PAUSE_SCALES = 8;

  public ScriptLine {
    marks = List.copyOf(marks);
  }

  /** Reads a line that is known to be valid. */
  public static ScriptLine parse(String text) {
    return parse(text, (problem, remedy) -> BadFile.whole(text, problem, remedy));
  }

  public static ScriptLine parse(String text, Units.Complaint complaint) {
    Matcher escape = ESCAPE.matcher(text);
    int at = text.indexOf('\\');
    while (at >= 0 && !text.startsWith(Mark.START, at)) {
      if (!escape.region(at, text.length()).lookingAt()) {
        throw complaint.bad(
            "unknown escape at " + Printable.quoted(text.substring(at)),
            "write \\\\ for a backslash, or one of \\r, \\n, \\t, \\xNN and \\c");
      }
      at = text.indexOf('\\', escape.end());
    }
    String body = at < 0 ? text : text.substring(0, at);
    List<Mark> marks = new ArrayList<>();
    for (int from = body.length(), end; from < text.length(); from = end + 1) {
      end = text.indexOf('}', from);
      if (end < 0 || !text.startsWith(Mark.START, from)) {
        throw complaint.bad(
            Printable.quoted(text.substring(from)) + " is not a mark",
            "write marks such as \\{close} at the very end of the line");
      }
      marks.add(Mark.parse(text.substring(from + Mark.START.length(), end), complaint));
    }
    return new ScriptLine(body, marks);
  }

  /** The line for a request of a test, in which a backslash has no meaning. */
  public static ScriptLine ofLiteral(String request) {
    return new ScriptLine(request.replace("\\", "\\\\"), List.of());
  }

  /** The reverse of {@link #ofLiteral}. */
  public String literal() {
    return body.replace("\\\\", "\\");
  }

  /** The line that sends exactly these bytes. */
  public static ScriptLine of(byte[] bytes, boolean isTcp) {
    boolean endsALine = bytes.length > 0 && bytes[bytes.length - 1] == '\n';
    return new ScriptLine(
        escaped(bytes, bytes.length) + (isTcp && !endsALine ? "\\c" : ""), List.of());
  }

  /** The bytes as printable ASCII. Three dots stand for those beyond the limit. */
  public static String escaped(byte[] bytes, int bytesMax) {
    StringBuilder text = new StringBuilder();
    for (int at = 0; at < Math.min(bytes.length, bytesMax); at++) {
      int letter = ESCAPED.indexOf(bytes[at]);
      if (letter >= 0) {
        text.append('\\').append(LETTERS.charAt(letter));
      } else if (bytes[at] >= ' ' && bytes[at] <= '~') {
        text.append((char) bytes[at]);
      } else {
        text.append("\\x").append(HexFormat.of().toHexDigits(bytes[at]));
      }
    }
    return text + (bytes.length > bytesMax ? "..." : "");
  }

  /** Reverses {@link #escaped}, with a character for each byte. All other text stays as it is. */
  public static String unescaped(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(escape ->
            switch (text.charAt(escape.start() + 1)) {
              case 'x' ->
                  Matcher.quoteReplacement(
                      Character.toString(
                          HexFormat.fromHexDigits(text, escape.end() - 2, escape.end())));
              case 'r' -> "\r";
              case 'n' -> "\n";
              case 't' -> "\t";
              case 'c' -> "";
              default -> Matcher.quoteReplacement("\\");
            });
  }

  /** What the client sends. TCP adds a newline, unless the body ends with the escape n or c. */
  public byte[] bytes(boolean isTcp) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int copied = 0;
    char letter = ' ';
    for (Matcher escape = ESCAPE.matcher(body); escape.find(); copied = escape.end()) {
      out.writeBytes(body.substring(copied, escape.start()).getBytes(StandardCharsets.UTF_8));
      letter = body.charAt(escape.start() + 1);
      if (letter == 'x') {
        out.write(HexFormat.fromHexDigits(body, escape.end() - 2, escape.end()));
      } else if (letter != 'c') {
        out.write(ESCAPED.charAt(LETTERS.indexOf(letter)));
      }
    }
    out.writeBytes(body.substring(copied).getBytes(StandardCharsets.UTF_8));
    if (isTcp && !(copied == body.length() && (letter == 'n' || letter == 'c'))) {
      out.write('\n');
    }
    return out.toByteArray();
  }

  /** The first mark of this kind; null if there is none. */
  public @Nullable Mark mark(Mark.Kind kind) {
    return marks.stream().filter(each -> each.kind() == kind).findFirst().orElse(null);
  }

  public boolean has(Mark.Kind kind) {
    return mark(kind) != null;
  }

  /** True if the client's next request needs a new connection. */
  public boolean endsConnection() {
    return has(Mark.Kind.CLOSE) || has(Mark.Kind.SHUTDOWN) || has(Mark.Kind.RESET);
  }

  /** Adds a mark, unless the line has one of that kind. */
  public ScriptLine with(Mark mark) {
    return has(mark.kind())
        ? this
        : new ScriptLine(body, Stream.concat(marks.stream(), Stream.of(mark)).toList());
  }

  public ScriptLine without(Mark mark) {
    return new ScriptLine(body, marks.stream().filter(each -> !each.equals(mark)).toList());
  }

  /**
   * Adds a random mark to about one in three requests on a connection.
   *
   * @param length of the request, in bytes
   */
  public ScriptLine disturbed(RandomGenerator random, int length, Predicate<Mark.Kind> isAllowed) {
    int inside = 1 + random.nextInt(Math.max(1, length - 1));
    long pauseNs = PAUSE_NS_MIN << random.nextInt(PAUSE_SCALES);
    Mark mark =
        switch (random.nextInt(LOTS)) {
          case 0 -> new Mark(Mark.Kind.RESET, random.nextBoolean() ? inside : length, pauseNs);
          case 1 -> Mark.Kind.SHUTDOWN.mark();
          case 2, 3 -> new Mark(Mark.Kind.SLOW, 0, 2 * pauseNs);
          case 4, 5 -> Mark.Kind.NOWAIT.mark();
          case 6, 7, 8, 9 -> new Mark(Mark.Kind.SPLIT, inside, pauseNs);
          default -> null;
        };
    return mark != null && isAllowed.test(mark.kind()) ? with(mark) : this;
  }

  @Override
  public String toString() {
    return marks.stream().map(Mark::toString).collect(Collectors.joining("", body, ""));
  }
}
