package io.quorate.fabric.flow;

import static io.quorate.fabric.flow.Field.Use.MASK_WRITE;
import static io.quorate.fabric.flow.Field.Use.MATCH;
import static io.quorate.fabric.flow.Field.Use.MATCH_MASK;
import static io.quorate.fabric.flow.Field.Use.WRITE;

import io.quorate.fabric.packet.Bits128;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A field that flows match on or write, as Open vSwitch's ovs-fields(7) describes it: its width,
 * what a frame must be to have it, whether it can be masked, whether actions may write it, and its
 * names. This is the only place that defines these properties.
 *
 * <p>A field also has its place in the 64-bit words that hold the fields of a frame (see {@link
 * FlowKey}). Fields that exclude each other share a place (the addresses of IPv4 and of ARP), and
 * views of one header field overlap ({@code vlan_tci}, {@code vlan_vid}).
 */
public enum Field {
  IN_PORT(0, 0, 16, Prerequisite.NONE, Form.PORT, WRITE, "in_port NXM_OF_IN_PORT"),
  IN_PORT_OXM(0, 0, 32, Prerequisite.NONE, Form.PORT, WRITE, "in_port_oxm OXM_OF_IN_PORT"),
  ETH_DST(
      0, 16, 48, Prerequisite.NONE, Form.MAC, MASK_WRITE, "dl_dst eth_dst ethdst NXM_OF_ETH_DST"),
  ETH_SRC(
      1, 16, 48, Prerequisite.NONE, Form.MAC, MASK_WRITE, "dl_src eth_src ethsrc NXM_OF_ETH_SRC"),
  ETH_TYPE(1, 0, 16, Prerequisite.NONE, Form.ETHER_TYPE, MATCH, "dl_type eth_type NXM_OF_ETH_TYPE"),
  VLAN_TCI(2, 48, 16, Prerequisite.NONE, Form.HEX, MASK_WRITE, "vlan_tci NXM_OF_VLAN_TCI"),
  DL_VLAN(2, 48, 12, Prerequisite.NONE, Form.DECIMAL, WRITE, "dl_vlan"),
  VLAN_VID(2, 48, 12, Prerequisite.NONE, Form.DECIMAL, MASK_WRITE, "vlan_vid OXM_OF_VLAN_VID"),
  VLAN_PCP(
      2, 61, 3, Prerequisite.TAGGED, Form.DECIMAL, WRITE, "dl_vlan_pcp vlan_pcp OXM_OF_VLAN_PCP"),
  IP_PROTO(2, 40, 8, Prerequisite.IP, Form.DECIMAL, MATCH, "nw_proto ip_proto NXM_OF_IP_PROTO"),
  IP_TOS(2, 32, 8, Prerequisite.IP, Form.DECIMAL, WRITE, "nw_tos NXM_OF_IP_TOS"),
  IP_DSCP(2, 34, 6, Prerequisite.IP, Form.DECIMAL, WRITE, "ip_dscp OXM_OF_IP_DSCP"),
  IP_ECN(2, 32, 2, Prerequisite.IP, Form.DECIMAL, WRITE, "nw_ecn ip_ecn NXM_NX_IP_ECN"),
  IP_TTL(2, 24, 8, Prerequisite.IP, Form.DECIMAL, WRITE, "nw_ttl NXM_NX_IP_TTL"),
  IP_FRAG(2, 16, 2, Prerequisite.IP, Form.FRAGMENT, MATCH_MASK, "nw_frag ip_frag NXM_NX_IP_FRAG"),
  IP_SRC(
      3,
      32,
      32,
      Prerequisite.IPV4,
      Form.IPV4,
      MASK_WRITE,
      "nw_src ip_src NXM_OF_IP_SRC OXM_OF_IPV4_SRC"),
  IP_DST(
      3,
      0,
      32,
      Prerequisite.IPV4,
      Form.IPV4,
      MASK_WRITE,
      "nw_dst ip_dst NXM_OF_IP_DST OXM_OF_IPV4_DST"),
  IPV6_SRC(16, 0, 128, Prerequisite.IPV6, Form.IPV6, MASK_WRITE, "ipv6_src NXM_NX_IPV6_SRC"),
  IPV6_DST(18, 0, 128, Prerequisite.IPV6, Form.IPV6, MASK_WRITE, "ipv6_dst NXM_NX_IPV6_DST"),
  IPV6_LABEL(
      4,
      0,
      20,
      Prerequisite.IPV6,
      Form.HEX,
      MASK_WRITE,
      "ipv6_label NXM_NX_IPV6_LABEL OXM_OF_IPV6_FLABEL"),
  ARP_OP(2, 40, 16, Prerequisite.ARP, Form.DECIMAL, WRITE, "arp_op NXM_OF_ARP_OP"),
  ARP_SPA(3, 32, 32, Prerequisite.ARP, Form.IPV4, MASK_WRITE, "arp_spa NXM_OF_ARP_SPA"),
  ARP_TPA(3, 0, 32, Prerequisite.ARP, Form.IPV4, MASK_WRITE, "arp_tpa NXM_OF_ARP_TPA"),
  ARP_SHA(5, 0, 48, Prerequisite.ARP, Form.MAC, MASK_WRITE, "arp_sha NXM_NX_ARP_SHA"),
  ARP_THA(6, 0, 48, Prerequisite.ARP, Form.MAC, MASK_WRITE, "arp_tha NXM_NX_ARP_THA"),
  TP_SRC(4, 48, 16, Prerequisite.TRANSPORT, Form.DECIMAL, MASK_WRITE, "tp_src"),
  TP_DST(4, 32, 16, Prerequisite.TRANSPORT, Form.DECIMAL, MASK_WRITE, "tp_dst"),
  TCP_SRC(4, 48, 16, Prerequisite.TCP, Form.DECIMAL, MASK_WRITE, "tcp_src NXM_OF_TCP_SRC"),
  TCP_DST(4, 32, 16, Prerequisite.TCP, Form.DECIMAL, MASK_WRITE, "tcp_dst NXM_OF_TCP_DST"),
  UDP_SRC(4, 48, 16, Prerequisite.UDP, Form.DECIMAL, MASK_WRITE, "udp_src NXM_OF_UDP_SRC"),
  UDP_DST(4, 32, 16, Prerequisite.UDP, Form.DECIMAL, MASK_WRITE, "udp_dst NXM_OF_UDP_DST"),
  SCTP_SRC(4, 48, 16, Prerequisite.SCTP, Form.DECIMAL, MASK_WRITE, "sctp_src OXM_OF_SCTP_SRC"),
  SCTP_DST(4, 32, 16, Prerequisite.SCTP, Form.DECIMAL, MASK_WRITE, "sctp_dst OXM_OF_SCTP_DST"),
  TCP_FLAGS(4, 20, 12, Prerequisite.TCP, Form.TCP_FLAGS, MATCH_MASK, "tcp_flags NXM_NX_TCP_FLAGS"),
  ICMP_TYPE(
      4,
      48,
      8,
      Prerequisite.ICMP,
      Form.DECIMAL,
      WRITE,
      "icmp_type NXM_OF_ICMP_TYPE OXM_OF_ICMPV4_TYPE"),
  ICMP_CODE(
      4,
      32,
      8,
      Prerequisite.ICMP,
      Form.DECIMAL,
      WRITE,
      "icmp_code NXM_OF_ICMP_CODE OXM_OF_ICMPV4_CODE"),
  ICMPV6_TYPE(4, 48, 8, Prerequisite.ICMPV6, Form.DECIMAL, WRITE, "icmpv6_type NXM_NX_ICMPV6_TYPE"),
  ICMPV6_CODE(4, 32, 8, Prerequisite.ICMPV6, Form.DECIMAL, WRITE, "icmpv6_code NXM_NX_ICMPV6_CODE"),
  ND_TARGET(
      20,
      0,
      128,
      Prerequisite.ND,
      Form.IPV6,
      MASK_WRITE,
      "nd_target NXM_NX_ND_TARGET OXM_OF_IPV6_ND_TARGET"),
  ND_SLL(
      5,
      0,
      48,
      Prerequisite.ND_SOLICITATION,
      Form.MAC,
      MASK_WRITE,
      "nd_sll NXM_NX_ND_SLL OXM_OF_IPV6_ND_SLL"),
  ND_TLL(
      6,
      0,
      48,
      Prerequisite.ND_ADVERTISEMENT,
      Form.MAC,
      MASK_WRITE,
      "nd_tll NXM_NX_ND_TLL OXM_OF_IPV6_ND_TLL"),
  CT_STATE(24, 32, 32, Prerequisite.NONE, Form.CT_STATE, MATCH_MASK, "ct_state NXM_NX_CT_STATE"),
  CT_ZONE(25, 48, 16, Prerequisite.NONE, Form.HEX, MATCH, "ct_zone NXM_NX_CT_ZONE"),
  CT_MARK(24, 0, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "ct_mark NXM_NX_CT_MARK"),
  CT_LABEL(22, 0, 128, Prerequisite.NONE, Form.HEX, MASK_WRITE, "ct_label NXM_NX_CT_LABEL"),
  CT_NW_SRC(
      26, 32, 32, Prerequisite.CONNECTION, Form.IPV4, MATCH_MASK, "ct_nw_src NXM_NX_CT_NW_SRC"),
  CT_NW_DST(
      26, 0, 32, Prerequisite.CONNECTION, Form.IPV4, MATCH_MASK, "ct_nw_dst NXM_NX_CT_NW_DST"),
  CT_IPV6_SRC(
      29, 0, 128, Prerequisite.CONNECTION, Form.IPV6, MATCH_MASK, "ct_ipv6_src NXM_NX_CT_IPV6_SRC"),
  CT_IPV6_DST(
      31, 0, 128, Prerequisite.CONNECTION, Form.IPV6, MATCH_MASK, "ct_ipv6_dst NXM_NX_CT_IPV6_DST"),
  CT_NW_PROTO(
      25, 0, 8, Prerequisite.CONNECTION, Form.DECIMAL, MATCH, "ct_nw_proto NXM_NX_CT_NW_PROTO"),
  CT_TP_SRC(
      25, 32, 16, Prerequisite.CONNECTION, Form.DECIMAL, MATCH_MASK, "ct_tp_src NXM_NX_CT_TP_SRC"),
  CT_TP_DST(
      25, 16, 16, Prerequisite.CONNECTION, Form.DECIMAL, MATCH_MASK, "ct_tp_dst NXM_NX_CT_TP_DST"),
  CONJ_ID(27, 0, 32, Prerequisite.NONE, Form.DECIMAL, MATCH, "conj_id NXM_NX_CONJ_ID"),
  PKT_MARK(27, 32, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "pkt_mark NXM_NX_PKT_MARK"),
  TUN_ID(
      28,
      0,
      64,
      Prerequisite.NONE,
      Form.HEX,
      MASK_WRITE,
      "tun_id tunnel_id NXM_NX_TUN_ID OXM_OF_TUNNEL_ID"),
  TUN_SRC(33, 32, 32, Prerequisite.NONE, Form.IPV4, MASK_WRITE, "tun_src NXM_NX_TUN_IPV4_SRC"),
  TUN_DST(33, 0, 32, Prerequisite.NONE, Form.IPV4, MASK_WRITE, "tun_dst NXM_NX_TUN_IPV4_DST"),
  METADATA(7, 0, 64, Prerequisite.NONE, Form.HEX, MASK_WRITE, "metadata OXM_OF_METADATA"),
  REG0(8, 32, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "reg0 NXM_NX_REG0"),
  REG1(8, 0, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "reg1 NXM_NX_REG1"),
  REG2(9, 32, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "reg2 NXM_NX_REG2"),
  REG3(9, 0, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "reg3 NXM_NX_REG3"),
  REG4(10, 32, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "reg4 NXM_NX_REG4"),
  REG5(10, 0, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "reg5 NXM_NX_REG5"),
  REG6(11, 32, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "reg6 NXM_NX_REG6"),
  REG7(11, 0, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "reg7 NXM_NX_REG7"),
  REG8(12, 32, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "reg8 NXM_NX_REG8"),
  REG9(12, 0, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "reg9 NXM_NX_REG9"),
  REG10(13, 32, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "reg10 NXM_NX_REG10"),
  REG11(13, 0, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "reg11 NXM_NX_REG11"),
  REG12(14, 32, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "reg12 NXM_NX_REG12"),
  REG13(14, 0, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "reg13 NXM_NX_REG13"),
  REG14(15, 32, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "reg14 NXM_NX_REG14"),
  REG15(15, 0, 32, Prerequisite.NONE, Form.HEX, MASK_WRITE, "reg15 NXM_NX_REG15"),
  XREG0(8, 0, 64, Prerequisite.NONE, Form.HEX, MASK_WRITE, "xreg0 OXM_OF_PKT_REG0"),
  XREG1(9, 0, 64, Prerequisite.NONE, Form.HEX, MASK_WRITE, "xreg1 OXM_OF_PKT_REG1"),
  XREG2(10, 0, 64, Prerequisite.NONE, Form.HEX, MASK_WRITE, "xreg2 OXM_OF_PKT_REG2"),
  XREG3(11, 0, 64, Prerequisite.NONE, Form.HEX, MASK_WRITE, "xreg3 OXM_OF_PKT_REG3"),
  XREG4(12, 0, 64, Prerequisite.NONE, Form.HEX, MASK_WRITE, "xreg4 OXM_OF_PKT_REG4"),
  XREG5(13, 0, 64, Prerequisite.NONE, Form.HEX, MASK_WRITE, "xreg5 OXM_OF_PKT_REG5"),
  XREG6(14, 0, 64, Prerequisite.NONE, Form.HEX, MASK_WRITE, "xreg6 OXM_OF_PKT_REG6"),
  XREG7(15, 0, 64, Prerequisite.NONE, Form.HEX, MASK_WRITE, "xreg7 OXM_OF_PKT_REG7"),
  XXREG0(8, 0, 128, Prerequisite.NONE, Form.HEX, MASK_WRITE, "xxreg0 NXM_NX_XXREG0"),
  XXREG1(10, 0, 128, Prerequisite.NONE, Form.HEX, MASK_WRITE, "xxreg1 NXM_NX_XXREG1"),
  XXREG2(12, 0, 128, Prerequisite.NONE, Form.HEX, MASK_WRITE, "xxreg2 NXM_NX_XXREG2"),
  XXREG3(14, 0, 128, Prerequisite.NONE, Form.HEX, MASK_WRITE, "xxreg3 NXM_NX_XXREG3");

