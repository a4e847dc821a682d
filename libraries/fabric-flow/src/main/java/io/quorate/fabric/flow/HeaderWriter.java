package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv6;
import io.quorate.fabric.packet.NeighbourDiscovery;
import io.quorate.fabric.packet.Sctp;
import io.quorate.fabric.packet.Tcp;
import io.quorate.fabric.packet.Udp;

/**
 * Writes fields into a frame and its key together. Checksums are updated. A truncated header is
 * written in the key only, and no byte outside it is touched.
 */
final class HeaderWriter {
  private static final int OUTER_TAG_AT = 12;
  private static final int CONTROL_AT = 14;

  /** Tags that a key can hold, as in OVS. */
  private static final int TAGS_MAX = 2;

  private HeaderWriter() {}

  /**
   * Writes the masked bits of a field that the frame has; nothing happens if they are so already.
   */
  static void set(Frame frame, FlowKey key, Field field, long value, long mask) {
    if (field.word >= 2 && field.word <= 6 && field.prerequisite != Prerequisite.TAGGED) {
      key.readPayload(frame.bytes());
    }
    long before = key.get(field);
    long after = (before & ~mask) | (value & mask);
    if (after == before) {
      return;
    }
    switch (field) {
      case VLAN_TCI, VLAN_VID, DL_VLAN, VLAN_PCP -> setControl(frame, key, field, after);
      case ETH_DST, ETH_SRC -> {
        key.put(field, after);
        putEthernet(frame, field, after);
      }
      default -> {
        key.put(field, after);
        putPayload(frame, key, field);
      }
    }
  }

  /** The same for a field of any width. */
  static void set(Frame frame, FlowKey key, Field field, Bits128 value, Bits128 mask) {
    if (!field.isWide()) {
      set(frame, key, field, value.low(), mask.low());
      return;
    }
    key.readPayload(frame.bytes());
    Bits128 before = key.wide(field);
    Bits128 after = before.and(mask.not()).or(value.and(mask));
    if (!after.equals(before)) {
      key.put(field, after);
      putPayload(frame, key, field);
    }
  }

  /**
   * Puts a tag in front. Of more than two tags that the key would know of, the innermost is lost.
   */
  static void push(Frame frame, FlowKey key, int tagType) {
    if (frame.length() < Ethernet.HEADER_BYTES) {
      return;
    }
    if (key.tags() < TAGS_MAX) {
      frame.replace(Ethernet.pushTag(frame.bytes(), tagType, 0));
      key.pushed(Prerequisite.VLAN_PRESENT);
      return;
    }
    byte[] bytes = frame.writable();
    BigEndian.put32(bytes, OUTER_TAG_AT + Ethernet.TAG_BYTES, BigEndian.i32(bytes, OUTER_TAG_AT));
    BigEndian.put16(bytes, OUTER_TAG_AT, tagType);
    BigEndian.put16(bytes, CONTROL_AT, 0);
    key.put(Field.VLAN_TCI, Prerequisite.VLAN_PRESENT);
  }

  static void pop(Frame frame, FlowKey key) {
    if (key.tags() > 0) {
      frame.replace(Ethernet.popTag(frame.bytes()));
      key.popped(frame.bytes());
    }
  }

  /** Writes the outermost tag's control field, pushing a tag if there is none. */
  static void pushIfUntagged(Frame frame, FlowKey key) {
    if (key.tags() == 0) {
      push(frame, key, Ethernet.TYPE_VLAN);
    }
  }

  private static void setControl(Frame frame, FlowKey key, Field field, long value) {
    long vlanBefore = key.vlanControl();
    key.put(field, value);
    int control = key.vlanControl();
    key.put(Field.VLAN_TCI, vlanBefore);
    if ((control & Prerequisite.VLAN_PRESENT) == 0) {
      pop(frame, key);
      return;
    }
    pushIfUntagged(frame, key);
    if (key.tags() > 0) {
      key.put(Field.VLAN_TCI, control);
      BigEndian.put16(frame.writable(), CONTROL_AT, control & ~Prerequisite.VLAN_PRESENT);
    }
  }

  private static void putEthernet(Frame frame, Field field, long value) {
    if (frame.length() < Ethernet.HEADER_BYTES) {
      return;
    }
    if (field == Field.ETH_DST) {
      Ethernet.setDestination(frame.writable(), value);
    } else {
      Ethernet.setSource(frame.writable(), value);
    }
  }

  /** Copies a field from the key into the network header. */
  private static void putPayload(Frame frame, FlowKey key, Field field) {
    // As in OVS, the header is not written if the IP protocol or the ARP operation is 0.
    boolean inHeader = field.word < FlowKey.FIRST_REGISTER_WORD || isAddress(field);
    if (!inHeader || key.get(Field.IP_PROTO) == 0) {
      return;
    }
    if (key.arpAt() >= 0) {
      putArp(frame.writable(), key.arpAt(), key);
      return;
    }
    switch (field) {
      case TP_SRC, TP_DST, TCP_SRC, TCP_DST, UDP_SRC, UDP_DST, SCTP_SRC, SCTP_DST ->
          putTransport(frame, key, field);
      case ICMP_TYPE, ICMP_CODE, ICMPV6_TYPE, ICMPV6_CODE -> putTransport(frame, key, field);
      case ND_TARGET, ND_SLL, ND_TLL -> putNeighbour(frame, key, field);
      default -> {
        if (key.ipAt() >= 0) {
          putIpv4(frame.writable(), key.ipAt(), key, field);
        } else if (key.ipv6At() >= 0) {
          putIpv6(frame.writable(), key.ipv6At(), key, field);
        }
      }
    }
  }

