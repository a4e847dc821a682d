package io.quorate.cli;

import io.quorate.base.text.Printable;
import io.quorate.fabric.report.Document;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;

/**
 * Standard output, which may fail at any time: a closed pipe, a full disk. {@link #print} then does
 * nothing, so that the verb finishes with its own exit code. The {@link Writer} methods throw, to
 * stop long output.
 */
final class StandardOutput extends Writer {

  private static final String PIPE_CLOSED = "Broken pipe";

  private final Writer out;
  private final Charset charset;
  private @Nullable IOException failure;
  private @Nullable Document latest;

  StandardOutput(OutputStream stream, Charset charset) {
    this.out = new OutputStreamWriter(stream, charset);
    this.charset = charset;
  }

  /** Writes text and flushes; never throws. */
  void print(String words) {
    printExactly(Printable.ofWords(words, charset));
  }

  /** Writes JSON and flushes; never throws. */
  void printJson(String json) {
    printExactly(json);
  }

  /** The last document that was printed, for a verb that calls another. */
  @Nullable Document latest() {
    return latest;
  }

  void print(Document document, boolean asJson) {
    latest = document;
    if (asJson) {
      printJson(document.json());
    } else {
      print(document.text());
    }
  }

  private void printExactly(String text) {
    try {
      write(text);
      flush();
    } catch (IOException e) {
      // Main reports the failure at the end.
      assert failure != null : "every failure is remembered";
    }
  }

  @Override
  public void write(char[] chars, int offset, int length) throws IOException {
    String text = Printable.of(new String(chars, offset, length), charset);
    guard(() -> out.write(text));
  }

  @Override
  public void flush() throws IOException {
    guard(out::flush);
  }

  @Override
  public void close() throws IOException {
    flush();
  }

  private interface Writing {
    void run() throws IOException;
  }

  private void guard(Writing writing) throws IOException {
    if (failure != null) {
      throw failure;
    }
    try {
      writing.run();
    } catch (IOException e) {
      failure = e;
      throw e;
    }
  }

  boolean hasFailed() {
    return failure != null;
  }

  /** The write error; null if there was none, or if the pipe was closed. */
  @Nullable String complaint() {
    if (failure == null) {
      return null;
    }
    String message = String.valueOf(failure.getMessage());
    return message.contains(PIPE_CLOSED) ? null : message;
  }

  /** True if the output encoding has these characters. */
  boolean canShow(String characters) {
    return charset.newEncoder().canEncode(characters);
  }
}
