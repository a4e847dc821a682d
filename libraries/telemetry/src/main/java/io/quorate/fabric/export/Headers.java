package io.quorate.fabric.export;

import io.quorate.fabric.packet.Ethernet;

/** Steps through the headers of a packet, which may be cut anywhere. */
final class Headers {
  static final int TYPE_MPLS = 0x8847;
  static final int IPV6_BYTES = 40;
  static final int IPV6_FRAGMENT = 44;

  private static final int TYPE_MPLS_MULTICAST = 0x8848;
  private static final int TYPE_PPPOE = 0x8864;
  private static final int TYPE_OLD_SERVICE_VLAN = 0x9100;
  private static final int PPP_IPV4 = 0x21;
  private static final int PPP_IPV6 = 0x57;
  private static final int BOTTOM_OF_STACK = 0x100;
  private static final int MAC_ADDRESSES_BYTES = 12;

  private Headers() {}

  /** Skips an Ethernet header and all that {@link #unwrap} does; 0 if the frame is too short. */
  static int unwrapEthernet(Cursor in) {
    if (in.remaining() < Ethernet.HEADER_BYTES) {
      return 0;
    }
    in.skip(MAC_ADDRESSES_BYTES);
    return unwrap(in.u16(), in);
  }

  /** Skips VLAN tags, MPLS labels and PPPoE, and returns the EtherType of what is inside. */
  static int unwrap(int outerType, Cursor in) {
    int type = outerType;
    while (type != Ethernet.TYPE_IPV4 && in.remaining() >= 4) {
      int before = in.remaining();
      type =
          switch (type) {
            case Ethernet.TYPE_VLAN, Ethernet.TYPE_SERVICE_VLAN, TYPE_OLD_SERVICE_VLAN ->
                in.i32() & 0xffff;
            case TYPE_MPLS, TYPE_MPLS_MULTICAST -> afterLabels(type, in);
            case TYPE_PPPOE -> afterPppoe(in);
            default -> type;
          };
      if (in.remaining() == before) {
        break;
      }
    }
    return type;
  }

  /** MPLS does not name its payload; the first four bits tell (RFC 4385, section 2). */
  private static int afterLabels(int type, Cursor in) {
    boolean bottom = false;
    while (!bottom && in.remaining() >= 4) {
      bottom = (in.i32() & BOTTOM_OF_STACK) != 0;
    }
    if (bottom && ipType(in) != 0) {
      return ipType(in);
    }
    // A pseudowire carries a frame, with or without a control word before it.
    int frameAt = in.peek(0) >> 4 == 0 && leadsToIp(in, 4) ? 4 : 0;
    if (bottom && leadsToIp(in, frameAt)) {
      in.skip(frameAt + MAC_ADDRESSES_BYTES);
      return in.u16();
    }
    in.skip(in.remaining());
    return type;
  }

  private static boolean leadsToIp(Cursor in, int frameAt) {
    int typeAt = frameAt + MAC_ADDRESSES_BYTES;
    int type = in.peek(typeAt) << 8 | in.peek(typeAt + 1);
    return type == Ethernet.TYPE_IPV4 || type == Ethernet.TYPE_IPV6 || Ethernet.isTagType(type);
  }

  private static int afterPppoe(Cursor in) {
    int protocol = in.peek(6) << 8 | in.peek(7);
    if (protocol != PPP_IPV4 && protocol != PPP_IPV6) {
      return TYPE_PPPOE;
    }
    in.skip(8);
    return ipType(in);
  }

  /** The EtherType of the IP packet that begins here, or 0. */
  static int ipType(Cursor in) {
    int first = in.peek(0);
    return first >= 0x45 && first <= 0x4f
        ? Ethernet.TYPE_IPV4
        : first >> 4 == 6 ? Ethernet.TYPE_IPV6 : 0;
  }

  /** The length that the IP packet which begins here states, with its header; or -1. */
  static int ipBytes(Cursor in) {
    return switch (in.remaining() < 6 ? 0 : ipType(in)) {
      case Ethernet.TYPE_IPV4 -> in.peek(2) << 8 | in.peek(3);
      case Ethernet.TYPE_IPV6 -> IPV6_BYTES + (in.peek(4) << 8 | in.peek(5));
      default -> -1;
    };
  }

  /** Skips IPv6's hop-by-hop, routing and destination headers; returns the type of the next. */
  static int skipExtensions(int first, Cursor in) {
    int next = first;
    while (in.remaining() >= 8 && (next == 0 || next == 43 || next == 60)) {
      next = in.peek(0);
      in.skip(Math.min(8 + 8 * in.peek(1), in.remaining()));
    }
    return next;
  }
}
