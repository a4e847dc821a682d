package io.quorate.ovs.port;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Describes global functions to the kernel's verifier, in the format of its bpf/btf.rst. The
 * verifier checks such a function once, and not again for each call.
 */
final class FunctionTypes {

  /** The id of {@code int f(struct __sk_buff *)}. */
  static final int MAIN = 8;

  /** The id of {@code int f(struct __sk_buff *, long, long, long)}. */
  static final int OTHER = 7;

  private static final String NAMES = "\0f\0__sk_buff\0";
  private static final int ANY = 1;
  private static final int SK_BUFF = 3;

  // Kinds, in their place of a type's second word.
  private static final int INT = 1 << 24;
  private static final int POINTER = 2 << 24;
  private static final int STRUCT = 4 << 24;
  private static final int GLOBAL_FUNCTION = 12 << 24 | 1;
  private static final int PROTOTYPE = 13 << 24;

  private static final int HEADER_BYTES = 24;

  private FunctionTypes() {}

  static byte[] encoded() {
    int[][] types = {
      {ANY, INT, Integer.BYTES, Integer.SIZE},
      {ANY, INT, Long.BYTES, Long.SIZE},
      {SK_BUFF, STRUCT, 0},
      {0, POINTER, 3},
      {0, PROTOTYPE | 4, 1, ANY, 4, ANY, 2, ANY, 2, ANY, 2},
      {0, PROTOTYPE | 1, 1, ANY, 4},
      {ANY, GLOBAL_FUNCTION, 5},
      {ANY, GLOBAL_FUNCTION, 6}
    };
    ByteBuffer out = ByteBuffer.allocate(256).order(ByteOrder.nativeOrder()).position(HEADER_BYTES);
    for (int[] type : types) {
      for (int word : type) {
        out.putInt(word);
      }
    }
    int typeBytes = out.position() - HEADER_BYTES;
    out.put(NAMES.getBytes(StandardCharsets.US_ASCII));
    out.putShort(0, (short) 0xeb9f).put(2, (byte) 1).putInt(4, HEADER_BYTES);
    out.putInt(12, typeBytes).putInt(16, typeBytes).putInt(20, NAMES.length());
    byte[] bytes = new byte[out.position()];
    out.get(0, bytes);
    return bytes;
  }
}