  private static boolean isAddress(Field field) {
    return field == Field.IPV6_SRC || field == Field.IPV6_DST || field == Field.ND_TARGET;
  }

  /** All of it, for what was written while the operation was unknown has waited for one. */
  private static void putArp(byte[] frame, int at, FlowKey key) {
    Arp.setOperation(frame, at, (int) key.get(Field.ARP_OP));
    Arp.setSenderIp(frame, at, (int) key.get(Field.ARP_SPA));
    Arp.setTargetIp(frame, at, (int) key.get(Field.ARP_TPA));
    Arp.setSenderMac(frame, at, key.get(Field.ARP_SHA));
    Arp.setTargetMac(frame, at, key.get(Field.ARP_THA));
  }

  private static void putIpv4(byte[] frame, int ip, FlowKey key, Field field) {
    int value = (int) key.get(field);
    switch (field) {
      case IP_SRC -> Ipv4.setSource(frame, ip, value);
      case IP_DST -> Ipv4.setDestination(frame, ip, value);
      case IP_TTL -> Ipv4.setTtl(frame, ip, value);
      case IP_TOS, IP_DSCP, IP_ECN -> Ipv4.setTos(frame, ip, key.trafficClass());
      default -> {}
    }
  }

  private static void putIpv6(byte[] frame, int ip, FlowKey key, Field field) {
    switch (field) {
      case IPV6_SRC, IPV6_DST -> putAddress(frame, ip, key.wide(field), field == Field.IPV6_DST);
      case IPV6_LABEL -> Ipv6.setFlowLabel(frame, ip, (int) key.get(field));
      case IP_TTL -> Ipv6.setHopLimit(frame, ip, (int) key.get(field));
      case IP_TOS, IP_DSCP, IP_ECN -> Ipv6.setTrafficClass(frame, ip, key.trafficClass());
      default -> {}
    }
  }

  private static void putAddress(byte[] frame, int ip, Bits128 address, boolean destination) {
    Ipv6.Chain chain = Ipv6.chain(frame, ip);
    Bits128 before = destination ? Ipv6.destination(frame, ip) : Ipv6.source(frame, ip);
    if (destination) {
      Ipv6.setDestination(frame, ip, address);
    } else {
      Ipv6.setSource(frame, ip, address);
    }
    boolean covered = !chain.later() && !(destination && chain.routed());
    if (chain.at() >= 0 && covered) {
      int end = Ipv6.end(frame, ip);
      Ipv6.updateChecksum(frame, chain.protocol(), chain.at(), end, before, address);
    }
  }

  private static void putTransport(Frame frame, FlowKey key, Field field) {
    int at = key.transportAt();
    if (at < 0) {
      return;
    }
    boolean second = field.shift == Field.TP_DST.shift;
    int value = (int) key.get(second ? Field.TP_DST : Field.TP_SRC);
    byte[] bytes = frame.writable();
    switch ((int) key.get(Field.IP_PROTO)) {
      case Ipv4.PROTOCOL_UDP -> {
        if (second) {
          Udp.setDestinationPort(bytes, at, value);
        } else {
          Udp.setSourcePort(bytes, at, value);
        }
      }
      case Ipv4.PROTOCOL_TCP -> {
        if (second) {
          Tcp.setDestinationPort(bytes, at, value);
        } else {
          Tcp.setSourcePort(bytes, at, value);
        }
      }
      case Prerequisite.SCTP_PROTOCOL -> Sctp.setPort(bytes, at, key.transportEnd(), second, value);
      case Ipv4.PROTOCOL_ICMP, Ipv6.PROTOCOL_ICMP -> {
        if (second) {
          Icmp.setCode(bytes, at, value);
        } else {
          Icmp.setType(bytes, at, value);
        }
      }
      default -> {}
    }
  }

  private static void putNeighbour(Frame frame, FlowKey key, Field field) {
    int at = key.transportAt();
    int end = key.transportEnd();
    if (at < 0 || !NeighbourDiscovery.isWhole(frame.bytes(), at, end)) {
      return;
    }
    byte[] bytes = frame.writable();
    switch (field) {
      case ND_TARGET -> NeighbourDiscovery.setTarget(bytes, at, end, key.wide(field));
      case ND_SLL -> NeighbourDiscovery.setSourceMac(bytes, at, end, key.get(field));
      default -> NeighbourDiscovery.setTargetMac(bytes, at, end, key.get(field));
    }
  }
}
