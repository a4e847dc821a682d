package io.quorate.check.parse;

import io.quorate.base.text.Lookalikes;
import io.quorate.check.guess.EventSink;
import io.quorate.check.guess.RawEvent;
import io.quorate.check.history.Edn;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.MalformedHistory;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses an EDN history: event maps or {@code [process type f value]}, optionally in a vector. */
final class EdnHistory {
  private static final int TUPLE_MIN = 3;

  private final Source source;
  private final EdnReader edn;
  private final EventSink sink;
  private final RawEvent raw;
  private final EdnFastPath fastPath;

  EdnHistory(Source source, EventSink sink) {
    this.source = source;
    this.edn = new EdnReader(source);
    this.sink = sink;
    this.raw = sink.newRawEvent();
    this.fastPath = new EdnFastPath(source, sink);
  }

  void read() throws IOException {
    while (edn.peekForm() != Source.END) {
      element();
    }
  }

  private void element() throws IOException {
    int c = edn.peekForm();
    switch (c) {
      case '{' -> event();
      case '[' -> vector(']');
      case '(' -> vector(')');
      case '#' -> tagged();
      case '/' -> comment();
      case 0 ->
          throw source.malformed(
              "zero bytes, which a crash can leave in a file; remove them if no event is missing");
      case ')', ']', '}' ->
          throw source.malformed(
              "an unexpected " + (char) c + " where an event must be a map; is a bracket missing?");
      default -> {
        String found = Lookalikes.in(Character.toString(c));
        throw source.malformed(
            found != null
                ? found + "; type the line again"
                : "an event must be a map such as {:process 0, :type :invoke, :f :read, :value nil}");
      }
    }
  }

  /** Skips the tag that newer Jepsen puts before an event, or a shell-style comment. */
  private void tagged() throws IOException {
    source.read();
    int c = source.peek();
    if (c == '_') {
      edn.dispatch();
    } else if (c == '#' || c == '!' || c <= ' ') {
      edn.skipLine();
    } else {
      edn.skipTag();
      int next = edn.peekForm();
      if (next != '{' && next != '[' && next != '(') {
        edn.skipLine();
      }
    }
  }

  /** Accepts {@code //} comments between events, although EDN has none. */
  private void comment() throws IOException {
    source.read();
    if (source.peek() != '/') {
      throw source.malformed("an unexpected / where an event must be a map");
    }
    edn.skipLine();
  }

  private void vector(char end) throws IOException {
    long line = source.line();
    edn.open();
    while (!edn.close(end)) {
      int c = edn.peekForm();
      if (c == '{' || c == '#' || c == '[' || c == '(') {
        element();
      } else {
        tuple(line, end);
        return;
      }
    }
  }

  private void tuple(long line, char end) throws IOException {
    raw.clear(line);
    List<String> fields = List.of("process", "type", "f", "value", "error");
    int count = 0;
    while (!edn.close(end)) {
      Object content = edn.read();
      if (count < fields.size()) {
        raw.set(fields.get(count), content);
      }
      count++;
    }
    if (count < TUPLE_MIN) {
      throw new MalformedHistory(
          sink.file(), line, "an event must be a map, or [process type f value]");
    }
    sink.acceptVector(raw);
  }

  private void event() throws IOException {
    if (sink.hasUsualFields() && fastPath.read()) {
      return;
    }
    raw.clear(source.line());
    edn.open();
    while (!edn.close('}')) {
      Object field = edn.form();
      if (!(field instanceof EdnReader.Discarded)) {
        Object content = edn.valueOf(field);
        if (!raw.set(name(field), content)) {
          throw source.malformed("an event has " + Edn.print(field) + " twice; remove one of them");
        }
      }
    }
    sink.accept(raw);
  }

  private static String name(@Nullable Object field) {
    return switch (field) {
      case Keyword k -> k.name();
      case String s -> s;
      case null, default -> "";
    };
  }
}
