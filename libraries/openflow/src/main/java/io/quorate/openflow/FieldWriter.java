package io.quorate.openflow;

import static io.quorate.openflow.OpenFlowVersion.V10;

import io.netty.buffer.ByteBuf;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Subfield;
import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ipv4;

/** Encodes field writes and field references. {@code protocol} is the IP protocol, or -1. */
record FieldWriter(OpenFlowVersion version, int protocol) {
  private static final int SET_FIELD = 25;
  private static final int SET_TTL = 23;

  /** The field's name on the wire, for actions that name parts of fields. */
  WireField wire(Field field) {
    return switch (field) {
      // OpenFlow 1.3's number of a port has 32 bits, and actions speak of 16.
      case IN_PORT -> WireField.IN_PORT;
      case IN_PORT_OXM -> WireField.OXM_IN_PORT;
      default -> WireField.of(MatchCodec.transport(field, protocol), version);
    };
  }

  int header(Field field) {
    return wire(field).header();
  }

  /** Where a part lies in its field: offset and number of bits, packed as Nicira's actions do. */
  static int range(Subfield part) {
    return part.from() << 6 | (part.bits() - 1);
  }

  void set(ByteBuf out, Action.SetField set) {
    boolean port = set.field() == Field.TP_SRC || set.field() == Field.TP_DST;
    if (set.mask() == set.field().ones()) {
      if (version == V10 && legacy(out, set)) {
        return;
      }
      if (port && version != V10 && protocol < 0) {
        eitherPort(out, set);
      } else if (version == V10 || set.field() == Field.VLAN_TCI) {
        load(out, wire(set.field()), 0, set.field().bits(), set.value());
      } else if (set.field() == Field.IP_TTL) {
        out.writeShort(SET_TTL).writeShort(8).writeByte((int) set.value()).writeZero(3);
      } else {
        whole(out, wire(set.field()), Bits128.of(set.value()));
      }
      return;
    }
    part(out, set);
  }

  void set(ByteBuf out, Action.SetWideField set) {
    WireField field = wire(set.field());
    if (set.mask().equals(Bits128.ALL) && version != V10) {
      whole(out, field, set.value());
    } else {
      masked(out, field, set.value(), set.mask());
    }
  }

  /** OpenFlow 1.0's own actions, which exist for whole fields of some kinds. */
  private boolean legacy(ByteBuf out, Action.SetField set) {
    switch (set.field()) {
      case ETH_SRC, ETH_DST -> {
        out.writeShort(set.field() == Field.ETH_SRC ? 4 : 5).writeShort(16);
        ByteBufs.writeMac(out, set.value());
        out.writeZero(6);
      }
      case IP_SRC, IP_DST ->
          out.writeShort(set.field() == Field.IP_SRC ? 6 : 7)
              .writeShort(8)
              .writeInt((int) set.value());
      case VLAN_VID ->
          out.writeShort(1).writeShort(8).writeShort((int) set.value() & 0xfff).writeZero(2);
      case VLAN_PCP -> out.writeShort(2).writeShort(8).writeByte((int) set.value()).writeZero(3);
      case IP_DSCP ->
          out.writeShort(8).writeShort(8).writeByte((int) set.value() << 2).writeZero(3);
      case TP_SRC, TP_DST ->
          out.writeShort(set.field() == Field.TP_SRC ? 9 : 10)
              .writeShort(8)
              .writeShort((int) set.value())
              .writeZero(2);
      default -> {
        return false;
      }
    }
    return true;
  }

  /** In a bucket nothing says what the frame is; a write to a field that it lacks does nothing. */
  private void eitherPort(ByteBuf out, Action.SetField set) {
    for (int each : new int[] {Ipv4.PROTOCOL_TCP, Ipv4.PROTOCOL_UDP}) {
      Field field = MatchCodec.transport(set.field(), each);
      whole(out, WireField.of(field, version), Bits128.of(set.value()));
    }
  }

  private static void whole(ByteBuf out, WireField field, Bits128 value) {
    int start = out.writerIndex();

    out.writeShort(SET_FIELD).writeShort(0);
    field.write(out, value, field.whole());
    ActionWriter.finish(out, start);
  }

  /** Some bits: adjacent ones by one load, others by a load with a mask. */
  private void part(ByteBuf out, Action.SetField set) {
    WireField field = wire(set.field());
    int from = Long.numberOfTrailingZeros(set.mask());
    long shifted = set.mask() >>> from;
    if ((shifted & (shifted + 1)) == 0) {
      load(out, field, from, Long.bitCount(set.mask()), set.value() >>> from);
      return;
    }
    masked(out, field, Bits128.of(set.value()), Bits128.of(set.mask()));
  }

  private static void masked(ByteBuf out, WireField field, Bits128 value, Bits128 mask) {
    int start = out.writerIndex();
    ActionWriter.nicira(out, 33, 0);
    field.write(out, value, mask);
    ActionWriter.finish(out, start);
  }

  /** Nicira's load of a number into adjacent bits. */
  static void load(ByteBuf out, WireField field, int from, int bits, long value) {
    ActionWriter.nicira(out, 7, 24).writeShort(from << 6 | (bits - 1)).writeInt(field.header());
    out.writeLong(value);
  }
}
