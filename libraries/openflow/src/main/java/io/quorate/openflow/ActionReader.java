package io.quorate.openflow;

import static io.quorate.openflow.OpenFlowVersion.V10;

import io.netty.buffer.ByteBuf;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.LearnTemplate;
import io.quorate.fabric.flow.PacketIn;
import io.quorate.fabric.flow.Ports;
import io.quorate.fabric.flow.Subfield;
import io.quorate.fabric.packet.Bits128;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes actions. Unsupported ones are kept as raw bytes; only bad lengths are errors.
 *
 * @param inGroup true for buckets, which have no match to tell TCP ports from UDP ports
 */
record ActionReader(OpenFlowVersion version, boolean inGroup) {
  private static final int DEPTH_MAX = 16;
  private static final int VENDOR = 0xffff;
  private static final int ONF = 0x4f4e4600;
  private static final int COPY_FIELD = 3200;
  private static final int VLAN_PRESENT = 0x1000;

  List<SwitchAction> read(ByteBuf in) {
    return read(in, 0);
  }

  private List<SwitchAction> read(ByteBuf in, int depth) {
    if (depth > DEPTH_MAX) {
      throw new MalformedMessageException("actions nested more than " + DEPTH_MAX + " deep");
    }
    List<SwitchAction> actions = new ArrayList<>();
    while (in.isReadable()) {
      int start = in.readerIndex();
      int type = in.readUnsignedShort();
      int length = in.readUnsignedShort();
      if (length < 8 || length % 8 != 0) {
        throw new MalformedMessageException("an action has an invalid length of " + length);
      }
      ByteBuf body = ByteBufs.slice(in, length - 4, "an action");
      SwitchAction action = type == VENDOR ? vendor(body, depth) : plain(standard(type, body));
      if (action == null) {
        action = new SwitchAction.RawAction(ByteBufs.hex(in.slice(start, length)));
      }
      if (repeatsPort(actions, action)
          && action instanceof SwitchAction.Plain(Action.SetField(Field port, long to, long _))) {
        Field either = port == Field.UDP_SRC ? Field.TP_SRC : Field.TP_DST;
        actions.set(actions.size() - 1, new SwitchAction.Plain(set(either, to)));
      } else {
        actions.add(action);
      }
    }
    return inGroup ? List.copyOf(actions) : actions.stream().map(ActionReader::general).toList();
  }

  /** In a flow, a port's field is called as the match calls it. */
  private static SwitchAction general(SwitchAction action) {
    return action instanceof SwitchAction.Plain(Action.SetField(Field field, long value, long mask))
        ? new SwitchAction.Plain(new Action.SetField(field.general(), value, mask))
        : action;
  }

  /** A write to "the transport port" is encoded as one write for each protocol. */
  private boolean repeatsPort(List<SwitchAction> actions, SwitchAction next) {
    return version != V10
        && !actions.isEmpty()
        && next instanceof SwitchAction.Plain(Action.SetField(Field field, long value, long _))
        && actions.getLast()
            instanceof SwitchAction.Plain(Action.SetField(Field before, long same, long _))
        && value == same
        && ((before == Field.TCP_SRC && field == Field.UDP_SRC)
            || (before == Field.TCP_DST && field == Field.UDP_DST));
  }

  private static @Nullable SwitchAction plain(@Nullable Action action) {
    return action == null ? null : new SwitchAction.Plain(action);
  }

  private @Nullable Action standard(int type, ByteBuf in) {
    return version == V10 ? standard10(type, in) : standard13(type, in);
  }

  private static @Nullable Action standard10(int type, ByteBuf in) {
    return switch (type) {
      case 0 -> output(in.readUnsignedShort(), in.readUnsignedShort());
      case 1 -> new Action.ModVlanVid(in.readUnsignedShort() & 0xfff);
      case 2 -> new Action.ModVlanPcp(in.readUnsignedByte() & 7);
      case 3 -> new Action.PopVlan();
      case 4 -> set(Field.ETH_SRC, ByteBufs.readMac(in));
      case 5 -> set(Field.ETH_DST, ByteBufs.readMac(in));
      case 6 -> set(Field.IP_SRC, in.readUnsignedInt());
      case 7 -> set(Field.IP_DST, in.readUnsignedInt());
      case 8 -> set(Field.IP_DSCP, in.readUnsignedByte() >> 2);
      case 9 -> set(Field.TP_SRC, in.readUnsignedShort());
      case 10 -> set(Field.TP_DST, in.readUnsignedShort());
      default -> null;
    };
  }

