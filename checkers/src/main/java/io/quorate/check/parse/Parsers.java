package io.quorate.check.parse;

import io.quorate.base.text.TextBytes;
import io.quorate.check.guess.EventSink;
import io.quorate.check.history.MalformedHistory;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.CharBuffer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The entry points of this package. */
public final class Parsers {
  private static final int LOOK_AHEAD_CHARS = 1 << 16;
  private static final Pattern PYTHON = Pattern.compile("\\s*\\[?\\s*\\{\\s*'");

  private Parsers() {}

  /** Detects the format and passes each event to the sink, or throws {@link MalformedHistory}. */
  public static void history(Reader text, EventSink sink) {
    String name = sink.file();
    try {
      BufferedReader reader = new BufferedReader(text, LOOK_AHEAD_CHARS);
      switch (detect(reader, name)) {
        case EDN -> new EdnHistory(new Source(name, reader), sink).read();
        case JSON -> new JsonHistory(reader, sink).read();
        case LOG -> new LogHistory(reader, sink).read();
      }
    } catch (TextBytes.NotText e) {
      throw new MalformedHistory(name, e.line, "is not UTF-8; " + TextBytes.NotText.REMEDY);
    } catch (IOException e) {
      throw new MalformedHistory(name, 0, "cannot be read: " + e.getMessage());
    }
  }

  private static HistoryFormat detect(BufferedReader reader, String name) throws IOException {
    String beginning = peek(reader);
    if (PYTHON.matcher(beginning).lookingAt()) {
      throw new MalformedHistory(
          name, 0, "has Python dictionaries instead of JSON; write them with json.dumps");
    }
    HistoryFormat format = HistoryFormat.of(beginning);
    if (format == null) {
      throw new MalformedHistory(name, 0, "has no events");
    }
    return format;
  }

  private static String peek(BufferedReader text) throws IOException {
    CharBuffer ahead = CharBuffer.allocate(LOOK_AHEAD_CHARS);
    text.mark(LOOK_AHEAD_CHARS);
    int got = 0;
    while (got >= 0 && ahead.hasRemaining()) {
      got = text.read(ahead);
    }
    text.reset();
    return ahead.flip().toString();
  }

  /** Parses exactly one EDN value, or throws {@link IllegalArgumentException}. */
  public static @Nullable Object value(String text) {
    Source source = new Source("value", new StringReader(text));
    EdnReader reader = new EdnReader(source);
    try {
      Object value = reader.read();
      if (reader.peekForm() != Source.END) {
        throw new IllegalArgumentException("there is more text after the first value");
      }
      return value;
    } catch (MalformedHistory e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
