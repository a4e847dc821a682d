package io.quorate.base.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/** Reads every byte as some character, and every line end as a line feed. */
final class LenientReader extends Reader {
  private static final int BUFFER_BYTES = 1 << 15;
  private static final char BYTE_ORDER_MARK = '\uFEFF';
  private static final char REPLACEMENT = '\uFFFD';
  private static final int HIGH_FIRST = 0x80;

  /** Bytes 80 to 9F of windows-1252, per the WHATWG Encoding Standard. The rest is Latin-1. */
  private static final String WESTERN =
      "\u20ac\u0081\u201a\u0192\u201e\u2026\u2020\u2021\u02c6\u2030\u0160\u2039\u0152\u008d\u017d\u008f"
          + "\u0090\u2018\u2019\u201c\u201d\u2022\u2013\u2014\u02dc\u2122\u0161\u203a\u0153\u009d\u017e\u0178";

  private final InputStream in;
  private final boolean fallsBackToWestern;
  private final CharsetDecoder decoder;
  private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_BYTES).limit(0);
  private final CharBuffer chars = CharBuffer.allocate(BUFFER_BYTES).limit(0);
  private boolean hasBegun;
  private boolean hasEnded;
  private boolean needsBytes = true;
  private boolean isAfterReturn;

  LenientReader(InputStream in, Charset charset, TextBytes.Invalid invalid) {
    this.in = in;
    this.fallsBackToWestern =
        charset.equals(StandardCharsets.UTF_8) && invalid == TextBytes.Invalid.WINDOWS_1252;
    this.decoder =
        charset
            .newDecoder()
            .onMalformedInput(CodingErrorAction.REPORT)
            .onUnmappableCharacter(CodingErrorAction.REPORT);
  }

  @Override
  public int read(char[] target, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    while (!chars.hasRemaining()) {
      if (hasEnded && !bytes.hasRemaining()) {
        return -1;
      }
      fill();
    }
    int size = Math.min(length, chars.remaining());
    chars.get(target, offset, size);
    return size;
  }

  private void fill() throws IOException {
    if (needsBytes && !hasEnded) {
      bytes.compact();
      int got = in.read(bytes.array(), bytes.position(), bytes.remaining());
      hasEnded = got < 0;
      bytes.position(bytes.position() + Math.max(0, got)).flip();
    }
    decode();
    if (!hasBegun && chars.hasRemaining()) {
      hasBegun = true;
      chars.position(chars.get(0) == BYTE_ORDER_MARK ? 1 : 0);
    }
    normalizeLineEnds();
  }

  private void decode() {
    chars.clear();
    CoderResult result;
    do {
      // One place is kept for what the decoder cannot read.
      chars.limit(chars.capacity() - 1);
      result = decoder.decode(bytes, chars, hasEnded);
      chars.limit(chars.capacity());
      if (result.isError()) {
        chars.put(fallsBackToWestern ? western(bytes.get()) : replaced(result.length()));
      }
    } while (result.isError() && chars.remaining() > 1);
    needsBytes = result.isUnderflow();
    chars.flip();
  }

  private char replaced(int length) {
    bytes.position(bytes.position() + length);
    return REPLACEMENT;
  }

  private static char western(byte one) {
    int code = one & 0xff;
    int at = code - HIGH_FIRST;
    return at >= 0 && at < WESTERN.length() ? WESTERN.charAt(at) : (char) code;
  }

  private void normalizeLineEnds() {
    char[] text = chars.array();
    int end = chars.limit();
    int to = chars.position();
    if (!isAfterReturn) {
      while (to < end && text[to] != '\r') {
        to++;
      }
    }
    for (int from = to; from < end; from++) {
      char c = text[from];
      if (c != '\n' || !isAfterReturn) {
        text[to++] = c == '\r' ? '\n' : c;
      }
      isAfterReturn = c == '\r';
    }
    chars.limit(to);
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
