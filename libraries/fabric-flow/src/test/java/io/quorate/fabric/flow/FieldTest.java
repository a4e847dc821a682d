package io.quorate.fabric.flow;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Every field is as wide, as maskable and as writable as Open vSwitch documents it. */
class FieldTest {

  /**
   * From ovs-fields(7): names | bits that may be nonzero | whether matches may mask it |
   * prerequisites | whether actions may write it | names on the wire.
   */
  private static final String DOCUMENTED =
      """
      conj_id | 32 | whole | none | read | NXM_NX_CONJ_ID
      tun_id tunnel_id | 64 | masked | none | written | OXM_OF_TUNNEL_ID NXM_NX_TUN_ID
      tun_src | 32 | masked | none | written | NXM_NX_TUN_IPV4_SRC
      tun_dst | 32 | masked | none | written | NXM_NX_TUN_IPV4_DST
      in_port | 16 | whole | none | written | NXM_OF_IN_PORT
      in_port_oxm | 32 | whole | none | written | OXM_OF_IN_PORT
      pkt_mark | 32 | masked | none | written | NXM_NX_PKT_MARK
      ct_state | 32 | masked | none | read | NXM_NX_CT_STATE
      ct_zone | 16 | whole | none | read | NXM_NX_CT_ZONE
      ct_mark | 32 | masked | none | written | NXM_NX_CT_MARK
      ct_label | 128 | masked | none | written | NXM_NX_CT_LABEL
      ct_nw_src | 32 | masked | CT | read | NXM_NX_CT_NW_SRC
      ct_nw_dst | 32 | masked | CT | read | NXM_NX_CT_NW_DST
      ct_ipv6_src | 128 | masked | CT | read | NXM_NX_CT_IPV6_SRC
      ct_ipv6_dst | 128 | masked | CT | read | NXM_NX_CT_IPV6_DST
      ct_nw_proto | 8 | whole | CT | read | NXM_NX_CT_NW_PROTO
      ct_tp_src | 16 | masked | CT | read | NXM_NX_CT_TP_SRC
      ct_tp_dst | 16 | masked | CT | read | NXM_NX_CT_TP_DST
      metadata | 64 | masked | none | written | OXM_OF_METADATA
      reg0 | 32 | masked | none | written | NXM_NX_REG0
      xreg0 | 64 | masked | none | written | OXM_OF_PKT_REG0
      xxreg0 | 128 | masked | none | written | NXM_NX_XXREG0
      eth_src dl_src | 48 | masked | Ethernet | written | OXM_OF_ETH_SRC NXM_OF_ETH_SRC
      eth_dst dl_dst | 48 | masked | Ethernet | written | OXM_OF_ETH_DST NXM_OF_ETH_DST
      eth_type dl_type | 16 | whole | Ethernet | read | OXM_OF_ETH_TYPE NXM_OF_ETH_TYPE
      vlan_vid | 12 | masked | Ethernet | written | OXM_OF_VLAN_VID
      vlan_pcp | 3 | whole | VLAN VID | written | OXM_OF_VLAN_PCP
      vlan_tci | 16 | masked | Ethernet | written | NXM_OF_VLAN_TCI
      ip_src nw_src | 32 | masked | IPv4 | written | OXM_OF_IPV4_SRC NXM_OF_IP_SRC
      ip_dst nw_dst | 32 | masked | IPv4 | written | OXM_OF_IPV4_DST NXM_OF_IP_DST
      ipv6_src | 128 | masked | IPv6 | written | OXM_OF_IPV6_SRC NXM_NX_IPV6_SRC
      ipv6_dst | 128 | masked | IPv6 | written | OXM_OF_IPV6_DST NXM_NX_IPV6_DST
      ipv6_label | 20 | masked | IPv6 | written | OXM_OF_IPV6_FLABEL NXM_NX_IPV6_LABEL
      nw_proto ip_proto | 8 | whole | IPv4/IPv6 | read | OXM_OF_IP_PROTO NXM_OF_IP_PROTO
      nw_ttl | 8 | whole | IPv4/IPv6 | written | NXM_NX_IP_TTL
      ip_frag nw_frag | 2 | masked | IPv4/IPv6 | read | NXM_NX_IP_FRAG
      nw_tos | 8 | whole | IPv4/IPv6 | written | NXM_OF_IP_TOS
      ip_dscp | 6 | whole | IPv4/IPv6 | written | OXM_OF_IP_DSCP
      nw_ecn ip_ecn | 2 | whole | IPv4/IPv6 | written | OXM_OF_IP_ECN NXM_NX_IP_ECN
      arp_op | 16 | whole | ARP | written | OXM_OF_ARP_OP NXM_OF_ARP_OP
      arp_spa | 32 | masked | ARP | written | OXM_OF_ARP_SPA NXM_OF_ARP_SPA
      arp_tpa | 32 | masked | ARP | written | OXM_OF_ARP_TPA NXM_OF_ARP_TPA
      arp_sha | 48 | masked | ARP | written | OXM_OF_ARP_SHA NXM_NX_ARP_SHA
      arp_tha | 48 | masked | ARP | written | OXM_OF_ARP_THA NXM_NX_ARP_THA
      tcp_src tp_src | 16 | masked | TCP | written | OXM_OF_TCP_SRC NXM_OF_TCP_SRC
      tcp_dst tp_dst | 16 | masked | TCP | written | OXM_OF_TCP_DST NXM_OF_TCP_DST
      tcp_flags | 12 | masked | TCP | read | OXM_OF_TCP_FLAGS NXM_NX_TCP_FLAGS
      udp_src | 16 | masked | UDP | written | OXM_OF_UDP_SRC NXM_OF_UDP_SRC
      udp_dst | 16 | masked | UDP | written | OXM_OF_UDP_DST NXM_OF_UDP_DST
      sctp_src | 16 | masked | SCTP | written | OXM_OF_SCTP_SRC
      sctp_dst | 16 | masked | SCTP | written | OXM_OF_SCTP_DST
      icmp_type | 8 | whole | ICMPv4 | written | OXM_OF_ICMPV4_TYPE NXM_OF_ICMP_TYPE
      icmp_code | 8 | whole | ICMPv4 | written | OXM_OF_ICMPV4_CODE NXM_OF_ICMP_CODE
      icmpv6_type | 8 | whole | ICMPv6 | written | OXM_OF_ICMPV6_TYPE NXM_NX_ICMPV6_TYPE
      icmpv6_code | 8 | whole | ICMPv6 | written | OXM_OF_ICMPV6_CODE NXM_NX_ICMPV6_CODE
      nd_target | 128 | masked | ND | written | OXM_OF_IPV6_ND_TARGET NXM_NX_ND_TARGET
      nd_sll | 48 | masked | ND solicit | written | OXM_OF_IPV6_ND_SLL NXM_NX_ND_SLL
      nd_tll | 48 | masked | ND advert | written | OXM_OF_IPV6_ND_TLL NXM_NX_ND_TLL
      """;

