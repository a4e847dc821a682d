package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Frame;
import java.util.List;

/** Packets written in match syntax, as {@code ovs-appctl ofproto/trace} takes them. */
public final class PacketText {

  private static final List<Field> SHOWN =
      List.of(
          Field.ETH_TYPE,
          Field.IP_PROTO,
          Field.IP_SRC,
          Field.IP_DST,
          Field.ARP_OP,
          Field.ARP_SPA,
          Field.ARP_TPA,
          Field.TP_SRC,
          Field.TP_DST,
          Field.TCP_FLAGS,
          Field.ICMP_TYPE,
          Field.ICMP_CODE);

  /** In the order of writing. */
  private static final List<Field> SETTABLE =
      List.of(
          Field.ETH_SRC,
          Field.ETH_DST,
          Field.IP_SRC,
          Field.IP_DST,
          Field.IP_TOS,
          Field.IP_ECN,
          Field.IP_TTL,
          Field.ARP_OP,
          Field.ARP_SPA,
          Field.ARP_TPA,
          Field.ARP_SHA,
          Field.ARP_THA,
          Field.TP_SRC,
          Field.TP_DST,
          Field.ICMP_TYPE,
          Field.ICMP_CODE,
          Field.VLAN_TCI);

  private PacketText() {}

  /** Protocol, VLAN, addresses and ports of a frame. */
  public static String of(byte[] frame) {
    FlowKey key = key(frame);
    Match match =
        key.tags() == 0 ? Match.ANY : Match.ANY.with(Field.VLAN_TCI, key.vlanControl(), 0x1fff);
    for (Field field : SHOWN) {
      if (field.prerequisite.holds(key)) {
        match = match.with(field, key.get(field));
      }
    }
    return match.toString();
  }

  /**
   * A copy of a frame with the header fields that the match gives.
   *
   * @throws IllegalArgumentException if the match has a mask, or a field that cannot be set
   */
  public static byte[] apply(Match match, byte[] bytes) {
    Frame frame = new Frame(bytes);
    FlowKey key = key(bytes);
    for (Field field : SETTABLE) {
      if (match.has(field) && field.prerequisite.holds(key)) {
        if (field.isMaskable() && field != Field.VLAN_TCI && match.mask(field) != field.ones()) {
          throw new IllegalArgumentException(
              field.matchName() + " has a mask, but a packet has one value");
        }
        HeaderWriter.set(frame, key, field, match.value(field), match.mask(field));
      }
    }
    List<Field> unmet = Lookup.differing(match, key(frame.bytes()));
    if (!unmet.isEmpty()) {
      throw new IllegalArgumentException(
          unmet.getFirst().matchName() + " cannot be set in this packet");
    }
    return frame.bytes().clone();
  }

  private static FlowKey key(byte[] frame) {
    FlowKey key = new FlowKey();
    key.begin(frame, 0);
    key.readPayload(frame);
    return key;
  }
}
