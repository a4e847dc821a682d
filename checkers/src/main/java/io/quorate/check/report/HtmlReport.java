package io.quorate.check.report;

import io.quorate.check.history.History;
import io.quorate.check.model.Model;
import io.quorate.check.txn.Judgement;
import io.quorate.check.verdict.Verdict;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Writes a history and its verdict as a self-contained HTML page that makes no network requests. A
 * page of 100,000 operations takes about two megabytes.
 *
 * <p>The file is replaced atomically, symbolic links are followed, and only regular files are
 * overwritten. I/O errors are {@link UncheckedIOException}s.
 */
public final class HtmlReport {
  private HtmlReport() {}

  /** Writes the page for a linearizability verdict. */
  public static void write(Path file, History history, String title, Verdict verdict) {
    write(file, history, title, verdict, null);
  }

  /** Also highlights a window from {@link FailingStretch#of}, unless it is null. */
  public static void write(
      Path file, History history, String title, Verdict verdict, @Nullable FailingStretch stretch) {
    HistoryPart.writePage(file, history, title, Findings.of(verdict, stretch, null));
  }

  /** Also shows the state of the model that gave the verdict, after each step of the order. */
  public static void write(
      Path file,
      History history,
      String title,
      Verdict verdict,
      @Nullable FailingStretch stretch,
      Model<?> model) {
    HistoryPart.writePage(file, history, title, Findings.of(verdict, stretch, model));
  }

  /** Writes the page for a verdict on transactions, a bank, a counter or a set. */
  public static void write(Path file, History history, String title, Judgement judgement) {
    HistoryPart.writePage(file, history, title, Findings.of(judgement));
  }
}
