package io.quorate.control.apps;

import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Prefix;

/** Conditions on a frame's headers and connection, as ovs-fields(7) describes them. */
final class Matches {
  static final Match ANY = Match.ANY;
  static final Match ARP = is(Field.ETH_TYPE, Ethernet.TYPE_ARP);
  static final Match IP = is(Field.ETH_TYPE, Ethernet.TYPE_IPV4);
  static final Match ICMP = IP.with(Field.IP_PROTO, Ipv4.PROTOCOL_ICMP);
  static final Match TCP = IP.with(Field.IP_PROTO, Ipv4.PROTOCOL_TCP);
  static final Match UDP = IP.with(Field.IP_PROTO, Ipv4.PROTOCOL_UDP);

  static final long GROUP_BIT = 1L << 40;
  static final Match MULTICAST = ANY.with(Field.ETH_DST, GROUP_BIT, GROUP_BIT);

  /** In {@code vlan_tci} and {@code vlan_vid}. */
  static final int TAG_PRESENT = 0x1000;

  static final Match TAGGED = ANY.with(Field.VLAN_TCI, TAG_PRESENT, TAG_PRESENT);

  /** With the mask that a switch reports. */
  static final Match UNTAGGED = ANY.with(Field.VLAN_TCI, 0, TAG_PRESENT | Field.VLAN_VID.ones());

  static final Match UNFRAGMENTED = ANY.with(Field.IP_FRAG, 0);
  static final Match LATER_FRAGMENT = ANY.with(Field.IP_FRAG, 3);
  static final Match IP_BROADCAST = IP.with(Field.IP_DST, -1);

  static final Match DHCP_REQUEST = UDP.with(Field.TP_SRC, 68).with(Field.TP_DST, 67);
  static final Match DHCP_BROADCAST = DHCP_REQUEST.and(IP_BROADCAST);
  static final Match DHCP_REPLY = UDP.with(Field.TP_SRC, 67).with(Field.TP_DST, 68);

  // The bits of ct_state.
  static final int NEW = 0x01;
  static final int RELATED = 0x04;
  static final int REPLY = 0x08;
  static final int INVALID = 0x10;
  private static final int TRACKED = 0x20;

  private Matches() {}

  static Match all(Match... conditions) {
    Match joined = conditions[0];
    for (int i = 1; i < conditions.length; i++) {
      joined = joined.and(conditions[i]);
    }
    return joined;
  }

  static Match is(Field field, long value) {
    return ANY.with(field, value);
  }

  static Match is(Field field, Mac mac) {
    return is(field, mac.bits());
  }

  static Match is(Field field, Ip ip) {
    return is(field, ip.bits());
  }

  static Match isIn(Field field, Prefix prefix) {
    return ANY.with(field, prefix.ip().bits(), prefix.mask());
  }

  /** It has been through conntrack, and its state has some bits and lacks others. */
  static Match tracked(int with, int without) {
    return ANY.with(Field.CT_STATE, TRACKED | with, TRACKED | with | without);
  }
}
