package io.quorate.check.history;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.UncheckedIo;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;

/**
 * Writes one event per line, as EDN for Jepsen's tools or as JSON. {@link HistoryReader} reads
 * both. Files are replaced atomically, and I/O errors are {@link UncheckedIOException}s.
 *
 * <p>EDN puts the key into the value as {@code [k v]}, and renumbers a process that continues after
 * a crash, as Knossos requires. JSON has a {@code key} field and writes keywords as strings. A
 * position goes into the completion, or into the invocation if there is no completion.
 */
public final class HistoryWriter {
  private HistoryWriter() {}

  public static void writeEdn(History history, Path file) {
    AtomicFile.write(file, out -> EdnWriter.write(history, out));
  }

  /** Writes EDN maps, one per line; does not close {@code out}. */
  public static void writeEdn(History history, Appendable out) {
    EdnWriter.write(history, out);
  }

  public static void writeJsonLines(History history, Path file) {
    AtomicFile.write(file, out -> JsonWriter.write(history, out));
  }

  /** Writes JSON objects, one per line; does not close {@code out}. */
  public static void writeJsonLines(History history, Writer out) {
    UncheckedIo.run(() -> JsonWriter.write(history, out));
  }
}
