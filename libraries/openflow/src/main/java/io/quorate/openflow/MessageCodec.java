package io.quorate.openflow;

import static io.quorate.openflow.OpenFlowVersion.V10;

import io.netty.buffer.ByteBuf;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.flow.Ports;
import io.quorate.fabric.flow.TunnelKey;
import java.util.ArrayList;
import java.util.List;

/** Writes whole messages of a controller, and reads those of a switch, in one version. */
final class MessageCodec {

  static final int HEADER_BYTES = 8;

  private static final int BITMAP = 1;
  private static final int EXPERIMENTER = 4;
  private static final long NO_BUFFER = 0xffff_ffffL;
  private static final long ALL_METERS = 0xffff_ffffL;
  private static final int ALL_TABLES = 0xff;
  private static final int VENDOR_STATISTICS = 0xffff;
  private static final int ENTRY_BYTES_MIN = 8;
  private static final int ONF = 0x4f4e4600;
  private static final int BUNDLE_CONTROL = 2300;
  private static final int BUNDLE_ADD = 2301;
  private static final int FLOW_FORMAT = 12;
  private static final int FLOW_MOD = 13;
  private static final int FLOW_REMOVED = 14;
  private static final int FLOW_MOD_TABLE_ID = 15;
  private static final int SET_CONTROLLER_ID = 20;
  private static final int CT_FLUSH_ZONE = 29;

  private final OpenFlowVersion version;
  private final FlowCodec flows;
  private final PortCodec ports;

  MessageCodec(OpenFlowVersion version) {
    this.version = version;
    this.flows = new FlowCodec(version);
    this.ports = new PortCodec(version);
  }

  void write(ByteBuf out, NumberedMessage envelope) {
    int start = out.writerIndex();
    out.writeByte(envelope.version()).writeByte(0).writeShort(0).writeInt(envelope.xid());
    int type = body(out, envelope);
    int length = out.writerIndex() - start;
    if (length > 0xffff) {
      throw new InexpressibleException(
          "a message of %s bytes; OpenFlow allows at most 65535".formatted(length));
    }
    out.setByte(start + 1, type).setShort(start + 2, length);
  }

  /** Writes what follows the header; returns the message's type. */
  private int body(ByteBuf out, NumberedMessage envelope) {
    boolean old = version == V10;
    return switch (envelope.message()) {
      case OpenFlowMessage.Hello(int bitmap) -> {
        out.writeShort(BITMAP).writeShort(8).writeInt(bitmap);
        yield 0;
      }
      case OpenFlowMessage.ErrorReply error -> {
        out.writeShort(error.type()).writeShort(error.code());
        yield plain(out, error.data(), 1);
      }
      case OpenFlowMessage.EchoRequest(Bytes data) -> plain(out, data, 2);
      case OpenFlowMessage.EchoReply(Bytes data) -> plain(out, data, 3);
      case OpenFlowMessage.FeaturesRequest _ -> 5;
      case OpenFlowMessage.SetConfig(int flags, int missSendLength) -> {
        out.writeShort(flags).writeShort(missSendLength);
        yield 9;
      }
      case OpenFlowMessage.PacketOut packet -> packetOut(out, packet);
      case OpenFlowMessage.FlowMod mod -> {
        int type = old ? nicira(out, FLOW_MOD) : 14;
        flows.write(out, mod);
        yield type;
      }
      case OpenFlowMessage.GroupMod mod -> groupMod(out, mod);
      case OpenFlowMessage.MeterMod mod -> meterMod(out, mod);
      case OpenFlowMessage.RoleRequest request -> roleRequest(out, request);
      case OpenFlowMessage.BarrierRequest _ -> old ? 18 : 20;
      case OpenFlowMessage.StatisticsRequest(OpenFlowMessage.Statistics of) ->
          old ? ask10(out) : ask13(out, of);
      case OpenFlowMessage.BundleControl control -> {
        int type = bundle(out, BUNDLE_CONTROL, control.bundle());
        out.writeShort(control.type()).writeShort(control.flags());
        yield type;
      }
      case OpenFlowMessage.BundleAdd add -> {
        int type = bundle(out, BUNDLE_ADD, add.bundle());
        out.writeZero(2).writeShort(add.flags());
        write(out, new NumberedMessage(version.wire(), envelope.xid(), add.message()));
        yield type;
      }
      case OpenFlowMessage.FlowModTableId _ -> {
        int type = nicira(out, FLOW_MOD_TABLE_ID);
        out.writeByte(1).writeZero(7);
        yield type;
      }
      case OpenFlowMessage.FlowFormat(int format) -> {
        int type = nicira(out, FLOW_FORMAT);
        out.writeInt(format);
        yield type;
      }
      case OpenFlowMessage.ControllerId(int id) -> nicira(out, SET_CONTROLLER_ID, id);
      case OpenFlowMessage.FlushZone(int zone) -> nicira(out, CT_FLUSH_ZONE, zone);
      case OpenFlowMessage answer ->
          throw new IllegalArgumentException("only a switch can send " + answer);
    };
  }

