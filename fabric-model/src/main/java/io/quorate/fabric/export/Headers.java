package io.quorate.fabric.export;

import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;

/** Finds the flow in the headers of a packet, which may be cut anywhere. */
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

  static FlowId ethernet(Cursor in) {
    if (in.remaining() < Ethernet.HEADER_BYTES) {
      return FlowId.ANY;
    }
    long to = (long) in.u16() << 32 | in.u32();
    long from = (long) in.u16() << 32 | in.u32();
    int type = unwrap(in.u16(), in);
    return switch (type) {
      case Ethernet.TYPE_IPV4 -> ipv4(in);
      case Ethernet.TYPE_IPV6 -> ipv6(in);
      default -> new FlowId(type, Bits128.of(from), Bits128.of(to), 0, 0, 0);
    };
  }

  /** The flow of what follows an EtherType. */
  static FlowId payload(int type, Cursor in) {
    return switch (unwrap(type, in)) {
      case Ethernet.TYPE_IPV4 -> ipv4(in);
      case Ethernet.TYPE_IPV6 -> ipv6(in);
      default -> FlowId.ANY;
    };
  }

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
    while (in.remaining() >= 4) {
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
    if (bottom && in.peek(0) >> 4 == 0 && in.remaining() >= 4 + Ethernet.HEADER_BYTES) {
      in.skip(4 + MAC_ADDRESSES_BYTES); // The control word of a pseudowire, then its frame.
      return in.u16();
    }
    in.skip(in.remaining());
    return type;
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

  static FlowId ipv4(Cursor in) {
    if (in.remaining() < Ipv4.HEADER_BYTES) {
      return FlowId.ANY;
    }
    int optionBytes = (in.i32() >>> 24 & 0xf) * 4 - Ipv4.HEADER_BYTES;
    boolean laterFragment = (in.i32() & 0x1fff) != 0;
    int protocol = in.i32() >>> 16 & 0xff;
    Bits128 from = in.address(false);
    Bits128 to = in.address(false);
    in.skip(laterFragment ? in.remaining() : Math.clamp(optionBytes, 0, in.remaining()));
    return withPorts(Ethernet.TYPE_IPV4, from, to, protocol, in);
  }

  static FlowId ipv6(Cursor in) {
    if (in.remaining() < IPV6_BYTES) {
      return FlowId.ANY;
    }
    in.skip(6);
    int next = in.u16() >>> 8;
    Bits128 from = in.address(true);
    Bits128 to = in.address(true);
    next = skipExtensions(next, in);
    if (next == IPV6_FRAGMENT && in.remaining() >= 8) {
      int word = in.i32();
      in.skip((word & 0xfff8) == 0 ? 4 : in.remaining());
      next = skipExtensions(word >>> 24, in);
    }
    return withPorts(Ethernet.TYPE_IPV6, from, to, next, in);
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

  private static FlowId withPorts(int type, Bits128 from, Bits128 to, int protocol, Cursor in) {
    int ports = 0;
    if (FlowId.hasPorts(protocol) && in.remaining() >= 4) {
      ports = in.i32();
    } else if (FlowId.isIcmp(protocol)) {
      ports = in.remaining() >= 2 ? in.u16() : FlowId.NO_ICMP_TYPE;
    }
    return new FlowId(type, from, to, protocol, ports >>> 16, ports & 0xffff);
  }
}