  private @Nullable Action standard13(int type, ByteBuf in) {
    return switch (type) {
      case 0 -> output(PortNumbers.narrow(in.readInt()), in.readUnsignedShort());
      case 17 -> new Action.PushVlan(in.readUnsignedShort());
      case 18 -> new Action.PopVlan();
      case 22 -> new Action.ToGroup(in.readUnsignedInt());
      case 23 -> set(Field.IP_TTL, in.readUnsignedByte());
      case 24 -> new Action.DecTtl();
      case 25 -> setField(in);
      default -> null;
    };
  }

  private static @Nullable Action output(int port, int most) {
    boolean usual = port != PortNumbers.CONTROLLER || most == 0xffff;
    return usual ? new Action.Output(port) : new Action.ToController(most, PacketIn.ACTION, 0);
  }

  private static Action set(Field field, long value) {
    return new Action.SetField(field, value, field.ones());
  }

  /** One extended field with a value, perhaps masked. */
  private @Nullable Action setField(ByteBuf in) {
    int header = in.readInt();
    WireField field = WireField.of(header);
    boolean masked = (header & 0x100) != 0;
    if (field == null || (header & 0xff) != field.bytes() * (masked ? 2 : 1)) {
      return null;
    }
    Bits128 value = field.narrow(field.readValue(in));
    Bits128 mask = masked ? field.readValue(in).and(field.whole()) : field.whole();
    Field ours = field.field();
    return ours.isWide()
        ? new Action.SetWideField(ours, value.and(mask), mask)
        : new Action.SetField(ours, value.and(mask).low(), mask.low());
  }

  private @Nullable SwitchAction vendor(ByteBuf in, int depth) {
    int vendor = in.readInt();
    int subtype = in.readUnsignedShort();
    if (vendor == ONF && subtype == COPY_FIELD) {
      in.skipBytes(2);
      Action move = move(in, 2);
      return plain(move);
    }
    return vendor == ActionWriter.NICIRA ? nicira(subtype, in, depth) : null;
  }

  private @Nullable SwitchAction nicira(int subtype, ByteBuf in, int depth) {
    return switch (subtype) {
      case 1 -> plain(new Action.Resubmit(in.readUnsignedShort(), Action.Resubmit.CURRENT));
      case 6 -> plain(move(in, 0));
      case 7 -> plain(load(in));
      case 8 -> plain(new Action.Note(ByteBufs.hex(in).replaceAll("..(?!$)", "$0.")));
      case ConntrackCodec.TRACK -> depth > DEPTH_MAX ? null : plain(ConntrackCodec.read(in, this));
      case ConntrackCodec.CLEAR -> plain(new Action.ClearTracking());
      case NiciraCodec.MULTIPATH -> plain(NiciraCodec.multipath(in, inGroup));
      case NiciraCodec.CONTROLLER -> plain(NiciraCodec.controller(in));
      case NiciraCodec.PUSH, NiciraCodec.POP -> plain(NiciraCodec.stack(in, subtype, inGroup));
      case NiciraCodec.CONJUNCTION -> plain(NiciraCodec.conjunction(in));
      case NiciraCodec.OUTPUT_TRUNCATED -> plain(NiciraCodec.truncated(in));
      case NiciraCodec.CHECK_LENGTH -> plain(NiciraCodec.checkLength(in, inGroup));
      case 14 -> plain(new Action.Resubmit(in.readUnsignedShort(), in.readUnsignedByte()));
      case 15 -> plain(outputField(in));
      case 16, 45 -> learn(in, subtype == 45);
      case 17 -> plain(new Action.Exit());
      case 18 -> plain(new Action.DecTtl());
      case 19 -> plain(new Action.FinTimeout(in.readUnsignedShort(), in.readUnsignedShort()));
      case 29, 38 -> sample(in, subtype == 38);
      case 33 -> plain(setField(in));
      case 40 -> plain(new Action.ToGroup(in.skipBytes(2).readUnsignedInt()));
      case 42 -> copy(in.skipBytes(6), depth);
      default -> null;
    };
  }