  private static int plain(ByteBuf out, Bytes data, int type) {
    data.write(out);
    return type;
  }

  private static int nicira(ByteBuf out, int subtype) {
    out.writeInt(ActionWriter.NICIRA).writeInt(subtype);
    return EXPERIMENTER;
  }

  /** A message whose body is one padded 16-bit number. */
  private static int nicira(ByteBuf out, int subtype, int number) {
    int type = nicira(out, subtype);
    out.writeZero(6).writeShort(number);
    return type;
  }

  private int bundle(ByteBuf out, int type, int bundle) {
    requireNew("bundles");
    out.writeInt(ONF).writeInt(type).writeInt(bundle);
    return EXPERIMENTER;
  }

  private void requireNew(String what) {
    if (version == V10) {
      throw new InexpressibleException("OpenFlow 1.0 has no " + what + "; use OpenFlow 1.3");
    }
  }

  private int packetOut(ByteBuf out, OpenFlowMessage.PacketOut packet) {
    out.writeInt((int) NO_BUFFER);
    if (version == V10) {
      out.writeShort(packet.inPort());
    } else {
      out.writeInt(PortNumbers.wide(packet.inPort()));
    }
    int length = out.writerIndex();
    out.writeShort(0).writeZero(version == V10 ? 0 : 6);
    int start = out.writerIndex();
    new ActionWriter(version, -1).write(out, packet.actions());
    out.setShort(length, out.writerIndex() - start);
    packet.frame().write(out);
    return 13;
  }

  private int groupMod(ByteBuf out, OpenFlowMessage.GroupMod mod) {
    requireNew("groups");
    out.writeShort(mod.command().wire);
    GroupCodec.writeType(out, mod.group().type());
    out.writeByte(0).writeInt((int) mod.group().id());
    GroupCodec.writeBuckets(out, mod.group().buckets());
    return 15;
  }

  private int meterMod(ByteBuf out, OpenFlowMessage.MeterMod mod) {
    requireNew("meters");
    out.writeShort(mod.command().wire).writeShort(mod.meter().flags());
    out.writeInt((int) mod.meter().id());
    GroupCodec.writeBands(out, mod.meter().bands());
    return 29;
  }

  private int roleRequest(ByteBuf out, OpenFlowMessage.RoleRequest request) {
    requireNew("roles with generations");
    ControllerRole role = request.role();
    int number =
        switch (role) {
          case null -> 0;
          case EQUAL -> 1;
          case MASTER -> 2;
          case SLAVE -> 3;
        };
    out.writeInt(number).writeZero(4).writeLong(request.generation());
    return 24;
  }

  /** Nicira's flow statistics request, the only multipart request that we use in 1.0. */
  private static int ask10(ByteBuf out) {
    out.writeShort(VENDOR_STATISTICS).writeShort(0).writeInt(ActionWriter.NICIRA).writeZero(8);
    out.writeShort(Ports.NONE).writeShort(0).writeByte(ALL_TABLES).writeZero(3);
    return 16;
  }

