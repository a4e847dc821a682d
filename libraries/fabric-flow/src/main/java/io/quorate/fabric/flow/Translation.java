package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Bits128;

/**
 * How {@code ct} translates addresses ({@code nat}).
 *
 * @param kind what is written
 * @param from first address of the range; zero = as it is
 * @param to last address of the range
 * @param portFrom first port, 0 = as it is, or any that is free
 * @param portTo last port
 * @param flags {@link #PERSISTENT}, {@link #HASH}, {@link #RANDOM}: kept for real switches, since
 *     the simulator always makes the same choice
 */
public record Translation(
    Kind kind, Bits128 from, Bits128 to, int portFrom, int portTo, int flags) {
  public static final int PERSISTENT = 4;
  public static final int HASH = 8;
  public static final int RANDOM = 16;

  /** What is written. */
  public enum Kind {
    /** The translation that the connection was committed with; none for a new one. */
    AS_COMMITTED,
    SOURCE,
    DESTINATION
  }

  /** {@code nat} without a range. */
  static final Translation AS_COMMITTED =
      new Translation(Kind.AS_COMMITTED, Bits128.ZERO, Bits128.ZERO, 0, 0, 0);

  /** True if the range has IPv6 addresses. */
  public boolean isIpv6() {
    return from.high() != 0 || from.low() >>> 32 != 0;
  }
}
