package io.quorate.base.text;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/** Detects the compression and encoding of a text. */
public final class TextBytes {
  private static final int MARK_BYTES = 4;
  private static final String GZIP = "1f8b";

  private static final Map<String, String> COMPRESSED =
      Map.of("504b0304", "zip", "425a68", "bzip2", "fd377a58", "xz", "28b52ffd", "zstd");

  /** How bytes that are not valid UTF-8 are read. */
  public enum Invalid {
    WINDOWS_1252,
    /** As U+FFFD. */
    REPLACED
  }

  private TextBytes() {}

  /**
   * Decodes plain or gzipped UTF-8, UTF-16 or UTF-32. Invalid UTF-8 bytes are read as windows-1252.
   * Drops a byte-order mark and converts all line ends to line feeds.
   *
   * @throws UnsupportedCompression for compression formats other than gzip
   */
  public static Reader reader(InputStream bytes) throws IOException {
    return reader(bytes, Invalid.WINDOWS_1252);
  }

  /** Like {@link #reader(InputStream)}, with a choice for invalid bytes. */
  public static Reader reader(InputStream bytes, Invalid invalid) throws IOException {
    BufferedInputStream buffered = new BufferedInputStream(bytes);
    String mark = mark(buffered);
    if (mark.startsWith(GZIP)) {
      return reader(new GZIPInputStream(buffered), invalid);
    }
    for (Map.Entry<String, String> each : COMPRESSED.entrySet()) {
      if (mark.startsWith(each.getKey())) {
        throw new UnsupportedCompression(each.getValue());
      }
    }
    return new LenientReader(buffered, charset(mark), invalid);
  }

  private static String mark(BufferedInputStream bytes) throws IOException {
    bytes.mark(MARK_BYTES);
    byte[] first = bytes.readNBytes(MARK_BYTES);
    bytes.reset();
    return HexFormat.of().formatHex(first);
  }

  /** Detects the encoding by byte-order mark or zero bytes, as in YAML 1.2.2, section 5.2. */
  private static Charset charset(String mark) {
    if (mark.matches("0000....")) {
      return Charset.forName("UTF-32BE");
    }
    if (mark.startsWith("fffe0000") || mark.matches("(?!00)..000000")) {
      return Charset.forName("UTF-32LE");
    }
    if (mark.startsWith("feff") || mark.matches("00(?!00)...*")) {
      return StandardCharsets.UTF_16BE;
    }
    if (mark.startsWith("fffe") || mark.matches("(?!00)..00.*")) {
      return StandardCharsets.UTF_16LE;
    }
    return StandardCharsets.UTF_8;
  }
}
