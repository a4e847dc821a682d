package io.quorate.hosts.log;

import io.quorate.hosts.stream.Segment;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A Paxos value that decides whether the servers get a fatal request. The first ruling on a step
 * holds. docs/internals/wire-format.md has the layout.
 *
 * @param isSkip false if a server has finished the step after all
 * @param copiesUpTo the later requests up to this step are skipped too if their bytes have the same
 *     {@code hash}. A client that waits sends such copies. All joined entries up to this step are
 *     left out as well, since they may hold a copy
 * @param isSplit true if the skipped step is a joined entry. That skips no request, because the
 *     edge orders each segment or datagram again in an entry of its own
 */
public record Ruling(long step, boolean isSkip, long copiesUpTo, int hash, boolean isSplit) {

  /** Begins a ruling, and no other value. */
  private static final byte MARK = 0x30;

  private static final int SKIP = 1;
  private static final int SPLIT = 2;

  private static final int BYTES = 2 + 2 * Long.BYTES + Integer.BYTES;

  public static Ruling keep(long step) {
    return new Ruling(step, false, step, 0, false);
  }

  public static Ruling skip(Request fatal, long lastStep) {
    return new Ruling(
        fatal.number(),
        true,
        content(fatal.payload()).length > 0 ? lastStep : fatal.number(),
        ReplyDigest.hash(content(fatal.payload())),
        fatal.isJoined());
  }

  /** True if the servers do not get the request with this number and payload. */
  public boolean skips(long number, byte[] payload, boolean isJoined) {
    return isSkip
        && number >= step
        && number <= copiesUpTo
        && (isJoined || (!isSplit && ReplyDigest.hash(content(payload)) == hash));
  }

  /** True if a client loses its request. */
  public boolean dropsRequest() {
    return isSkip && !isSplit;
  }

  /** What the client has sent, whatever its connection. */
  private static byte[] content(byte[] payload) {
    Segment segment = Segment.decode(payload);
    return segment == null ? payload : segment.bytes();
  }

  public byte[] encode() {
    return ByteBuffer.allocate(BYTES)
        .put(MARK)
        .putLong(step)
        .put((byte) ((isSkip ? SKIP : 0) | (isSplit ? SPLIT : 0)))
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
    long step = in.getLong();
    int flags = in.get();
    Ruling ruling =
        new Ruling(step, (flags & SKIP) != 0, in.getLong(), in.getInt(), (flags & SPLIT) != 0);
    return ruling.step > 0 && ruling.copiesUpTo >= ruling.step ? ruling : null;
  }
}
