package io.quorate.hosts.log;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.step.Revision;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The Paxos values that move the log's clock: a client's packet with the time behind it, and a
 * member's tick. docs/internals/wire-format.md has the layouts.
 *
 * <p>A tick that offers a later {@link Revision} than the first is wrapped in a datagram without
 * addresses. A member of release 0.5.0 takes that datagram for a request without a time. The member
 * then reports that the log was begun without {@code --deterministic}, and feeds no host. If it
 * skipped the tick instead, it would begin a log of its own with the next one.
 */
public final class Stamps {

  /** Of a value that has no time. */
  static final long NO_TIME = -1;

  /** The type byte that begins a tick, which is a Paxos value that only advances the clock. */
  private static final byte TICK = 0x20;

  private static final int TICK_BYTES = 1 + Long.BYTES;
  private static final int SEED_BYTES = 2 * Long.BYTES;
  private static final int WRAPPING_BYTES = Ipv4.HEADER_BYTES + Udp.BYTES;

  private Stamps() {}

  /** An IPv4 packet without padding, and behind it the nanoseconds since 1970. */
  public static byte[] stamped(byte[] packet, long timeNs) {
    return ByteBuffer.allocate(packet.length + Long.BYTES).put(packet).putLong(timeNs).array();
  }

  public static byte[] tick(long timeNs) {
    return ByteBuffer.allocate(TICK_BYTES).put(TICK).putLong(timeNs).array();
  }

  /** The tick of a member that knows of no earlier one, which offers a seed and a revision. */
  public static byte[] firstTick(LogEntry.Clock offer) {
    ByteBuffer out = offer.put(ByteBuffer.allocate(TICK_BYTES + SEED_BYTES + 1).put(TICK));
    if (offer.revision() == Revision.FIRST) {
      return Arrays.copyOf(out.array(), out.position());
    }
    byte[] frame = Udp.frame(0, 0, 0, 0, 0, 0, out.array());
    return Arrays.copyOfRange(frame, Ethernet.HEADER_BYTES, frame.length);
  }

  public static boolean isTick(byte[] value) {
    return tickAt(value) >= 0;
  }

  /** Where the tick begins in a value; -1 if the value is no tick. */
  private static int tickAt(byte[] value) {
    boolean isWrapped = isWrapped(value);
    int at = isWrapped ? WRAPPING_BYTES : 0;
    boolean fits =
        isWrapped || value.length == TICK_BYTES || value.length == TICK_BYTES + SEED_BYTES;
    return fits && value[at] == TICK && timeAt(value, at + 1) != NO_TIME ? at : -1;
  }

  /** No client's packet has the destination 0. */
  private static boolean isWrapped(byte[] value) {
    return value.length == WRAPPING_BYTES + TICK_BYTES + SEED_BYTES + 1
        && Request.isDatagram(value)
        && Ipv4.end(value, 0) == value.length
        && Ipv4.destination(value, 0) == 0
        && Byte.toUnsignedInt(value[value.length - 1]) > Revision.FIRST;
  }

  /** Of a tick or a whole IPv4 packet. */
  static long timeNs(byte[] value) {
    int tick = tickAt(value);
    if (tick >= 0) {
      return timeAt(value, tick + 1);
    }
    int end = Ipv4.end(value, 0);
    return value.length == end + Long.BYTES ? timeAt(value, end) : NO_TIME;
  }

  /** The range ends in the year 2116, so that no sum of times overflows. */
  static boolean isTime(long timeNs) {
    return timeNs >>> (Long.SIZE - 2) == 0;
  }

  private static long timeAt(byte[] value, int at) {
    long timeNs = ByteBuffer.wrap(value).getLong(at);
    return isTime(timeNs) ? timeNs : NO_TIME;
  }

  /** The clock with which the value would begin a log; null unless it is a {@link #firstTick}. */
  static LogEntry.@Nullable Clock offer(byte[] value) {
    int at = tickAt(value);
    if (at < 0 || value.length == TICK_BYTES) {
      return null;
    }
    return LogEntry.Clock.get(ByteBuffer.wrap(value).position(at + 1), 0, 0);
  }

  static byte[] unstamped(byte[] packet) {
    return Arrays.copyOf(packet, Ipv4.end(packet, 0));
  }
}
