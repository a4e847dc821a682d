package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ipv4;
import java.util.Locale;

/**
 * The fields that are hashed to choose a link (ovs-actions(7), "multipath"). The symmetric ones
 * choose the same link for both directions of a connection.
 */
public enum HashFields {
  ETH_SRC("eth_src"),
  /** Ethernet addresses, type, VLAN, IP addresses and the ports of TCP and SCTP. */
  SYMMETRIC_L4("symmetric_l4"),
  /** IP addresses and the ports of TCP and SCTP. */
  SYMMETRIC_L3L4("symmetric_l3l4"),
  /** The same, and the ports of UDP. */
  SYMMETRIC_L3L4_UDP("symmetric_l3l4+udp"),
  NW_SRC("nw_src"),
  NW_DST("nw_dst"),
  SYMMETRIC_L3("symmetric_l3");

  private final String text;

  HashFields(String text) {
    this.text = text;
  }

  static HashFields named(String text) {
    for (HashFields one : values()) {
      if (one.text.equals(text.toLowerCase(Locale.ROOT))) {
        return one;
      }
    }
    throw new FlowSyntaxException(
        "'"
            + text
            + "' is not a set of fields that multipath can hash; write eth_src, nw_src or"
            + " symmetric_l4");
  }

  /** A hash of 32 bits; equal for frames that these fields do not tell apart. */
  long hash(FlowKey key, int basis) {
    boolean udp = key.get(Field.IP_PROTO) == Ipv4.PROTOCOL_UDP;
    Bits128 bits =
        switch (this) {
          case ETH_SRC -> Bits128.of(key.get(Field.ETH_SRC));
          case NW_SRC -> key.wide(isIpv6(key) ? Field.IPV6_SRC : Field.IP_SRC);
          case NW_DST -> key.wide(isIpv6(key) ? Field.IPV6_DST : Field.IP_DST);
          case SYMMETRIC_L3 -> addresses(key);
          case SYMMETRIC_L3L4 -> addresses(key).xor(udp ? Bits128.ZERO : ports(key));
          case SYMMETRIC_L3L4_UDP -> addresses(key).xor(ports(key));
          case SYMMETRIC_L4 -> {
            long link = key.get(Field.ETH_SRC) ^ key.get(Field.ETH_DST);
            long kind = key.get(Field.ETH_TYPE) << 48 ^ key.get(Field.VLAN_VID) << 32;
            yield addresses(key)
                .xor(udp ? Bits128.ZERO : ports(key))
                .xor(new Bits128(mix(link), kind));
          }
        };
    return mix(mix(bits.high() + basis) ^ bits.low()) >>> 32;
  }

  private static boolean isIpv6(FlowKey key) {
    return key.get(Field.ETH_TYPE) == Prerequisite.IPV6_TYPE;
  }

  private static Bits128 addresses(FlowKey key) {
    return isIpv6(key)
        ? key.wide(Field.IPV6_SRC).xor(key.wide(Field.IPV6_DST))
        : Bits128.of(key.get(Field.IP_SRC) ^ key.get(Field.IP_DST));
  }

  private static Bits128 ports(FlowKey key) {
    boolean there = Prerequisite.TRANSPORT.holds(key);
    return new Bits128(there ? mix(key.get(Field.TP_SRC) ^ key.get(Field.TP_DST)) : 0, 0);
  }

  static long mix(long bits) {
    long mixed = (bits ^ bits >>> 30) * 0xbf58_476d_1ce4_e5b9L;
    mixed = (mixed ^ mixed >>> 27) * 0x94d0_49bb_1331_11ebL;
    return mixed ^ mixed >>> 31;
  }

  @Override
  public String toString() {
    return text;
  }
}
