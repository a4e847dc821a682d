package io.quorate.fabric.packet;

/**
 * The IPv6 header and those that may come between it and the payload (RFC 8200). Accessors take the
 * offset of a header that {@link #isValid} accepted.
 */
public final class Ipv6 {
  /** Bytes of the fixed header. */
  public static final int HEADER_BYTES = 40;

  public static final int PROTOCOL_ICMP = 58;

  /** What a later fragment's protocol is called, because its real one is not there. */
  public static final int PROTOCOL_FRAGMENT = 44;

  private static final int HOP_BY_HOP = 0;
  private static final int ROUTING = 43;
  private static final int AUTHENTICATION = 51;
  private static final int DESTINATION_OPTIONS = 60;
  private static final int EXTENSION_BYTES_MIN = 8;

  private static final int PAYLOAD_BYTES = 4;
  private static final int NEXT = 6;
  private static final int HOP_LIMIT = 7;
  private static final int SOURCE = 8;
  private static final int DESTINATION = 24;

  private static final int LABEL_MASK = 0xfffff;

  /**
   * What follows the fixed header.
   *
   * @param protocol of the payload; 0 if the headers are malformed
   * @param at offset of the payload; -1 if the headers are malformed
   * @param fragmented whether the packet is a part of one
   * @param later whether it lacks the beginning of the payload
   * @param routed whether the destination is only the next of several, so that no checksum holds it
   */
  public record Chain(int protocol, int at, boolean fragmented, boolean later, boolean routed) {}

  private Ipv6() {}

  /** True if there is a header at the offset whose length fits in the frame. */
  public static boolean isValid(byte[] frame, int at) {
    return frame.length - at >= HEADER_BYTES && end(frame, at) <= frame.length;
  }

  /** Offset of the end of the payload. */
  public static int end(byte[] frame, int at) {
    return at + HEADER_BYTES + BigEndian.u16(frame, at + PAYLOAD_BYTES);
  }

  /** Follows the headers to the payload. */
  public static Chain chain(byte[] frame, int ip) {
    int end = end(frame, ip);
    int next = BigEndian.u8(frame, ip + NEXT);
    int at = ip + HEADER_BYTES;
    boolean fragmented = false;
    boolean routed = false;
    while (isExtension(next)) {
      if (end - at < EXTENSION_BYTES_MIN) {
        return new Chain(0, -1, fragmented, false, routed);
      }
      int own = next;
      int length = BigEndian.u8(frame, at + 1);
      next = BigEndian.u8(frame, at);
      if (own == PROTOCOL_FRAGMENT) {
        int offset = BigEndian.u16(frame, at + 2);
        fragmented |= offset != 0;
        if ((offset & 0xfff8) != 0) {
          return new Chain(PROTOCOL_FRAGMENT, at + EXTENSION_BYTES_MIN, true, true, routed);
        }
      }
      routed |= own == ROUTING && BigEndian.u8(frame, at + 3) > 0;
      at +=
          switch (own) {
            case PROTOCOL_FRAGMENT -> EXTENSION_BYTES_MIN;
            case AUTHENTICATION -> (length + 2) * 4;
            default -> (length + 1) * 8;
          };
      if (at > end) {
        return new Chain(0, -1, fragmented, false, routed);
      }
    }
    return new Chain(next, at, fragmented, false, routed);
  }

  private static boolean isExtension(int protocol) {
    return switch (protocol) {
      case HOP_BY_HOP, ROUTING, PROTOCOL_FRAGMENT, AUTHENTICATION, DESTINATION_OPTIONS -> true;
      default -> false;
    };
  }

  public static Bits128 source(byte[] frame, int at) {
    return Bits128.read(frame, at + SOURCE);
  }

  public static Bits128 destination(byte[] frame, int at) {
    return Bits128.read(frame, at + DESTINATION);
  }

  /** The byte of DSCP (high six bits) and ECN (low two). */
  public static int trafficClass(byte[] frame, int at) {
    return BigEndian.i32(frame, at) >>> 20 & 0xff;
  }

  /** Twenty bits. */
  public static int flowLabel(byte[] frame, int at) {
    return BigEndian.i32(frame, at) & LABEL_MASK;
  }

  public static int hopLimit(byte[] frame, int at) {
    return BigEndian.u8(frame, at + HOP_LIMIT);
  }

  public static void setTrafficClass(byte[] frame, int at, int value) {
    BigEndian.put32(frame, at, (BigEndian.i32(frame, at) & 0xf00f_ffff) | value << 20);
  }

  public static void setFlowLabel(byte[] frame, int at, int label) {
    BigEndian.put32(frame, at, (BigEndian.i32(frame, at) & ~LABEL_MASK) | label);
  }

  public static void setHopLimit(byte[] frame, int at, int limit) {
    BigEndian.put8(frame, at + HOP_LIMIT, limit);
  }

  /** Stores an address; the caller updates the payload's checksum with {@link #updateChecksum}. */
  public static void setSource(byte[] frame, int at, Bits128 address) {
    put(frame, at + SOURCE, address);
  }

  /** Stores an address; the caller updates the payload's checksum with {@link #updateChecksum}. */
  public static void setDestination(byte[] frame, int at, Bits128 address) {
    put(frame, at + DESTINATION, address);
  }

  static void put(byte[] frame, int at, Bits128 value) {
    BigEndian.put64(frame, at, value.high());
    BigEndian.put64(frame, at + 8, value.low());
  }

  /**
   * Updates a payload's checksum after a value that it covers has changed.
   *
   * @param protocol of the payload; only TCP, UDP and ICMPv6 have a checksum that covers addresses
   * @param at offset of the payload
   * @param end behind it
   */
  public static void updateChecksum(
      byte[] frame, int protocol, int at, int end, Bits128 before, Bits128 after) {
    int checksumAt =
        switch (protocol) {
          case Ipv4.PROTOCOL_TCP -> end - at >= Tcp.HEADER_BYTES ? at + 16 : -1;
          case Ipv4.PROTOCOL_UDP -> end - at >= Udp.BYTES ? at + 6 : -1;
          case PROTOCOL_ICMP -> end - at >= 4 ? at + 2 : -1;
          default -> -1;
        };
    boolean udp = protocol == Ipv4.PROTOCOL_UDP;
    if (checksumAt < 0 || (udp && BigEndian.u16(frame, checksumAt) == 0)) {
      return;
    }
    int sum = BigEndian.u16(frame, checksumAt);
    for (int shift = 96; shift >= 0; shift -= 32) {
      int old = (int) before.shiftRight(shift).low();
      sum = InternetChecksum.update32(sum, old, (int) after.shiftRight(shift).low());
    }
    BigEndian.put16(frame, checksumAt, udp && sum == 0 ? 0xffff : sum);
  }
}
