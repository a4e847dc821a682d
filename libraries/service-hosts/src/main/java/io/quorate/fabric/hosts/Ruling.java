package io.quorate.fabric.hosts;

import io.quorate.fabric.stream.Segment;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A Paxos value that decides whether the servers get a fatal request. The first ruling on a step
 * holds. docs/internals/wire-format.md has the layout.
 *
 * @param isSkip false if a server has finished the step after all
 * @param copiesUpTo the later requests up to this step are skipped too if their bytes have the same
 *     {@code hash}. A client that waits sends such copies
 */
public record Ruling(long step, boolean isSkip, long copiesUpTo, int hash) {

  /** Begins a ruling, and no other value. */
  private static final byte MARK = 0x30;

  private static final int BYTES = 2 + 2 * Long.BYTES + Integer.BYTES;

  static Ruling keep(long step) {
    return new Ruling(step, false, step, 0);
  }

  static Ruling skip(Request fatal, long lastStep) {
    return new Ruling(
        fatal.number(),
        true,
        content(fatal.payload()).length > 0 ? lastStep : fatal.number(),
        ReplyDigest.hash(content(fatal.payload())));
  }

  /** True if the servers do not get the request with this number and payload. */
  public boolean skips(long number, byte[] payload) {
    return isSkip
        && number >= step
        && number <= copiesUpTo
        && ReplyDigest.hash(content(payload)) == hash;
  }

  /** What the client has sent, whatever its connection. */
  private static byte[] content(byte[] payload) {
    Segment segment = Segment.decode(payload);
    return segment == null ? payload : segment.bytes();
  }

  byte[] encode() {
    return ByteBuffer.allocate(BYTES)
        .put(MARK)
        .putLong(step)
        .put((byte) (isSkip ? 1 : 0))
        .putLong(copiesUpTo)
        .putInt(hash)
        .array();
  }

  /** Null if the value is no ruling. */
  public static @Nullable Ruling decode(byte[] value) {
    if (value.length != BYTES || value[0] != MARK) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(value).position(1);
    Ruling ruling = new Ruling(in.getLong(), in.get() != 0, in.getLong(), in.getInt());
    return ruling.step > 0 && ruling.copiesUpTo >= ruling.step ? ruling : null;
  }
}
