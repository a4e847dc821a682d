package io.quorate.check.parse;

import io.quorate.base.text.Lookalikes;
import io.quorate.check.guess.EventSink;
import io.quorate.check.guess.RawEvent;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.MalformedHistory;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses log lines of the form {@code [logger prefix] process type f value [error]}. */
final class LogHistory {
  private static final Pattern TYPE = Pattern.compile("\\s:((?i)invoke|ok|fail|info)(?=\\s|$)");
  private static final Pattern ANY_TYPE = Pattern.compile("(?i):(invoke|ok|fail|info)\\b");
  private static final Pattern FIRST_WORD = Pattern.compile("\\s*:?(\\S+)");
  private static final Pattern KEYWORD = Pattern.compile(":\\S+");
  private static final Pattern PROCESS = Pattern.compile("-?[0-9]+|:?nemesis");
  private static final Pattern BEGINS_WITH_PROCESS =
      Pattern.compile("\\s*([0-9]+|:nemesis)\\s+[\\w:].*");

  /** Matches a completion whose process is not a number. */
  private static final Pattern COMPLETED =
      Pattern.compile("(?:.*\\s-)?\\s*(\\S+)\\s+:(ok|fail)\\s+:\\S.*");

  /** An invocation in EDN or JSON. The events in Jepsen's printed analysis are indented. */
  private static final Pattern OTHER_FORMAT =
      Pattern.compile("\\{[^{}]*[:\"]type\"?[\\s:]+\"?invoke\\b");

  private static final int WORDS_MAX = 40;

  private final BufferedReader reader;
  private final EventSink sink;
  private final RawEvent raw;
  private final Source rest;
  private final EdnReader edn;
  private boolean hasEvents;

  /** The first line with an event in another format, or 0. */
  private long otherFormatLine;

  LogHistory(BufferedReader reader, EventSink sink) {
    this.reader = reader;
    this.sink = sink;
    this.raw = sink.newRawEvent();
    this.rest = new Source(sink.file(), Reader.of(""));
    this.edn = new EdnReader(rest);
  }

  void read() throws IOException {
    long number = 0;
    String words = "";
    for (String line = reader.readLine(); line != null; line = reader.readLine()) {
      number++;
      read(line, number);
      words = words.isEmpty() ? line.strip() : words;
    }
    if (!hasEvents) {
      throw new MalformedHistory(
          sink.file(),
          0,
          String.format(
              "is not EDN, JSON or a Jepsen log: it begins with '%s'; remove any text before the"
                  + " events",
              words.length() > WORDS_MAX ? words.substring(0, WORDS_MAX) + "…" : words));
    }
    if (otherFormatLine > 0) {
      throw new MalformedHistory(
          sink.file(),
          otherFormatLine,
          "an event in EDN or JSON among log lines; use one format for all events");
    }
  }

  private void read(String line, long number) throws IOException {
    // With another kind of blank, an event would be skipped as any other line of the log.
    String found = Lookalikes.in(line.split("\"", 2)[0]);
    if (found != null && ANY_TYPE.matcher(line).find()) {
      throw new MalformedHistory(sink.file(), number, found + "; type the line again");
    }
    Matcher type = TYPE.matcher(line);
    String process = type.find() ? wordBefore(line, type.start()) : "";
    if (!PROCESS.matcher(process).matches()) {
      requireNonEvent(line, number);
      if (otherFormatLine == 0 && OTHER_FORMAT.matcher(line).lookingAt()) {
        otherFormatLine = number;
      }
      return;
    }
    hasEvents = true;
    raw.clear(number);
    raw.set("process", process(process, number));
    raw.set("type", type.group(1));
    Matcher f = FIRST_WORD.matcher(line).region(type.end(), line.length());
    if (!f.lookingAt()) {
      throw new MalformedHistory(sink.file(), number, "the line ends before its function");
    }
    raw.set("f", f.group(1));
    valueAndError(line.substring(f.end()), number);
    sink.acceptLogLine(raw, type.group(1));
  }

  private static String wordBefore(String line, int end) {
    int to = end;
    while (to > 0 && isSpace(line.charAt(to - 1))) {
      to--;
    }
    int from = to;
    while (from > 0 && !isSpace(line.charAt(from - 1))) {
      from--;
    }
    return line.substring(from, to);
  }

  /** What {@code \s} matches. */
  private static boolean isSpace(char c) {
    return c == ' ' || (c >= '\t' && c <= '\r');
  }

  /** A line that begins like an event but has no type was cut or mistyped. */
  private void requireNonEvent(String line, long number) {
    if (BEGINS_WITH_PROCESS.matcher(line).matches()) {
      throw new MalformedHistory(
          sink.file(),
          number,
          "no :invoke, :ok, :fail or :info after the process; write process type f value");
    }
    Matcher completed = COMPLETED.matcher(line);
    if (completed.matches()) {
      throw new MalformedHistory(
          sink.file(),
          number,
          String.format(
              "process %s is not a whole number, but completes with %s as clients do; number the"
                  + " clients from 0",
              completed.group(1), completed.group(2)));
    }
  }

  private Object process(String word, long number) {
    if (word.endsWith("nemesis")) {
      return new Keyword("nemesis");
    }
    try {
      return Long.parseLong(word);
    } catch (NumberFormatException e) {
      throw new MalformedHistory(sink.file(), number, "process " + word + " is out of range");
    }
  }

  private void valueAndError(String text, long number) throws IOException {
    rest.restart(text, number);
    if (edn.peekForm() == Source.END) {
      return;
    }
    raw.set("value", edn.read());
    raw.set("error", error());
  }

  /** What follows the value is the reason; it need not be EDN. */
  private @Nullable Object error() throws IOException {
    StringBuilder text = new StringBuilder();
    for (int c = rest.read(); c != Source.END; c = rest.read()) {
      text.append((char) c);
    }
    String reason = text.toString().strip();
    // To EDN, a comma is white space.
    reason = reason.startsWith(",") ? reason.substring(1).strip() : reason;
    if (reason.isEmpty()) {
      return null;
    }
    return KEYWORD.matcher(reason).matches() ? new Keyword(reason.substring(1)) : reason;
  }
}
