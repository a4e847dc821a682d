package io.quorate.check.history;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.text.TextBytes;
import io.quorate.base.text.UnsupportedCompression;
import io.quorate.check.guess.EventSink;
import io.quorate.check.guess.Guesses;
import io.quorate.check.parse.Parsers;
import io.quorate.check.parse.RegisterHistory;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Reads histories in EDN, JSON or Jepsen's log format, detected from the content. {@code
 * docs/checkers.md} specifies the formats. Bad input causes a {@link MalformedHistory}.
 *
 * <p>Events are ordered by {@code index}, or else by line; {@link TimeOrder} detects timestamps
 * that disagree with the line order. Events of a named process, such as Jepsen's nemesis, become
 * {@link Annotation}s. The {@code name} parameters label the input in error messages.
 */
public final class HistoryReader {
  private static final int LARGE_BYTES = 1 << 20;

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
      boolean isUsual =
          keying == Keying.DETECT
              && answers.rules().functions().isEmpty()
              && fields.rules().isEmpty();
      History registers = isUsual ? readLargeRegisters(file) : null;
      return registers == null ? read(name, bytes, keying, answers, fields) : registers;
    } catch (NoSuchFileException e) {
      throw new MalformedHistory(name, 0, FileErrors.of(file, e));
    } catch (IOException e) {
      throw new MalformedHistory(name, 0, "cannot be read: " + FileErrors.of(file, e));
    }
  }

  private static @Nullable History readLargeRegisters(Path file) throws IOException {
    long size = Files.isRegularFile(file) ? Files.size(file) : 0;
    if (size < LARGE_BYTES) {
      return null;
    }
    try (InputStream bytes = Files.newInputStream(file)) {
      return RegisterHistory.read(bytes, size);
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
    EventSink sink = new EventSink(name, answers.rules(), fields.rules());
    Parsers.history(text, sink);
    return Guesses.history(sink, keying);
  }
}
