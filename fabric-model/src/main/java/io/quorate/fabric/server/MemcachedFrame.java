package io.quorate.fabric.server;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A single-datagram message of memcached's UDP protocol: an eight-byte header, then text. The
 * header has four big-endian 16-bit fields: request id, datagram index, datagram count and a
 * reserved field.
 *
 * @param id the client's number for the request, 0 to 65535; the answer repeats it
 * @param text ISO 8859-1
 * @see <a href="https://github.com/memcached/memcached/blob/master/doc/protocol.txt">protocol.txt,
 *     UDP protocol</a>
 */
public record MemcachedFrame(int id, String text) {

  private static final int HEADER_BYTES = 8;
  private static final int COUNT_AT = 5;

  /** Parses a datagram; returns null if it is too short or part of a longer message. */
  public static @Nullable MemcachedFrame read(byte[] bytes) {
    if (bytes.length < HEADER_BYTES || !isWhole(bytes)) {
      return null;
    }
    int id = (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
    int length = bytes.length - HEADER_BYTES;
    return new MemcachedFrame(
        id, new String(bytes, HEADER_BYTES, length, StandardCharsets.ISO_8859_1));
  }

  /** True for datagram index 0 and count 1. */
  private static boolean isWhole(byte[] bytes) {
    return bytes[2] == 0 && bytes[3] == 0 && bytes[4] == 0 && bytes[COUNT_AT] == 1;
  }

  public byte[] bytes() {
    byte[] body = text.getBytes(StandardCharsets.ISO_8859_1);
    byte[] bytes = new byte[HEADER_BYTES + body.length];
    bytes[0] = (byte) (id >> 8);
    bytes[1] = (byte) id;
    bytes[COUNT_AT] = 1;
    System.arraycopy(body, 0, bytes, HEADER_BYTES, body.length);
    return bytes;
  }
}
