package io.quorate.base.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** However an editor saved a text, it is the same text. */
class TextBytesTest {

  /** Longer than every buffer, with characters of one to four bytes at all offsets. */
  private static final String TEXT = "# a\u00e9\u4f60\ud83d\ude00\n".repeat(20_011);

  private static String read(byte[] bytes) throws IOException {
    try (Reader reader = TextBytes.reader(new ByteArrayInputStream(bytes))) {
      StringBuilder text = new StringBuilder();
      char[] part = new char[1_000];
      for (int got = reader.read(part, 0, 7); got >= 0; got = reader.read(part, 0, part.length)) {
        text.append(part, 0, got);
      }
      return text.toString();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void anyUnicodeEncodingWithItsMark(String name) throws IOException {
    Charset charset = Charset.forName(name);

    assertThat(read(("\uFEFF" + TEXT).getBytes(charset))).isEqualTo(TEXT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\u00e9\n", "\u00c3"})
  void bytesThatAreNoCharacterAreRefusedWithTheirLine(String last) {
    byte[] bytes = ("ab\r\n".repeat(9_000) + last).getBytes(StandardCharsets.ISO_8859_1);

    assertThatThrownBy(() -> read(bytes)).hasMessage("line 9001 is not UTF-8");
  }

  @Test
  void aReplacementCharacterIsText() throws IOException {
    assertThat(read("\ufffd".getBytes(StandardCharsets.UTF_8))).isEqualTo("\ufffd");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\r\n", "\r", "\n"})
  void everyLineEndIsALineFeed(String end) throws IOException {
    // One character more at each turn, so that ends fall between two buffers.
    String text = "ab\nc\n\n".repeat(11_003);

    assertThat(read(text.replace("\n", end).getBytes(StandardCharsets.UTF_8))).isEqualTo(text);
  }

  @Test
  void whatGzipPacked() throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
      gzip.write(TEXT.getBytes(StandardCharsets.UTF_16));
    }
    assertThat(read(packed.toByteArray())).isEqualTo(TEXT);
  }

  @Test
  void whatIsPackedOtherwiseIsTold() {
    assertThatThrownBy(() -> read(new byte[] {'P', 'K', 3, 4, 0}))
        .hasMessage("line 1 is not UTF-8");
  }

  @Test
  void nothingIsAnEmptyText() throws IOException {
    assertThat(read(new byte[0])).isEmpty();
  }
}
