package io.quorate.fabric.hosts;

import io.quorate.fabric.packet.Ipv4;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The Paxos values that move the log's clock: a client's packet with the time behind it, and a
 * member's tick. docs/internals/wire-format.md has the layouts.
 */
public final class Stamps {

  /** Of a value that has no time. */
  static final long NO_TIME = -1;

  /** Begins a tick, and neither an IPv4 header, a {@link RequestPiece} nor a {@link Note}. */
  private static final byte TICK = 0x20;

  private static final int TICK_BYTES = 1 + Long.BYTES;
  private static final int SEED_BYTES = 2 * Long.BYTES;

  private Stamps() {}

  /** An IPv4 packet without padding, and behind it the nanoseconds since 1970. */
  public static byte[] stamped(byte[] packet, long timeNs) {
    return ByteBuffer.allocate(packet.length + Long.BYTES).put(packet).putLong(timeNs).array();
  }

  /** Only a member that knows of no earlier tick offers a seed. */
  static byte[] tick(long timeNs, Step.@Nullable Seed seed) {
    ByteBuffer out = ByteBuffer.allocate(TICK_BYTES + (seed == null ? 0 : SEED_BYTES));
    out.put(TICK).putLong(timeNs);
    return (seed == null ? out : out.putLong(seed.high()).putLong(seed.low())).array();
  }

  public static boolean isTick(byte[] value) {
    return (value.length == TICK_BYTES || value.length == TICK_BYTES + SEED_BYTES)
        && value[0] == TICK
        && timeAt(value, 1) != NO_TIME;
  }

  /** Of a tick or a whole IPv4 packet. */
  static long timeNs(byte[] value) {
    if (isTick(value)) {
      return timeAt(value, 1);
    }
    int end = Ipv4.end(value, 0);
    return value.length == end + Long.BYTES ? timeAt(value, end) : NO_TIME;
  }

  /** The range ends in the year 2116, so that no sum of times overflows. */
  private static long timeAt(byte[] value, int at) {
    long timeNs = ByteBuffer.wrap(value).getLong(at);
    return timeNs >>> (Long.SIZE - 2) == 0 ? timeNs : NO_TIME;
  }

  /** Null unless the value is a tick that offers one. */
  static Step.@Nullable Seed seed(byte[] value) {
    ByteBuffer in = ByteBuffer.wrap(value);
    return isTick(value) && value.length > TICK_BYTES
        ? new Step.Seed(in.getLong(TICK_BYTES), in.getLong(TICK_BYTES + Long.BYTES))
        : null;
  }

  static byte[] unstamped(byte[] packet) {
    return Arrays.copyOf(packet, Ipv4.end(packet, 0));
  }
}
