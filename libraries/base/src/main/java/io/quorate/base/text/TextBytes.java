package io.quorate.base.text;

import static java.util.Objects.requireNonNullElse;
import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_32BE;
import static org.apache.commons.io.ByteOrderMark.UTF_32LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Reads bytes as text: UTF-8, or what their byte-order mark says. Each line end becomes a line
 * feed.
 */
public final class TextBytes extends Reader {
  private static final byte[] GZIP = {0x1f, (byte) 0x8b};

  /** Stands for bytes that are no character. No text has it, since Unicode reserves it. */
  private static final char UNDECODED = '\uFFFF';

  private final Reader decoded;
  private long line = 1;
  private boolean isAfterReturn;

  private TextBytes(Reader decoded) {
    this.decoded = decoded;
  }

  /** The bytes may be gzipped. Reading fails at the first line that is no such text. */
  public static Reader reader(InputStream bytes) throws IOException {
    PushbackInputStream in = new PushbackInputStream(bytes, GZIP.length);
    byte[] first = in.readNBytes(GZIP.length);
    in.unread(first);
    BOMInputStream text =
        BOMInputStream.builder()
            .setInputStream(Arrays.equals(first, GZIP) ? new GZIPInputStream(in) : in)
            .setByteOrderMarks(UTF_8, UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE)
            .get();
    CharsetDecoder decoder =
        Charset.forName(requireNonNullElse(text.getBOMCharsetName(), "UTF-8"))
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .replaceWith(String.valueOf(UNDECODED));
    return new TextBytes(new InputStreamReader(text, decoder));
  }

  @Override
  public int read(char[] target, int offset, int length) throws IOException {
    int got = decoded.read(target, offset, length);
    int to = offset;
    for (int from = offset; from < offset + got; from++) {
      char c = target[from];
      if (c == UNDECODED || (c == 0 && line == 1)) {
        throw new NotText(line);
      }
      if (c != '\n' || !isAfterReturn) {
        target[to++] = c == '\r' ? '\n' : c;
        line += c == '\r' || c == '\n' ? 1 : 0;
      }
      isAfterReturn = c == '\r';
    }
    return got <= 0 ? got : to > offset ? to - offset : read(target, offset, length);
  }

  @Override
  public void close() throws IOException {
    decoded.close();
  }

  /** The message says what is wrong with the line. */
  public static final class NotText extends IOException {
    private static final long serialVersionUID = 1;

    public static final String REMEDY = "unpack the file, or save it as UTF-8";

    public final long line;

    private NotText(long line) {
      super("line " + line + " is not UTF-8");
      this.line = line;
    }
  }
}
