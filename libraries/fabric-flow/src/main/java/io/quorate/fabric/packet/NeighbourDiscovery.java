package io.quorate.fabric.packet;

/**
 * Neighbour solicitations and advertisements (RFC 4861): the target's address and the options that
 * carry link-layer addresses. Offsets are those of the ICMPv6 header.
 */
public final class NeighbourDiscovery {
  public static final int SOLICITATION = 135;
  public static final int ADVERTISEMENT = 136;

  private static final int TARGET = 8;
  private static final int OPTIONS = 24;
  private static final int SOURCE_ADDRESS = 1;
  private static final int TARGET_ADDRESS = 2;
  private static final int OPTION_BYTES = 8;

  private NeighbourDiscovery() {}

  /** True if a solicitation or advertisement is at the offset, with its target. */
  public static boolean isWhole(byte[] frame, int at, int end) {
    if (end - at < OPTIONS) {
      return false;
    }
    int type = BigEndian.u8(frame, at);
    return (type == SOLICITATION || type == ADVERTISEMENT) && BigEndian.u8(frame, at + 1) == 0;
  }

  public static Bits128 target(byte[] frame, int at) {
    return Bits128.read(frame, at + TARGET);
  }

  /** The link-layer address of the sender from its option, or 0. */
  public static long sourceMac(byte[] frame, int at, int end) {
    int option = option(frame, at, end, SOURCE_ADDRESS);
    return option < 0 ? 0 : BigEndian.u48(frame, option + 2);
  }

  /** The link-layer address of the target from its option, or 0. */
  public static long targetMac(byte[] frame, int at, int end) {
    int option = option(frame, at, end, TARGET_ADDRESS);
    return option < 0 ? 0 : BigEndian.u48(frame, option + 2);
  }

  public static void setTarget(byte[] frame, int at, int end, Bits128 target) {
    Bits128 before = target(frame, at);
    Ipv6.put(frame, at + TARGET, target);
    Ipv6.updateChecksum(frame, Ipv6.PROTOCOL_ICMP, at, end, before, target);
  }

  /** Writes the address into the sender's option, if there is one. */
  public static void setSourceMac(byte[] frame, int at, int end, long mac) {
    setMac(frame, at, end, option(frame, at, end, SOURCE_ADDRESS), mac);
  }

  /** Writes the address into the target's option, if there is one. */
  public static void setTargetMac(byte[] frame, int at, int end, long mac) {
    setMac(frame, at, end, option(frame, at, end, TARGET_ADDRESS), mac);
  }

  private static void setMac(byte[] frame, int at, int end, int option, long mac) {
    if (option >= 0) {
      Bits128 before = Bits128.of(BigEndian.u48(frame, option + 2));
      BigEndian.put48(frame, option + 2, mac);
      Ipv6.updateChecksum(frame, Ipv6.PROTOCOL_ICMP, at, end, before, Bits128.of(mac));
    }
  }

  private static int option(byte[] frame, int at, int end, int type) {
    int option = at + OPTIONS;
    while (end - option >= OPTION_BYTES) {
      int bytes = BigEndian.u8(frame, option + 1) * OPTION_BYTES;
      if (bytes == 0 || bytes > end - option) {
        return -1;
      }
      if (BigEndian.u8(frame, option) == type && bytes == OPTION_BYTES) {
        return option;
      }
      option += bytes;
    }
    return -1;
  }
}
