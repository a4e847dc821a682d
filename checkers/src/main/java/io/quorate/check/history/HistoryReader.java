package io.quorate.check.history;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.text.TextBytes;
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
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads histories in EDN, JSON or Jepsen's log format, detected from the content. {@code
 * docs/test/checkers.md} specifies the formats. Bad input causes a {@link MalformedHistory}.
 *
 * <p>Events are ordered by {@code index}, or else by line; {@link TimeOrder} detects timestamps
 * that disagree with the line order. Events of a named process, such as Jepsen's nemesis, become
 * {@link Annotation}s. The {@code name} parameters label the input in error messages.
 *
 * <p><b>Keys.</b> A history is checked per key if its events have a {@code key} field or all its
 * values are pairs {@code [key value]}. A cas may also be {@code [key from to]}. {@code {"key": k,
 * "value": v}} counts as a pair, and so does {@code {k v}} if other calls ask for {@code k}. Reads,
 * dequeues and deletes may give just the key, and read results may omit it. If reads are invoked
 * with nil, pairs are the values of a single register; an invalid verdict says whether the history
 * would pass per key.
 *
 * <p><b>Errors</b> are reported in one line with file, line number and reason. Besides bad syntax,
 * the reader rejects:
 *
 * <ul>
 *   <li>a completion with a different key, value or transaction than its invocation. An update may
 *       repeat its argument, return nil, or return a reply such as {@code "OK"}, a revision or the
 *       previous value. A number counts as a reply to a delete, and {@code [key n]} as a reply to a
 *       keyed cas unless it could be another {@code [from to]}. In an {@code info}, text counts as
 *       the reason for the crash, and an add may report 0 or -1;
 *   <li>a write or add whose value appears only in its completion;
 *   <li>an invocation or {@code ok} in a log or a vector with more than one value, such as {@code 0
 *       :invoke :write x 1} or {@code 0 :ok :cas [1 2] false};
 *   <li>a call without a key among {@code [key value]} calls; reads without a {@code key} field if
 *       all updates have one, or the reverse;
 *   <li>a key or value that appears with two types, such as 5 written and {@code "5"} read;
 *   <li>an event with its result in a field such as {@code result} instead of {@code value};
 *   <li>a scalar that is read back inside a list or map, for example with its revision;
 *   <li>a read of several keys outside a transaction;
 *   <li>a result {@code [1 2]} for key 1 that could be either a key and a value or two values.
 * </ul>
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
    return opened(
        file,
        bytes -> {
          History registers =
              keying == Keying.DETECT ? readLargeRegisters(file, answers, fields) : null;
          return registers == null
              ? read(file.toString(), bytes, keying, answers, fields)
              : registers;
        });
  }

  /** Reads a file, and also tells which clients it names. */
  public static ClientLog readLog(Path file, Answers answers, FieldNames fields) {
    return opened(
        file,
        bytes -> {
          History registers = readLargeRegisters(file, answers, fields);
          if (registers != null) {
            return ClientLog.ofNumberedClients(registers);
          }
          EventSink sink = new EventSink(file.toString(), answers.rules(), fields.rules());
          Parsers.history(TextBytes.reader(bytes), sink);
          return new ClientLog(Guesses.history(sink, Keying.DETECT), sink.clients());
        });
  }

  /**
   * Reads the logs of several clients as one history, in the order of their times. A process number
   * that occurs in two files stands for two processes.
   */
  public static History readJoined(
      String name, List<Path> files, Answers answers, FieldNames fields) {
    EventSink sink = new EventSink(name, answers.rules(), fields.rules());
    for (Path file : files) {
      sink.beginLog(file.toString());
      var _ =
          opened(
              file,
              bytes -> {
                Parsers.history(TextBytes.reader(bytes), sink);
                return sink;
              });
    }
    sink.endLogs();
    return Guesses.history(sink, Keying.DETECT);
  }

  private interface Content<T> {
    T read(InputStream bytes) throws IOException;
  }

  private static <T> T opened(Path file, Content<T> content) {
    String name = file.toString();
    if (name.isEmpty()) {
      throw new MalformedHistory("\"\"", 0, "the name of the file is empty");
    }
    if (Files.isDirectory(file)) {
      throw new MalformedHistory(name, 0, "is a directory; name a file in it");
    }
    try (InputStream bytes = Files.newInputStream(file)) {
      return content.read(bytes);
    } catch (NoSuchFileException e) {
      throw new MalformedHistory(name, 0, FileErrors.of(file, e));
    } catch (IOException e) {
      throw new MalformedHistory(name, 0, "cannot be read: " + FileErrors.of(file, e));
    }
  }

  private static @Nullable History readLargeRegisters(Path file, Answers answers, FieldNames fields)
      throws IOException {
    if (!answers.rules().functions().isEmpty() || !fields.rules().isEmpty()) {
      return null;
    }
    long size = Files.isRegularFile(file) ? Files.size(file) : 0;
    if (size < LARGE_BYTES) {
      return null;
    }
    try (InputStream bytes = Files.newInputStream(file)) {
      return RegisterHistory.read(bytes, size);
    }
  }

  /** Reads a plain or gzipped stream in UTF-8, or with a byte-order mark. */
  public static History read(String name, InputStream bytes, Keying keying) {
    return read(name, bytes, keying, Answers.NONE, FieldNames.NONE);
  }

  /** Reads a stream, with the user's definitions of replies and fields. */
  public static History read(
      String name, InputStream bytes, Keying keying, Answers answers, FieldNames fields) {
    try {
      return read(name, TextBytes.reader(bytes), keying, answers, fields);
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