  /** How values are written. */
  enum Form {
    DECIMAL,
    HEX,
    MAC,
    IPV4,
    IPV6,
    PORT,
    ETHER_TYPE,
    FRAGMENT,
    TCP_FLAGS,
    CT_STATE
  }

  /** What flows may do with a field. */
  enum Use {
    /** Match the whole of it. */
    MATCH(false, false),
    /** Match any of its bits. */
    MATCH_MASK(true, false),
    /** Match the whole of it, and write it. */
    WRITE(false, true),
    /** Match any of its bits, and write it. */
    MASK_WRITE(true, true);

    final boolean mask;
    final boolean write;

    Use(boolean mask, boolean write) {
      this.mask = mask;
      this.write = write;
    }
  }

  private static final SortedMap<String, Field> BY_NAME = byName();

  final int word;
  final int shift;
  final int bits;
  final Prerequisite prerequisite;
  final Form form;
  private final Use use;
  private final String names;
  private final String matchName;

  Field(
      int word, int shift, int bits, Prerequisite prerequisite, Form form, Use use, String names) {
    this.word = word;
    this.shift = shift;
    this.bits = bits;
    this.prerequisite = prerequisite;
    this.form = form;
    this.use = use;
    this.names = names;
    this.matchName = names.split(" ", 2)[0];
  }

