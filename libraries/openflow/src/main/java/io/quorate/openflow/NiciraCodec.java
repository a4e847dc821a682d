package io.quorate.openflow;

import io.netty.buffer.ByteBuf;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.HashFields;
import io.quorate.fabric.flow.LinkAlgorithm;
import io.quorate.fabric.flow.Subfield;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Nicira actions with individual layouts, as defined in Open vSwitch's ofp-actions.c. */
record NiciraCodec(FieldWriter fields) {
  static final int MULTIPATH = 10;
  static final int CONTROLLER = 20;
  static final int PUSH = 27;
  static final int POP = 28;
  static final int CONJUNCTION = 34;
  static final int OUTPUT_TRUNCATED = 39;
  static final int CHECK_LENGTH = 49;

  /** By the numbers of enum nx_hash_fields in Open vSwitch's nicira-ext.h. */
  private static final List<HashFields> HASHED =
      List.of(
          HashFields.ETH_SRC,
          HashFields.SYMMETRIC_L4,
          HashFields.SYMMETRIC_L3L4,
          HashFields.SYMMETRIC_L3L4_UDP,
          HashFields.NW_SRC,
          HashFields.NW_DST,
          HashFields.SYMMETRIC_L3);

  /** By the numbers of enum nx_mp_algorithm in the same place. */
  private static final List<LinkAlgorithm> ALGORITHMS =
      List.of(
          LinkAlgorithm.MODULO_N,
          LinkAlgorithm.HASH_THRESHOLD,
          LinkAlgorithm.HRW,
          LinkAlgorithm.ITER_HASH);

  void controller(ByteBuf out, Action.ToController to) {
    ActionWriter.nicira(out, CONTROLLER, 16).writeShort(to.bytesMax());
    out.writeShort(to.controller()).writeByte(to.reason()).writeZero(1);
  }

  static Action controller(ByteBuf in) {
    int bytesMax = in.readUnsignedShort();
    int controller = in.readUnsignedShort();
    return new Action.ToController(bytesMax, in.readUnsignedByte(), controller);
  }

  void stack(ByteBuf out, int subtype, Subfield part) {
    ActionWriter.nicira(out, subtype, 24).writeShort(part.from());
    out.writeInt(fields.header(part.field())).writeShort(part.bits()).writeZero(6);
  }

  static @Nullable Action stack(ByteBuf in, int subtype, boolean inGroup) {
    int from = in.readUnsignedShort();
    int header = in.readInt();
    Subfield part = ActionReader.subfield(header, from, in.readUnsignedShort(), inGroup);
    if (part == null) {
      return null;
    }
    return subtype == PUSH ? new Action.Push(part) : new Action.Pop(part);
  }

  static void conjunction(ByteBuf out, Action.Conjunction part) {
    ActionWriter.nicira(out, CONJUNCTION, 16).writeByte(part.clause() - 1);
    out.writeByte(part.clauses()).writeInt((int) part.id());
  }

  static Action conjunction(ByteBuf in) {
    int clause = in.readUnsignedByte() + 1;
    int clauses = in.readUnsignedByte();
    return new Action.Conjunction(in.readUnsignedInt(), clause, clauses);
  }

  void multipath(ByteBuf out, Action.Multipath link) {
    ActionWriter.nicira(out, MULTIPATH, 32).writeShort(HASHED.indexOf(link.fields()));
    out.writeShort(link.basis()).writeZero(2).writeShort(ALGORITHMS.indexOf(link.algorithm()));
    out.writeShort(link.links() - 1).writeInt((int) link.argument()).writeZero(2);
    Subfield to = link.destination();
    out.writeShort(FieldWriter.range(to)).writeInt(fields.header(to.field()));
  }

  static @Nullable Action multipath(ByteBuf in, boolean inGroup) {
    int hashed = in.readUnsignedShort();
    int basis = in.readUnsignedShort();
    int algorithm = in.skipBytes(2).readUnsignedShort();
    int links = in.readUnsignedShort() + 1;
    long argument = in.readUnsignedInt();
    int range = in.skipBytes(2).readUnsignedShort();
    Subfield to = ActionReader.subfield(in.readInt(), range >> 6, (range & 0x3f) + 1, inGroup);
    boolean known = hashed < HASHED.size() && algorithm < ALGORITHMS.size();
    return to == null || !known
        ? null
        : new Action.Multipath(
            HASHED.get(hashed), basis, ALGORITHMS.get(algorithm), links, argument, to);
  }

  static void truncated(ByteBuf out, Action.OutputTruncated output) {
    ActionWriter.nicira(out, OUTPUT_TRUNCATED, 16).writeShort(output.port());
    out.writeInt(output.bytesMax());
  }

  static Action truncated(ByteBuf in) {
    int port = in.readUnsignedShort();
    return new Action.OutputTruncated(port, in.readInt());
  }

  void checkLength(ByteBuf out, Action.CheckLength check) {
    ActionWriter.nicira(out, CHECK_LENGTH, 24).writeShort(check.bytes());
    out.writeShort(check.destination().from());
    out.writeInt(fields.header(check.destination().field())).writeZero(6);
  }

  static @Nullable Action checkLength(ByteBuf in, boolean inGroup) {
    int bytes = in.readUnsignedShort();
    int from = in.readUnsignedShort();
    Subfield to = ActionReader.subfield(in.readInt(), from, 1, inGroup);
    return to == null ? null : new Action.CheckLength(bytes, to);
  }
}
