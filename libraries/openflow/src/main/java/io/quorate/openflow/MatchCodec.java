package io.quorate.openflow;

import static io.quorate.openflow.OpenFlowVersion.V10;

import io.netty.buffer.ByteBuf;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv6;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Extended matches: Nicira's names in 1.0, OpenFlow's in 1.3. */
final class MatchCodec {
  static final int IPV4 = 0x0800;
  static final int IPV6 = 0x86dd;
  private static final int ARP = 0x0806;
  private static final int REVERSE_ARP = 0x8035;
  private static final int SCTP = 132;
  private static final int VLAN_ID_AND_PRESENT = 0x1fff;
  private static final int PRIORITY = 0xe000;
  private static final int ONF = 0x4f4e4600;
  private static final int TCP_FLAGS = 42;

  /** Fields that any frame has, and the key of what stands behind the Ethernet header. */
  private static final List<Field> FIRST =
      List.of(
          Field.CONJ_ID,
          Field.TUN_ID,
          Field.TUN_SRC,
          Field.TUN_DST,
          Field.IN_PORT,
          Field.METADATA,
          Field.PKT_MARK,
          Field.ETH_DST,
          Field.ETH_SRC,
          Field.ETH_TYPE);

  private static final List<Field> IP =
      List.of(Field.IP_ECN, Field.IP_TTL, Field.IP_FRAG, Field.IP_PROTO);

  /** Fields that need the state of a connection before them. */
  private static final List<Field> CONNECTION =
      List.of(
          Field.CT_STATE,
          Field.CT_ZONE,
          Field.CT_MARK,
          Field.CT_LABEL,
          Field.CT_NW_PROTO,
          Field.CT_NW_SRC,
          Field.CT_NW_DST,
          Field.CT_IPV6_SRC,
          Field.CT_IPV6_DST,
          Field.CT_TP_SRC,
          Field.CT_TP_DST);

  private static final List<Field> REGISTERS =
      IntStream.range(0, 16).mapToObj(i -> Field.valueOf("REG" + i)).toList();

  private final OpenFlowVersion version;

  MatchCodec(OpenFlowVersion version) {
    this.version = version;
  }

  /** Fields one after the other, each behind those that it needs, without padding. */
  void write(ByteBuf out, SwitchMatch whole) {
    Match match = whole.match();
    fields(out, match, FIRST);
    vlan(out, match);
    switch (exact(match, Field.ETH_TYPE)) {
      case IPV4 -> {
        fields(out, match, List.of(Field.IP_SRC, Field.IP_DST));
        internet(out, match);
      }
      case IPV6 -> {
        fields(out, match, List.of(Field.IPV6_SRC, Field.IPV6_DST, Field.IPV6_LABEL));
        internet(out, match);
      }
      case ARP, REVERSE_ARP ->
          fields(
              out,
              match,
              List.of(Field.ARP_OP, Field.ARP_SPA, Field.ARP_TPA, Field.ARP_SHA, Field.ARP_THA));
      default -> {}
    }
    fields(out, match, CONNECTION);
    fields(out, match, REGISTERS);
    ByteBufs.writeHex(out, whole.rest());
  }

  private void internet(ByteBuf out, Match match) {
    field(out, match, version == V10 ? Field.IP_TOS : Field.IP_DSCP);
    fields(out, match, IP);
    switch (exact(match, Field.IP_PROTO)) {
      case Ipv4.PROTOCOL_ICMP -> fields(out, match, List.of(Field.ICMP_TYPE, Field.ICMP_CODE));
      case Ipv6.PROTOCOL_ICMP ->
          fields(
              out,
              match,
              List.of(
                  Field.ICMPV6_TYPE,
                  Field.ICMPV6_CODE,
                  Field.ND_TARGET,
                  Field.ND_SLL,
                  Field.ND_TLL));
      case Ipv4.PROTOCOL_TCP ->
          fields(out, match, List.of(Field.TCP_SRC, Field.TCP_DST, Field.TCP_FLAGS));
      case Ipv4.PROTOCOL_UDP -> fields(out, match, List.of(Field.UDP_SRC, Field.UDP_DST));
      case SCTP -> fields(out, match, List.of(Field.SCTP_SRC, Field.SCTP_DST));
      default -> {}
    }
  }