  /** The name under which matches print it. */
  public String matchName() {
    return matchName;
  }

  /** How many bits it has, where actions name a part of it. */
  public int bits() {
    return bits;
  }

  /**
   * The bits of a whole value, in the low bits; of a field of 128 bits, the lower half.
   *
   * <p>Three fields differ from their nominal width. A value of {@code vlan_vid} has an extra bit
   * that marks a tag as present; the two low bits of {@code nw_tos} belong to {@code nw_ecn}; and a
   * switch uses only eight bits of {@code arp_op}.
   */
  public long ones() {
    return switch (this) {
      case VLAN_VID -> 0x1fff;
      case IP_TOS -> 0xfc;
      case ARP_OP -> 0xff;
      case IN_PORT_OXM -> 0xffff;
      default -> ones(Math.min(bits, 64));
    };
  }

  /** The bits of a whole value. */
  Bits128 allOnes() {
    return isWide() ? Bits128.ALL : Bits128.of(ones());
  }

  /** True for a field of 128 bits, which takes two words. */
  public boolean isWide() {
    return bits == 128;
  }

  /** A number whose low {@code bits} bits, 0..64, are ones. */
  static long ones(int bits) {
    return bits == 64 ? -1L : (1L << bits) - 1;
  }

  /** True if a match may mask the field. */
  boolean isMaskable() {
    return use.mask;
  }

