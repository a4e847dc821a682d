package io.quorate.trunk.loop;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Random;

/**
 * Test data, the same in every run. Payloads differ, so that a batch of them compresses no better
 * than real data.
 */
public final class Payloads {

  private static final int SPAN_BYTES = 256 << 10;

  private final byte[] bytes;
  private final int length;
  private int offset;

  /** Payloads of one length: random bytes, or lines of JSON that LZ4 can shrink. */
  public Payloads(int length, boolean incompressible) {
    this.length = length;
    Random random = new Random(1);
    if (incompressible) {
      bytes = new byte[SPAN_BYTES + length];
      random.nextBytes(bytes);
    } else {
      StringBuilder text = new StringBuilder();
      while (text.length() < SPAN_BYTES + length) {
        text.append("{\"operation\":\"put\",\"key\":\"stock/")
            .append(random.nextInt(100_000))
            .append("\",\"value\":")
            .append(random.nextInt(1_000))
            .append("}\n");
      }
      bytes = text.toString().getBytes(StandardCharsets.US_ASCII);
    }
  }

  public int length() {
    return length;
  }

  public ByteBuffer next() {
    offset = (offset + length) % SPAN_BYTES;
    return ByteBuffer.wrap(bytes, offset, length);
  }
}