  /** The port's field of a protocol; any other field is its own. */
  static Field transport(Field field, int protocol) {
    if (field != Field.TP_SRC && field != Field.TP_DST) {
      return field;
    }
    boolean source = field == Field.TP_SRC;
    return switch (protocol) {
      case Ipv4.PROTOCOL_TCP -> source ? Field.TCP_SRC : Field.TCP_DST;
      case Ipv4.PROTOCOL_UDP -> source ? Field.UDP_SRC : Field.UDP_DST;
      case SCTP -> source ? Field.SCTP_SRC : Field.SCTP_DST;
      default ->
          throw new InexpressibleException(
              field.matchName() + " needs tcp, udp or sctp in the flow's match");
    };
  }

  private void vlan(ByteBuf out, Match match) {
    long mask = match.mask(Field.VLAN_TCI);
    if (mask == 0) {
      return;
    }
    if (version == V10) {
      field(out, match, Field.VLAN_TCI);
      return;
    }
    long priority = mask & PRIORITY;
    boolean tagged = (match.value(Field.VLAN_TCI) & match.mask(Field.VLAN_TCI) & 0x1000) != 0;
    if (priority != 0 && !(priority == PRIORITY && tagged)) {
      throw new InexpressibleException(
          String.format(
              Locale.ROOT,
              "OpenFlow 1.3 can match a VLAN priority only without a mask and together with a tag:"
                  + " vlan_tci=0x%04x/0x%04x",
              match.value(Field.VLAN_TCI),
              mask));
    }
    if ((mask & VLAN_ID_AND_PRESENT) != 0) {
      field(out, match, Field.VLAN_VID);
    }
    if (priority != 0) {
      field(out, match, Field.VLAN_PCP);
    }
  }

  private void fields(ByteBuf out, Match match, List<Field> fields) {
    for (Field field : fields) {
      field(out, match, field);
    }
  }

  private void field(ByteBuf out, Match match, Field field) {
    if (match.has(field)) {
      WireField.of(field, version).write(out, match.wideValue(field), match.wideMask(field));
    }
  }

  /** A field's value if all of it is given, or -1. */
  static int exact(Match match, Field field) {
    return match.mask(field) == field.ones() ? (int) match.value(field) : -1;
  }

  /** Reads fields until the end of the buffer. */
  static SwitchMatch read(ByteBuf in) {
    Match match = Match.ANY;
    StringBuilder rest = new StringBuilder();
    while (in.isReadable()) {
      int start = in.readerIndex();
      int header = in.readInt();
      boolean masked = (header & 0x100) != 0;
      int length = header & 0xff;
      ByteBuf body = ByteBufs.slice(in, length, "a match field");
      WireField field = WireField.of(header);
      if (isTcpFlags(header, body)) {
        field = WireField.of(Field.TCP_FLAGS, V10);
        length -= 4;
        body.skipBytes(4);
      }
      if (field == null || length != field.bytes() * (masked ? 2 : 1)) {
        rest.append(ByteBufs.hex(in.slice(start, in.readerIndex() - start)));
        continue;
      }
      Bits128 value = field.narrow(field.readValue(body));
      Bits128 mask = masked ? field.readValue(body).and(field.whole()) : field.whole();
      match = match.with(field.field(), value.and(mask), mask);
    }
    return new SwitchMatch(match, rest.toString());
  }

  /** OpenFlow 1.3 has TCP's flags in an extension only, whose owner stands before the value. */
  private static boolean isTcpFlags(int header, ByteBuf body) {
    return header >>> 16 == WireField.EXPERIMENTER
        && (header >>> 9 & 0x7f) == TCP_FLAGS
        && body.readableBytes() >= 4
        && body.getInt(body.readerIndex()) == ONF;
  }
}
