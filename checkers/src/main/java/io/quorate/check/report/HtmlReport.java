package io.quorate.check.report;

import io.quorate.base.disk.AtomicFile;
import io.quorate.check.history.History;
import io.quorate.check.txn.Judgement;
import io.quorate.check.verdict.Verdict;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Writes a history and its verdict as a self-contained HTML timeline that makes no network
 * requests. A page of 100,000 operations takes a few megabytes.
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
    write(file, title, new TimelineJson(history).of(verdict, stretch));
  }

  /** Writes the page of a judgement of transactions, a bank, a counter or a set. */
  public static void write(Path file, History history, String title, Judgement judgement) {
    write(file, title, new TimelineJson(history).of(judgement));
  }

  private static void write(Path file, String title, AtomicFile.Content data) {
    AtomicFile.write(file, out -> page(out, title, data));
  }

  private static void page(Writer out, String title, AtomicFile.Content data) throws IOException {
    String page = resource("page.html").replace("@TITLE@", escaped(title));
    int style = page.indexOf("@STYLE@");
    int json = page.indexOf("@DATA@");
    int script = page.indexOf("@SCRIPT@");
    out.write(page.substring(0, style));
    out.write(resource("page.css"));
    out.write(page.substring(style + "@STYLE@".length(), json));
    data.write(out);
    out.write(page.substring(json + "@DATA@".length(), script));
    out.write(resource("page.js"));
    out.write(page.substring(script + "@SCRIPT@".length()));
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = HtmlReport.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new AssertionError(name + " is missing beside its class");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("@", "&#64;");
  }
}