  private static @Nullable SwitchAction learn(ByteBuf in, boolean limited) {
    LearnTemplate template = LearnCodec.read(in, limited);
    return template == null ? null : plain(new Action.Learn(template));
  }

  private static SwitchAction sample(ByteBuf in, boolean port) {
    return new SwitchAction.Sample(
        in.readUnsignedShort(),
        in.readUnsignedInt(),
        in.readUnsignedInt(),
        in.readUnsignedInt(),
        port ? in.readUnsignedShort() : Ports.NONE);
  }

  /** A clone whose actions are all supported. */
  private @Nullable SwitchAction copy(ByteBuf in, int depth) {
    List<Action> inner = plain(read(in, depth + 1));
    return inner == null ? null : plain(new Action.Clone(inner));
  }

  /** Null if any action is unsupported. */
  static @Nullable List<Action> plain(List<SwitchAction> actions) {
    List<Action> plain = new ArrayList<>();
    for (SwitchAction action : actions) {
      switch (action) {
        case SwitchAction.Plain(Action one) -> plain.add(one);
        case SwitchAction.Meter(long meter) -> plain.add(new Action.Metered(meter));
        case SwitchAction.Sample sample when sample.samplingPort() == Ports.NONE ->
            plain.add(
                new Action.Sample(
                    sample.probability(), sample.collectorSet(), sample.domain(), sample.point()));
        case SwitchAction.Sample _, SwitchAction.RawAction _, SwitchAction.RawInstruction _ -> {
          return null;
        }
      }
    }
    return plain;
  }

  /** A number loaded into adjacent bits of a field. */
  private @Nullable Action load(ByteBuf in) {
    int range = in.readUnsignedShort();
    Subfield to = subfield(in.readInt(), range >> 6, (range & 0x3f) + 1, inGroup);
    long value = in.readLong();
    if (to == null) {
      return null;
    }
    boolean control = to.field() == Field.VLAN_TCI;
    if (control && to.from() == 0 && to.bits() == 13 && (value & VLAN_PRESENT) != 0) {
      return new Action.ModVlanVid((int) value & 0xfff);
    }
    if (control && to.from() == 12 && to.bits() == 4 && (value & 1) != 0) {
      return new Action.ModVlanPcp((int) value >> 1);
    }
    if (control && to.bits() == 16 && value == 0) {
      return new Action.PopVlan();
    }
    return to.write(Bits128.of(value));
  }

  private @Nullable Action outputField(ByteBuf in) {
    int range = in.readUnsignedShort();
    Subfield source = subfield(in.readInt(), range >> 6, (range & 0x3f) + 1, inGroup);
    return source == null ? null : new Action.OutputField(source);
  }

  private @Nullable Action move(ByteBuf in, int padding) {
    int bits = in.readUnsignedShort();
    int from = in.readUnsignedShort();
    int to = in.readUnsignedShort();
    in.skipBytes(padding);
    Subfield source = subfield(in.readInt(), from, bits, inGroup);
    Subfield destination = subfield(in.readInt(), to, bits, inGroup);
    return source == null || destination == null ? null : new Action.Move(source, destination);
  }

  /**
   * A part of a field that we know and that has these bits; or null.
   *
   * @param asWritten true to keep the name of a port's field
   */
  static @Nullable Subfield subfield(int header, int from, int bits, boolean asWritten) {
    WireField named = WireField.of(header);
    if (named == null) {
      return null;
    }
    Field field =
        named.equals(WireField.OXM_IN_PORT)
            ? Field.IN_PORT_OXM
            : asWritten ? named.field() : named.field().general();
    return bits < 1 || from + bits > field.bits() ? null : new Subfield(field, from, bits);
  }
}
