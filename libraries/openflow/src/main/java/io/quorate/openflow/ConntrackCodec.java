package io.quorate.openflow;

import io.netty.buffer.ByteBuf;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Subfield;
import io.quorate.fabric.flow.Translation;
import io.quorate.fabric.packet.Bits128;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Nicira's {@code ct}, in which {@code nat} and the writes to mark and label are nested actions.
 */
final class ConntrackCodec {
  static final int TRACK = 35;
  static final int CLEAR = 43;
  private static final int TRANSLATE = 36;
  private static final int COMMIT = 1;
  private static final int FORCE = 2;
  private static final int SOURCE = 1;
  private static final int DESTINATION = 2;
  private static final int FLAGS = Translation.PERSISTENT | Translation.HASH | Translation.RANDOM;

  // What of a range is there.
  private static final int V4_FIRST = 1;
  private static final int V4_LAST = 2;
  private static final int V6_FIRST = 4;
  private static final int V6_LAST = 8;
  private static final int PORT_FIRST = 16;
  private static final int PORT_LAST = 32;

  private ConntrackCodec() {}

  static void write(ByteBuf out, Action.Track track, ActionWriter writer, FieldWriter fields) {
    int start = out.writerIndex();
    Subfield source = track.zoneSource();
    ActionWriter.nicira(out, TRACK, 0);
    out.writeShort((track.commit() ? COMMIT : 0) | (track.force() ? FORCE : 0));
    out.writeInt(source == null ? 0 : fields.header(source.field()));
    out.writeShort(source == null ? track.zone() : FieldWriter.range(source));
    out.writeByte(track.table()).writeZero(3).writeShort(0);
    if (track.translation() != null) {
      write(out, track.translation());
    }
    writer.writePlain(out, track.writes());
    ActionWriter.finish(out, start);
  }

  private static void write(ByteBuf out, Translation how) {
    int start = out.writerIndex();
    int kind =
        switch (how.kind()) {
          case AS_COMMITTED -> 0;
          case SOURCE -> SOURCE;
          case DESTINATION -> DESTINATION;
        };
    ActionWriter.nicira(out, TRANSLATE, 0).writeZero(2).writeShort(kind | how.flags());
    int present = out.writerIndex();
    out.writeShort(0);
    out.setShort(present, range(out, how));
    ActionWriter.finish(out, start);
  }

  /** Writes the present parts of a range and returns their flags. */
  private static int range(ByteBuf out, Translation how) {
    if (how.from().isZero()) {
      return 0;
    }
    boolean v6 = how.isIpv6();
    int present = v6 ? V6_FIRST : V4_FIRST;
    address(out, v6, how.from());
    if (!how.to().equals(how.from())) {
      present |= v6 ? V6_LAST : V4_LAST;
      address(out, v6, how.to());
    }
    if (how.portFrom() != 0) {
      present |= PORT_FIRST;
      out.writeShort(how.portFrom());
    }
    if (how.portTo() != how.portFrom()) {
      present |= PORT_LAST;
      out.writeShort(how.portTo());
    }
    return present;
  }

  private static void address(ByteBuf out, boolean v6, Bits128 address) {
    if (v6) {
      out.writeLong(address.high()).writeLong(address.low());
    } else {
      out.writeInt((int) address.low());
    }
  }

  /** Reads what follows the subtype; null if it is unsupported. */
  static @Nullable Action read(ByteBuf in, ActionReader reader) {
    int flags = in.readUnsignedShort();
    int header = in.readInt();
    int zone = in.readUnsignedShort();
    int table = in.readUnsignedByte();
    int helper = in.skipBytes(3).readUnsignedShort();
    Subfield source = null;
    if (header != 0) {
      source = ActionReader.subfield(header, zone >> 6, (zone & 0x3f) + 1, reader.inGroup());
    }
    boolean strange = helper != 0 || (flags & ~(COMMIT | FORCE)) != 0;
    if (strange || (header != 0 && source == null)) {
      return null;
    }
    Translation translation = null;
    if (isTranslation(in)) {
      int length = in.getUnsignedShort(in.readerIndex() + 2);
      translation = translation(ByteBufs.slice(in, length, "nat").skipBytes(12));
      if (translation == null) {
        return null;
      }
    }
    List<Action> writes = ActionReader.plain(reader.read(in));
    return writes == null
        ? null
        : new Action.Track(
            (flags & COMMIT) != 0,
            (flags & FORCE) != 0,
            source == null ? zone : 0,
            source,
            table,
            translation,
            writes);
  }

  private static boolean isTranslation(ByteBuf in) {
    int at = in.readerIndex();
    return in.readableBytes() >= 16
        && in.getUnsignedShort(at) == 0xffff
        && in.getUnsignedShort(at + 2) >= 16
        && in.getInt(at + 4) == ActionWriter.NICIRA
        && in.getUnsignedShort(at + 8) == TRANSLATE;
  }

  private static @Nullable Translation translation(ByteBuf in) {
    int flags = in.readUnsignedShort();
    int present = in.readUnsignedShort();
    boolean v6 = (present & V6_FIRST) != 0;
    Bits128 from = (present & (V4_FIRST | V6_FIRST)) != 0 ? address(in, v6) : Bits128.ZERO;
    Bits128 to = (present & (V4_LAST | V6_LAST)) != 0 ? address(in, v6) : from;
    int portFrom = (present & PORT_FIRST) != 0 ? in.readUnsignedShort() : 0;
    int portTo = (present & PORT_LAST) != 0 ? in.readUnsignedShort() : portFrom;
    Translation.Kind kind =
        switch (flags & (SOURCE | DESTINATION)) {
          case SOURCE -> Translation.Kind.SOURCE;
          case DESTINATION -> Translation.Kind.DESTINATION;
          default -> Translation.Kind.AS_COMMITTED;
        };
    boolean known = (flags & ~(SOURCE | DESTINATION | FLAGS)) == 0;
    return known ? new Translation(kind, from, to, portFrom, portTo, flags & FLAGS) : null;
  }

  private static Bits128 address(ByteBuf in, boolean v6) {
    return v6 ? new Bits128(in.readLong(), in.readLong()) : Bits128.of(in.readUnsignedInt());
  }
}
