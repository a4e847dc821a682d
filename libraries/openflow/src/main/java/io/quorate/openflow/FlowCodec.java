package io.quorate.openflow;

import static io.quorate.openflow.OpenFlowVersion.V10;

import io.netty.buffer.ByteBuf;
import io.quorate.fabric.flow.Ports;
import io.quorate.openflow.OpenFlowMessage.FlowMod;
import io.quorate.openflow.OpenFlowMessage.FlowRemovedEvent;
import java.util.ArrayList;
import java.util.List;

/** Flows in changes, statistics and notices: Nicira's messages in 1.0, OpenFlow's own in 1.3. */
final class FlowCodec {
  private static final int SEND_REMOVED = 1;
  private static final int OXM_MATCH = 1;
  private static final int NO_FLAGS = 0;
  private static final int NO_BUFFER = -1;
  private static final long NS_PER_S = 1_000_000_000L;

  private final OpenFlowVersion version;
  private final MatchCodec matches;
  private final InstructionCodec instructions;

  FlowCodec(OpenFlowVersion version) {
    this.version = version;
    this.matches = new MatchCodec(version);
    this.instructions = new InstructionCodec(version);
  }

  // ---------------------------------------------------------------- matches

  /** A match as 1.3 frames it, filled up to eight bytes. */
  void writeMatch(ByteBuf out, SwitchMatch match) {
    int start = out.writerIndex();
    out.writeShort(OXM_MATCH).writeShort(0);
    matches.write(out, match);
    out.setShort(start + 2, out.writerIndex() - start);
    ByteBufs.padTo8(out, start);
  }

  SwitchMatch readMatch(ByteBuf in) {
    int type = in.readUnsignedShort();
    int length = in.readUnsignedShort();
    if (type != OXM_MATCH || length < 4) {
      throw new MalformedMessageException("a match of type %s, length %s".formatted(type, length));
    }
    SwitchMatch match = MatchCodec.read(ByteBufs.slice(in, length - 4, "a match"));
    ByteBufs.slice(in, (8 - length % 8) % 8, "a match's padding");
    return match;
  }

  /** Nicira's bare list of fields, whose length stands elsewhere. */
  private static SwitchMatch readFields(ByteBuf in, int length) {
    SwitchMatch match = MatchCodec.read(ByteBufs.slice(in, length, "a match"));
    ByteBufs.slice(in, (8 - length % 8) % 8, "a match's padding");
    return match;
  }

  // ---------------------------------------------------------------- changes

  void write(ByteBuf out, FlowMod mod) {
    if (version == V10) {
      write10(out, mod);
      return;
    }
    SwitchFlow flow = mod.flow();
    out.writeLong(flow.cookie())
        .writeLong(mod.command() == OpenFlowMessage.FlowCommand.DELETE ? -1 : 0);
    out.writeByte(flow.table()).writeByte(mod.command().wire);
    out.writeShort(flow.idleTimeoutS()).writeShort(flow.hardTimeoutS());
    out.writeShort(flow.priority()).writeInt(NO_BUFFER);
    out.writeInt(PortNumbers.wide(Ports.NONE)).writeInt((int) SwitchGroup.NO_GROUP);
    out.writeShort(flags(flow)).writeZero(2);
    writeMatch(out, flow.match());
    instructions.write(out, flow.actions(), flow.match().match());
  }

  static int flags(SwitchFlow flow) {
    return flow.tellsRemoval() ? SEND_REMOVED : 0;
  }

  private void write10(ByteBuf out, FlowMod mod) {
    SwitchFlow flow = mod.flow();
    out.writeLong(flow.cookie());
    out.writeShort(flow.table() << 8 | mod.command().wire);
    out.writeShort(flow.idleTimeoutS()).writeShort(flow.hardTimeoutS());
    out.writeShort(flow.priority()).writeInt(NO_BUFFER);
    out.writeShort(Ports.NONE).writeShort(flags(flow));
    int length = out.writerIndex();
    out.writeShort(0).writeZero(6);
    int start = out.writerIndex();
    matches.write(out, flow.match());
    out.setShort(length, out.writerIndex() - start);
    ByteBufs.padTo8(out, start);
    instructions.write(out, flow.actions(), flow.match().match());
  }

