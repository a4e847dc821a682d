package io.quorate.fabric.trace;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.text.Printable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Writes a timeline as JSON lines: an event a line, in the order of time. docs/test/trace.md gives
 * the fields. Every method that writes throws {@link UncheckedIOException} when writing fails. For
 * use by one thread.
 */
public final class TimelineWriter implements TraceLog, AutoCloseable {

  private static final int BUFFER_BYTES = 1 << 16;

  private static final byte[] TIME = utf8("{\"time\":");
  private static final byte[] NODE = utf8(",\"node\":\"");
  private static final byte[] KIND = utf8(",\"kind\":\"");
  private static final byte[] PEER = utf8(",\"peer\":\"");
  private static final byte[] SLOT = utf8(",\"slot\":");
  private static final byte[] BALLOT = utf8(",\"ballot\":\"");
  private static final byte[] TEXT = utf8(",\"text\":\"");
  private static final byte[] SENT = utf8(",\"sent\":");
  private static final byte[] FROM = utf8(",\"from\":\"");
  private static final byte[] TO = utf8(",\"to\":\"");
  private static final byte[] REQUEST = utf8(",\"request\":\"");
  private static final byte[] ROLE = utf8(",\"role\":\"");
  private static final byte[] STATE = utf8(",\"state\":\"");
  private static final byte[] QUOTE = utf8("\"");
  private static final byte[] END = utf8("}\n");

  private final OutputStream out;
  private final boolean gathersLines;

  /** A run writes tens of megabytes, which a {@code Writer} would copy three times. */
  private final byte[] buffer = new byte[BUFFER_BYTES];

  private int size;

  /** Writes to {@code out}, which should be buffered and is closed in the end. */
  public TimelineWriter(Writer out) {
    this(new Decoding(out), false);
  }

  private TimelineWriter(OutputStream out, boolean gathersLines) {
    this.out = out;
    this.gathersLines = gathersLines;
  }

  /** Gives a writer the text of UTF-8 that is written in whole characters. */
  private static final class Decoding extends OutputStream {
    private final Writer out;

    Decoding(Writer out) {
      this.out = out;
    }

    @Override
    public void write(int ascii) throws IOException {
      out.write(ascii);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      out.write(new String(bytes, from, length, StandardCharsets.UTF_8));
    }

    @Override
    public void close() throws IOException {
      out.close();
    }
  }

  /**
   * Writes to a file, which must not exist yet.
   *
   * @throws UncheckedIOException when it exists or cannot be created
   */
  public static TimelineWriter create(Path file) {
    return UncheckedIo.get(() -> new TimelineWriter(TimelineFile.create(file), true));
  }

  @Override
  public boolean isOn() {
    return true;
  }

  @Override
  public void log(TraceEvent event) {
    number(TIME, event.timeNs());
    text(NODE, event.node());
    text(KIND, event.kind().word());
    text(PEER, event.peer());
    if (event.slot() != TraceEvent.NO_SLOT) {
      number(SLOT, event.slot());
    }
    text(BALLOT, event.ballot());
    text(TEXT, event.text());
    TraceEvent.Detail detail = event.detail();
    if (detail.sentNs() >= 0) {
      number(SENT, detail.sentNs());
    }
    text(FROM, detail.from());
    text(TO, detail.to());
    text(REQUEST, detail.request());
    text(ROLE, detail.role());
    text(STATE, detail.state());
    if (gathersLines) {
      put(END);
    } else {
      flushWith(END);
    }
  }

  private void number(byte[] field, long value) {
    put(field);
    put(Long.toString(value).getBytes(StandardCharsets.ISO_8859_1));
  }

  private void text(byte[] field, String value) {
    if (value.isEmpty()) {
      return;
    }
    // This is a mere copy. What it cannot hold becomes a question mark.
    byte[] copy = value.getBytes(StandardCharsets.ISO_8859_1);
    put(field);
    put(isPlain(copy) ? copy : escaped(value));
    put(QUOTE);
  }

  private static boolean isPlain(byte[] text) {
    for (byte c : text) {
      if (c < ' ' || c > '~' || c == '"' || c == '\\' || c == '?') {
        return false;
      }
    }
    return true;
  }

  private static byte[] escaped(String text) {
    return utf8(Printable.visible(text.replace("\\", "\\\\").replace("\"", "\\\"")));
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private void put(byte[] bytes) {
    if (bytes.length > buffer.length - size) {
      flushWith(bytes);
    } else {
      System.arraycopy(bytes, 0, buffer, size, bytes.length);
      size += bytes.length;
    }
  }

  private void flushWith(byte[] last) {
    int filled = size;
    size = 0;
    UncheckedIo.run(() -> {
      out.write(buffer, 0, filled);
      out.write(last);
    });
  }

  @Override
  public void close() {
    try (out) {
      if (size > 0) {
        flushWith(new byte[0]);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