  private static final Map<String, Prerequisite> PREREQUISITES =
      Map.ofEntries(
          Map.entry("none", Prerequisite.NONE),
          Map.entry("Ethernet", Prerequisite.NONE),
          Map.entry("VLAN VID", Prerequisite.TAGGED),
          Map.entry("IPv4/IPv6", Prerequisite.IP),
          Map.entry("IPv4", Prerequisite.IPV4),
          Map.entry("IPv6", Prerequisite.IPV6),
          Map.entry("ARP", Prerequisite.ARP),
          Map.entry("TCP", Prerequisite.TCP),
          Map.entry("UDP", Prerequisite.UDP),
          Map.entry("SCTP", Prerequisite.SCTP),
          Map.entry("ICMPv4", Prerequisite.ICMP),
          Map.entry("ICMPv6", Prerequisite.ICMPV6),
          Map.entry("ND", Prerequisite.ND),
          Map.entry("ND solicit", Prerequisite.ND_SOLICITATION),
          Map.entry("ND advert", Prerequisite.ND_ADVERTISEMENT),
          Map.entry("CT", Prerequisite.CONNECTION));

  /** Names for fields that stand under another one: of OpenFlow 1.0, and for any transport. */
  private static final EnumSet<Field> OTHER_NAMES =
      EnumSet.of(Field.DL_VLAN, Field.TP_SRC, Field.TP_DST);

  @Test
  void everyFieldIsAsItIsDocumented() {
    EnumSet<Field> seen = EnumSet.copyOf(OTHER_NAMES);
    for (String line : DOCUMENTED.lines().toList()) {
      List<String> column = List.of(line.split(" [|] ", -1));
      Field field = requireNonNull(Field.named(column.get(0).split(" ", -1)[0]), line);
      seen.add(field);
      assertThat(field.bits()).as(line).isEqualTo(Integer.parseInt(column.get(1)));
      assertThat(field.isMaskable()).as(line).isEqualTo(column.get(2).equals("masked"));
      assertThat(field.prerequisite).as(line).isEqualTo(PREREQUISITES.get(column.get(3)));
      assertThat(field.isWritable()).as(line).isEqualTo(column.get(4).equals("written"));
      List<String> names = new ArrayList<>(List.of(column.get(0).split(" ", -1)));
      names.addAll(List.of(column.get(5).split(" ", -1)));
      names.removeIf(name -> name.equals("tp_src") || name.equals("tp_dst"));
      assertThat(names).as(line).allMatch(name -> Field.named(name) == field);
    }
    for (int i = 1; i < 16; i++) {
      seen.add(like("reg", i, Field.REG0));
    }
    for (int i = 1; i < 8; i++) {
      seen.add(like("xreg", i, Field.XREG0));
    }
    for (int i = 1; i < 4; i++) {
      seen.add(like("xxreg", i, Field.XXREG0));
    }
    assertThat(seen).containsExactlyInAnyOrder(Field.values());
  }

  private static Field like(String name, int number, Field first) {
    Field field = requireNonNull(Field.named(name + number));
    assertThat(field.bits()).isEqualTo(first.bits());
    assertThat(field.isMaskable() && field.isWritable()).isTrue();
    return field;
  }

  @Test
  void fieldsThatOurSwitchesLackAreRefusedWithTheirReason() {
    for (String name :
        "tun_ipv6_src tun_gbp_id tun_metadata0 tun_flags skb_priority actset_output packet_type mpls_label mpls_bos nsh_flags nsh_spi nsp nsh_c1 nd_reserved nd_options_type"
            .split(" ", -1)) {
      assertThat(UnsupportedWords.field(name)).as(name).isNotNull();
      assertThat(Field.named(name)).as(name).isNull();
    }
  }
}