  private int ask13(ByteBuf out, OpenFlowMessage.Statistics of) {
    out.writeShort(of.wire).writeShort(0).writeZero(4);
    switch (of) {
      case FLOWS -> {
        out.writeByte(ALL_TABLES).writeZero(3);
        out.writeInt(PortNumbers.wide(Ports.NONE)).writeInt((int) SwitchGroup.NO_GROUP);
        out.writeZero(4).writeLong(0).writeLong(0);
        flows.writeMatch(out, SwitchMatch.ANY);
      }
      case METERS -> out.writeInt((int) ALL_METERS).writeZero(4);
      case GROUPS, PORTS -> {}
    }
    return 18;
  }

  // ---------------------------------------------------------------- reading

  /** Reads a message that fills the buffer. */
  NumberedMessage read(ByteBuf in) {
    try {
      int wireVersion = in.readUnsignedByte();
      int type = in.readUnsignedByte();
      int length = in.readUnsignedShort();
      int xid = in.readInt();
      if (length < HEADER_BYTES) {
        throw new MalformedMessageException("a message has an invalid length of " + length);
      }
      ByteBuf body = ByteBufs.slice(in, length - HEADER_BYTES, "a message");
      return new NumberedMessage(wireVersion, xid, body(type, body));
    } catch (IndexOutOfBoundsException e) {
      throw new MalformedMessageException("an " + version + " message is truncated");
    }
  }

  private OpenFlowMessage body(int type, ByteBuf in) {
    boolean old = version == V10;
    return switch (type) {
      case 0 -> hello(in);
      case 1 ->
          new OpenFlowMessage.ErrorReply(
              in.readUnsignedShort(), in.readUnsignedShort(), Bytes.rest(in));
      case 2 -> new OpenFlowMessage.EchoRequest(Bytes.rest(in));
      case 3 -> new OpenFlowMessage.EchoReply(Bytes.rest(in));
      case 4 ->
          old && in.readInt() == ActionWriter.NICIRA && in.readInt() == FLOW_REMOVED
              ? flows.readRemoved(in)
              : new OpenFlowMessage.Unknown(type);
      case 6 -> features(in);
      case 10 -> packetIn(in);
      case 12 -> portStatus(in);
      case 17 -> old ? statistics(in) : new OpenFlowMessage.Unknown(type);
      case 19 -> old ? new OpenFlowMessage.BarrierReply() : statistics(in);
      case 11 -> old ? new OpenFlowMessage.Unknown(type) : flows.readRemoved(in);
      case 21 -> old ? new OpenFlowMessage.Unknown(type) : new OpenFlowMessage.BarrierReply();
      case 25 ->
          old
              ? new OpenFlowMessage.Unknown(type)
              : new OpenFlowMessage.RoleReply(in.skipBytes(8).readLong());
      default -> new OpenFlowMessage.Unknown(type);
    };
  }

  /** Elements that we do not know are passed over, as the specification asks. */
  private static OpenFlowMessage hello(ByteBuf in) {
    int bitmap = -1;
    while (in.readableBytes() >= 4) {
      int type = in.readUnsignedShort();
      int length = in.readUnsignedShort();
      if (length < 4) {
        throw new MalformedMessageException("a hello element has an invalid length of " + length);
      }
      ByteBuf element = ByteBufs.slice(in, length - 4, "a hello element");
      in.skipBytes(Math.min(in.readableBytes(), (8 - length % 8) % 8));
      if (type == BITMAP && length >= 8 && bitmap == -1) {
        bitmap = element.readInt();
      }
    }
    return new OpenFlowMessage.Hello(bitmap);
  }

