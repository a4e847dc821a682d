package io.quorate.check.history;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.text.TextBytes;
import io.quorate.base.text.UnsupportedCompression;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Reads histories in EDN, JSON or Jepsen's log format, detected from the content. {@code
 * docs/checkers.md} specifies the formats. Bad input causes a {@link MalformedHistory}.
 *
 * <p>Events are ordered by {@code index}, or else by line; {@link TimeOrder} detects timestamps
 * that disagree with the line order. Events of a named process, such as Jepsen's nemesis, become
 * {@link Annotation}s. The {@code name} parameters label the input in error messages.
 */
public final class HistoryReader {
  private static final int LOOK_AHEAD_CHARS = 1 << 16;
  private static final Pattern PYTHON = Pattern.compile("\\s*\\[?\\s*\\{\\s*'");

  private HistoryReader() {}

  /** Reads a plain or gzipped file and detects whether its values are keyed. */
  public static History read(Path file) {
    return read(file, Keying.DETECT);
  }

  /** Reads a plain or gzipped file. */
  public static History read(Path file, Keying keying) {
    return read(file, keying, Answers.NONE, FieldNames.NONE);
  }

  /** Reads a file, with the user's definitions of replies and fields. */
  public static History read(Path file, Keying keying, Answers answers, FieldNames fields) {
    String name = file.toString();
    if (name.isEmpty()) {
      throw new MalformedHistory("\"\"", 0, "the name of the file is empty");
    }
    if (Files.isDirectory(file)) {
      throw new MalformedHistory(name, 0, "is a directory; name a file in it");
    }
    try (InputStream bytes = Files.newInputStream(file)) {
      return read(name, bytes, keying, answers, fields);
    } catch (NoSuchFileException e) {
      throw new MalformedHistory(name, 0, FileErrors.of(file, e));
    } catch (IOException e) {
      throw new MalformedHistory(name, 0, "cannot be read: " + FileErrors.of(file, e));
    }
  }

  /** Reads a plain or gzipped stream in any encoding that {@link TextBytes} detects. */
  public static History read(String name, InputStream bytes, Keying keying) {
    return read(name, bytes, keying, Answers.NONE, FieldNames.NONE);
  }

  /** Reads a stream, with the user's definitions of replies and fields. */
  public static History read(
      String name, InputStream bytes, Keying keying, Answers answers, FieldNames fields) {
    try {
      return read(name, TextBytes.reader(bytes), keying, answers, fields);
    } catch (UnsupportedCompression e) {
      throw new MalformedHistory(name, 0, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new MalformedHistory(name, 0, "cannot be read: " + e.getMessage());
    }
  }

  /** Reads text. */
  public static History read(String name, Reader text, Keying keying) {
    return read(name, text, keying, Answers.NONE, FieldNames.NONE);
  }

  /** Reads text, with the user's definitions of replies and fields. */
  public static History read(
      String name, Reader text, Keying keying, Answers answers, FieldNames fields) {
    EventSink sink = new EventSink(name, answers, fields);
    try {
      BufferedReader reader =
          new BufferedReader(
              new PunctuationReader(new MarkdownReader(name, text)), LOOK_AHEAD_CHARS);
      switch (detect(reader, name)) {
        case EDN -> new EdnHistory(new Source(name, reader), sink).read();
        case JSON -> new JsonHistory(reader, sink).read();
        case LOG -> new LogHistory(reader, sink).read();
      }
    } catch (IOException e) {
      throw new MalformedHistory(name, 0, "cannot be read: " + e.getMessage());
    }
    History parsed = MicroOps.withWholeReads(sink.history());
    CompletionCheck.requireClearCas(parsed, answers, name);
    History keyed = MicroOps.normalizeNames(KeyedValues.split(parsed, keying, name));
    EchoCheck.requireConsistent(keyed, answers, name);
    History history = ReplyNormalizer.known(keyed, answers, name);
    EchoCheck.requireArguments(history, name);
    WrappedValues.requireNone(history, name);
    CompletionCheck.requireSameKeys(history, name);
    return Drains.taken(history).withRekeyed(sink.rekeyed(history));
  }

  private static HistoryFormat detect(BufferedReader reader, String name) throws IOException {
    String beginning = MarkdownReader.peek(reader, LOOK_AHEAD_CHARS);
    if (PYTHON.matcher(beginning).lookingAt()) {
      throw new MalformedHistory(
          name, 0, "has dictionaries as Python prints them; write them by json.dumps");
    }
    HistoryFormat format = HistoryFormat.of(beginning);
    if (format == null) {
      throw new MalformedHistory(name, 0, "holds no events");
    }
    return format;
  }
}