  /** True if actions may write it. */
  boolean isWritable() {
    return use.write;
  }

  /** True for the 32-bit registers. */
  boolean isRegister() {
    return compareTo(REG0) >= 0 && compareTo(REG15) <= 0;
  }

  /**
   * The field by which matches, and actions of flows that match the protocol, know the port of a
   * transport or the type of an ICMP message; any other field is its own.
   */
  public Field general() {
    return switch (this) {
      case TCP_SRC, UDP_SRC, SCTP_SRC -> TP_SRC;
      case TCP_DST, UDP_DST, SCTP_DST -> TP_DST;
      case IN_PORT_OXM -> IN_PORT;
      default -> this;
    };
  }

  /** The field with this ovs-ofctl or Quorate name, ignoring case; null if there is none. */
  static @Nullable Field named(String name) {
    return BY_NAME.get(name);
  }

  private static SortedMap<String, Field> byName() {
    SortedMap<String, Field> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (Field field : values()) {
      for (String name : field.names.split(" ", -1)) {
        fields.put(name, field);
        if (name.startsWith("NXM_OF_") && field != IN_PORT) {
          fields.put("OXM" + name.substring(3), field);
        } else if (name.startsWith("NXM_NX_")) {
          fields.put("OXM_OF_" + name.substring(7), field);
        }
      }
    }
    return fields;
  }
}
