package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv6;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A word that stands for an EtherType, and perhaps for the protocol behind it.
 *
 * @param name the word
 * @param etherType what it says of {@code dl_type}
 * @param number what it says of {@code nw_proto}; -1 for nothing
 */
record ProtocolKeyword(String name, int etherType, int number) {
  private static final int V4 = Prerequisite.IPV4_TYPE;
  private static final int V6 = Prerequisite.IPV6_TYPE;

  private static final List<ProtocolKeyword> ALL =
      List.of(
          new ProtocolKeyword("ip", V4, -1),
          new ProtocolKeyword("icmp", V4, Ipv4.PROTOCOL_ICMP),
          new ProtocolKeyword("tcp", V4, Ipv4.PROTOCOL_TCP),
          new ProtocolKeyword("udp", V4, Ipv4.PROTOCOL_UDP),
          new ProtocolKeyword("sctp", V4, Prerequisite.SCTP_PROTOCOL),
          new ProtocolKeyword("ipv6", V6, -1),
          new ProtocolKeyword("ip6", V6, -1),
          new ProtocolKeyword("icmp6", V6, Ipv6.PROTOCOL_ICMP),
          new ProtocolKeyword("tcp6", V6, Ipv4.PROTOCOL_TCP),
          new ProtocolKeyword("udp6", V6, Ipv4.PROTOCOL_UDP),
          new ProtocolKeyword("sctp6", V6, Prerequisite.SCTP_PROTOCOL),
          new ProtocolKeyword("arp", Prerequisite.ARP_TYPE, -1),
          new ProtocolKeyword("rarp", Prerequisite.RARP_TYPE, -1));

  static @Nullable ProtocolKeyword named(String word) {
    for (ProtocolKeyword one : ALL) {
      if (one.name.equalsIgnoreCase(word)) {
        return one;
      }
    }
    return null;
  }

  /** The word that says most of what a match asks, or null. */
  static @Nullable ProtocolKeyword of(Match match) {
    ProtocolKeyword best = null;
    for (ProtocolKeyword one : ALL) {
      boolean fits =
          match.isExactly(Field.ETH_TYPE, one.etherType)
              && (one.number < 0 || match.isExactly(Field.IP_PROTO, one.number));
      if (fits && (best == null || one.number >= 0)) {
        best = one;
      }
    }
    return best;
  }
}