  private OpenFlowMessage features(ByteBuf in) {
    long id = in.readLong();
    long buffers = in.readUnsignedInt();
    int tables = in.readUnsignedByte();
    SwitchFeatures features = new SwitchFeatures(id, buffers, tables, in.skipBytes(3).readInt());
    in.skipBytes(4);
    return new OpenFlowMessage.FeaturesReply(
        features, version == V10 ? ports.readAll(in) : List.of());
  }

  private OpenFlowMessage packetIn(ByteBuf in) {
    in.skipBytes(6); // The buffer's number, and the length of the whole frame.
    if (version == V10) {
      int port = in.readUnsignedShort();
      int reason = in.readUnsignedByte();
      Bytes frame = Bytes.rest(in.skipBytes(1));
      return new OpenFlowMessage.PacketIn(new SwitchListener.PacketIn(port, reason, 0, 0, frame));
    }
    int reason = in.readUnsignedByte();
    int table = in.readUnsignedByte();
    long cookie = in.readLong();
    Match fields = flows.readMatch(in).match();
    int port = (int) fields.value(Field.IN_PORT);
    TunnelKey tunnel =
        new TunnelKey(
            fields.value(Field.TUN_ID),
            (int) fields.value(Field.TUN_SRC),
            (int) fields.value(Field.TUN_DST));
    Bytes frame = Bytes.rest(in.skipBytes(2));
    return new OpenFlowMessage.PacketIn(
        new SwitchListener.PacketIn(port, reason, table, cookie, frame, tunnel));
  }

  private OpenFlowMessage portStatus(ByteBuf in) {
    int reason = in.readUnsignedByte();
    SwitchListener.PortChange change =
        switch (reason) {
          case 0 -> SwitchListener.PortChange.ADDED;
          case 1 -> SwitchListener.PortChange.DELETED;
          case 2 -> SwitchListener.PortChange.MODIFIED;
          default ->
              throw new MalformedMessageException(
                  "a port status with the unknown reason " + reason);
        };
    return new OpenFlowMessage.PortStatus(change, ports.read(in.skipBytes(7)));
  }

  private OpenFlowMessage statistics(ByteBuf in) {
    int type = in.readUnsignedShort();
    boolean more = (in.readUnsignedShort() & 1) != 0;
    if (version == V10) {
      boolean flowsOfNicira = type == VENDOR_STATISTICS && in.readInt() == ActionWriter.NICIRA;
      return new OpenFlowMessage.StatisticsReply(
          more, flowsOfNicira ? flows.readStatistics(in.skipBytes(8)) : List.of());
    }
    in.skipBytes(4);
    return new OpenFlowMessage.StatisticsReply(
        more,
        switch (type) {
          case 1 -> flows.readStatistics(in);
          case 7 -> groups(in);
          case 10 -> meters(in);
          case 13 -> ports.readAll(in);
          default -> List.of();
        });
  }

  private static List<SwitchGroup> groups(ByteBuf in) {
    List<SwitchGroup> groups = new ArrayList<>();
    while (in.isReadable()) {
      ByteBuf one = entry(in, "a group");
      var type = GroupCodec.readType(one);
      long id = one.skipBytes(1).readUnsignedInt();
      groups.add(new SwitchGroup(id, type, GroupCodec.readBuckets(one)));
    }
    return groups;
  }

  private static List<SwitchMeter> meters(ByteBuf in) {
    List<SwitchMeter> meters = new ArrayList<>();
    while (in.isReadable()) {
      ByteBuf one = entry(in, "a meter");
      int flags = one.readUnsignedShort();
      long id = one.readUnsignedInt();
      meters.add(new SwitchMeter(id, flags, GroupCodec.readBands(one)));
    }
    return meters;
  }

  /** One of several entries that begin with their length. */
  private static ByteBuf entry(ByteBuf in, String what) {
    int length = in.readUnsignedShort();
    if (length < ENTRY_BYTES_MIN) {
      throw new MalformedMessageException(what + " has an invalid length of " + length);
    }
    return ByteBufs.slice(in, length - 2, what);
  }
}
