package io.quorate.ovs.xdp;

import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;

/**
 * The frames that one entry of the cache stands for.
 *
 * @param port the OpenFlow number of their ingress port
 * @param vlan the id of their one tag, whose priority is 0; 0 for untagged frames
 * @param type their EtherType behind the tag; 0 for any
 * @param value of the shape's field
 */
record CacheKey(int port, int vlan, int type, Shape shape, long value) {

  /** Marks a tag as present in {@link Field#VLAN_TCI}. */
  static final int TAGGED = 0x1000;

  /** The header field by which a key tells frames apart. */
  enum Shape {
    DESTINATION(Field.ETH_DST, 0, 6),
    /** Like the next, only for UDP in IPv4 packets without options that are not fragments. */
    UDP_DESTINATION_ADDRESS(Field.IP_DST, Ethernet.HEADER_BYTES + 16, 4),
    UDP_SOURCE_PORT(Field.TP_SRC, Ethernet.HEADER_BYTES + Ipv4.HEADER_BYTES, 2);

    final Field field;

    /** The field's offset in an untagged frame. */
    final int at;

    final int bytes;

    Shape(Field field, int at, int bytes) {
      this.field = field;
      this.at = at;
      this.bytes = bytes;
    }
  }

  /** All that is known of these frames when they enter table 0. */
  Match match() {
    Match known =
        Match.ANY
            .with(Field.IN_PORT, port)
            .with(Field.VLAN_TCI, vlan == 0 ? 0 : TAGGED | vlan)
            .with(Field.REG0, 0)
            .with(shape.field, value);
    known = type == 0 ? known : known.with(Field.ETH_TYPE, type);
    return shape == Shape.DESTINATION
        ? known
        : known.with(Field.IP_PROTO, Ipv4.PROTOCOL_UDP).with(Field.IP_FRAG, 0);
  }
}
