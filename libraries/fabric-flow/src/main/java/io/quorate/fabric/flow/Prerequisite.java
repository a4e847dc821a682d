package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv6;
import io.quorate.fabric.packet.NeighbourDiscovery;

/** What a frame must be for a field to exist in it (ovs-fields(7), "Prerequisites"). */
enum Prerequisite {
  NONE("nothing"),
  TAGGED("a VLAN tag (dl_vlan=…)"),
  IP("ip or ipv6"),
  IPV4("ip"),
  IPV6("ipv6"),
  ARP("arp or rarp"),
  TRANSPORT("tcp or udp (or nw_proto=132)"),
  TCP("tcp"),
  UDP("udp"),
  SCTP("sctp"),
  ICMP("icmp"),
  ICMPV6("icmp6"),
  ND("icmp6,icmp_type=135 or icmp_type=136"),
  ND_SOLICITATION("icmp6,icmp_type=135"),
  ND_ADVERTISEMENT("icmp6,icmp_type=136"),
  CONNECTION("a connection's state (ct_state=+trk-inv, or +est, +new, +rel, +rpl)");

  static final int IPV4_TYPE = Ethernet.TYPE_IPV4;
  static final int IPV6_TYPE = Ethernet.TYPE_IPV6;
  static final int ARP_TYPE = Ethernet.TYPE_ARP;
  static final int RARP_TYPE = 0x8035;
  static final int VLAN_PRESENT = 0x1000;
  static final int FRAGMENT_LATER = 2;
  static final int SCTP_PROTOCOL = 132;

  /** What a person writes in the match to fulfil it. */
  final String asText;

  Prerequisite(String asText) {
    this.asText = asText;
  }

  /** Header fields of a frame, or of all frames that fit a match: zero where they may differ. */
  interface Header {
    long get(Field field);
  }

  /** True if a frame with this header has the fields that this is asked for. */
  boolean holds(Header header) {
    return switch (this) {
      case NONE -> true;
      case TAGGED -> (header.get(Field.VLAN_TCI) & VLAN_PRESENT) != 0;
      case IP -> isIp(header);
      case IPV4 -> header.get(Field.ETH_TYPE) == IPV4_TYPE;
      case IPV6 -> header.get(Field.ETH_TYPE) == IPV6_TYPE;
      case ARP -> {
        long type = header.get(Field.ETH_TYPE);
        yield type == ARP_TYPE || type == RARP_TYPE;
      }
      case TRANSPORT -> TCP.holds(header) || UDP.holds(header) || SCTP.holds(header);
      case TCP -> carries(header, Ipv4.PROTOCOL_TCP);
      case UDP -> carries(header, Ipv4.PROTOCOL_UDP);
      case SCTP -> carries(header, SCTP_PROTOCOL);
      case ICMP -> IPV4.holds(header) && carries(header, Ipv4.PROTOCOL_ICMP);
      case ICMPV6 -> IPV6.holds(header) && carries(header, Ipv6.PROTOCOL_ICMP);
      case ND -> ND_SOLICITATION.holds(header) || ND_ADVERTISEMENT.holds(header);
      case ND_SOLICITATION -> isNeighbour(header, NeighbourDiscovery.SOLICITATION);
      case ND_ADVERTISEMENT -> isNeighbour(header, NeighbourDiscovery.ADVERTISEMENT);
      case CONNECTION -> (header.get(Field.CT_STATE) & ConnectionState.KNOWN) != 0;
    };
  }

  private static boolean isIp(Header header) {
    long type = header.get(Field.ETH_TYPE);
    return type == IPV4_TYPE || type == IPV6_TYPE;
  }

  private static boolean carries(Header header, int protocol) {
    return isIp(header)
        && header.get(Field.IP_PROTO) == protocol
        && (header.get(Field.IP_FRAG) & FRAGMENT_LATER) == 0;
  }

  private static boolean isNeighbour(Header header, int type) {
    return ICMPV6.holds(header)
        && header.get(Field.ICMPV6_TYPE) == type
        && header.get(Field.ICMPV6_CODE) == 0;
  }
}