  // ---------------------------------------------------------------- statistics

  void write(ByteBuf out, FlowStatistics entry) {
    int start = out.writerIndex();
    SwitchFlow flow = entry.flow();
    out.writeShort(0).writeByte(flow.table()).writeByte(0);
    out.writeInt((int) (entry.durationNs() / NS_PER_S));
    out.writeInt((int) (entry.durationNs() % NS_PER_S));
    out.writeShort(flow.priority());
    out.writeShort(flow.idleTimeoutS()).writeShort(flow.hardTimeoutS());
    int length = out.writerIndex();
    if (version == V10) {
      out.writeShort(0).writeZero(4);
    } else {
      out.writeShort(entry.flags()).writeZero(4);
    }
    out.writeLong(flow.cookie()).writeLong(entry.packets()).writeLong(entry.bytes());
    if (version == V10) {
      int fields = out.writerIndex();
      matches.write(out, flow.match());
      out.setShort(length, out.writerIndex() - fields);
      ByteBufs.padTo8(out, fields);
    } else {
      writeMatch(out, flow.match());
    }
    instructions.write(out, flow.actions(), flow.match().match());
    out.setShort(start, out.writerIndex() - start);
  }

  List<FlowStatistics> readStatistics(ByteBuf in) {
    List<FlowStatistics> flows = new ArrayList<>();
    while (in.isReadable()) {
      int length = in.readUnsignedShort();
      flows.add(readEntry(ByteBufs.slice(in, length - 2, "a flow's statistics")));
    }
    return flows;
  }

  private FlowStatistics readEntry(ByteBuf in) {
    int table = in.readUnsignedByte();
    in.skipBytes(1);
    long durationNs = in.readUnsignedInt() * NS_PER_S + in.readUnsignedInt();
    int priority = in.readUnsignedShort();
    int idle = in.readUnsignedShort();
    int hard = in.readUnsignedShort();
    int flagsOrLength = in.readUnsignedShort();
    in.skipBytes(4);
    long cookie = in.readLong();
    long packets = in.readLong();
    long bytes = in.readLong();
    boolean old = version == V10;
    SwitchMatch match = old ? readFields(in, flagsOrLength) : readMatch(in);
    int flags = old ? NO_FLAGS : flagsOrLength;
    boolean tells = (flags & SEND_REMOVED) != 0;
    SwitchFlow flow =
        new SwitchFlow(table, priority, cookie, idle, hard, tells, match, instructions.read(in));
    return new FlowStatistics(flow, packets, bytes, durationNs, flags);
  }

  // ---------------------------------------------------------------- notices

  /** In 1.0 Nicira's, which has the match's length where 1.3 has the hard time-out. */
  FlowRemovedEvent readRemoved(ByteBuf in) {
    boolean old = version == V10;
    long cookie = in.readLong();
    int priority = in.readUnsignedShort();
    int reason = in.readUnsignedByte();
    int table = in.readUnsignedByte();
    int idle = in.skipBytes(8).readUnsignedShort();
    int hardOrLength = in.readUnsignedShort();
    long packets = in.readLong();
    long bytes = in.readLong();
    SwitchMatch match = old ? readFields(in, hardOrLength) : readMatch(in);
    SwitchFlow flow =
        new SwitchFlow(
            old ? Math.max(table - 1, 0) : table,
            priority,
            cookie,
            idle,
            old ? 0 : hardOrLength,
            true,
            match,
            List.of());
    return new FlowRemovedEvent(new SwitchListener.FlowRemoved(flow, reason, packets, bytes));
  }
}
