package io.quorate.fabric.hosts;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One delivered value in a {@link PacketLog}. Every member derives the same bytes for it, so an
 * entry's offset names a request at all switches. docs/internals/wire-format.md has the layout.
 *
 * @param position where Paxos has ordered it
 * @param isLast true if its slot has no further value
 * @param number how many entries up to and including this one are of kind {@link Kind#REQUEST}
 * @param original for a {@link Kind#RETRY}, the offset of the request that it repeats
 * @param packet a whole UDP packet from its IPv4 header on, a {@link RequestPiece}, or nothing
 */
@SuppressWarnings({"ArrayRecordComponent", "EnumOrdinal"}) // Never compared; kinds are only added.
record LogEntry(
    Position position, boolean isLast, Kind kind, long number, long original, byte[] packet) {

  static final int HEADER_BYTES = 36;
  static final int BYTES_MAX = HEADER_BYTES + 0xffff;
  private static final int CHECKED_FROM = 2 * Integer.BYTES;

  enum Kind {
    /** A no-op, or a value that was not executed. */
    NOTHING,
    /** Part of a long request that is not complete yet. */
    PIECE,
    /** What the hosts get. */
    REQUEST,
    /** A client's repetition of a request, which the hosts do not get. */
    RETRY
  }

  /** A slot, and an index in that slot's batch. */
  record Position(long slot, int index) {

    static final Position FIRST = new Position(0, 0);

    boolean isBefore(Position other) {
      return slot < other.slot || (slot == other.slot && index < other.index);
    }
  }

  /** The position of the following entry. */
  Position next() {
    return isLast
        ? new Position(position.slot() + 1, 0)
        : new Position(position.slot(), position.index() + 1);
  }

  int length() {
    return HEADER_BYTES + packet.length;
  }

  byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(length());
    out.putInt(length()).putInt(0).putLong(position.slot()).putShort((short) position.index());
    out.put((byte) (isLast ? 1 : 0)).put((byte) kind.ordinal());
    out.putLong(number).putLong(original).put(packet);
    return out.putInt(Integer.BYTES, checksum(out.array(), 0, length())).array();
  }

  /** The length that the entry at this offset states; 0 if even that is cut off. */
  static int statedLength(byte[] bytes, int at) {
    return bytes.length - at < Integer.BYTES ? 0 : ByteBuffer.wrap(bytes).getInt(at);
  }

  /** The entry at this offset; null if it is cut short or damaged. */
  static @Nullable LogEntry decode(byte[] bytes, int at) {
    int length = statedLength(bytes, at);
    if (length < HEADER_BYTES || length > bytes.length - at) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(bytes, at + Integer.BYTES, length - Integer.BYTES);
    if (in.getInt() != checksum(bytes, at, length)) {
      return null;
    }
    Position position = new Position(in.getLong(), Short.toUnsignedInt(in.getShort()));
    boolean isLast = in.get() != 0;
    int kind = Byte.toUnsignedInt(in.get());
    long number = in.getLong();
    long original = in.getLong();
    byte[] packet = new byte[in.remaining()];
    in.get(packet);
    boolean isRequest = kind == Kind.REQUEST.ordinal() || kind == Kind.RETRY.ordinal();
    return kind >= Kind.values().length || (isRequest && !Request.isDatagram(packet))
        ? null
        : new LogEntry(position, isLast, Kind.values()[kind], number, original, packet);
  }

  private static int checksum(byte[] bytes, int at, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, at + CHECKED_FROM, length - CHECKED_FROM);
    return (int) crc.getValue();
  }
}
