package io.quorate.hosts.log;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Part of a client's packet that is too long for one Paxos value. The pieces are ordered one by
 * one, and the packet takes the place of whichever comes last.
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record RequestPiece(Whole whole, int index, byte[] bytes) {

  /**
   * The type byte that begins each fragment of a long request. IPv4 packets and messages between
   * switches begin with other bytes.
   */
  private static final byte MARK = 0x10;

  private static final int HEADER_BYTES = 1 + 2 * Long.BYTES + 2 * Short.BYTES;

  /** Identifies a packet by the session and sequence number of its first piece. */
  public record Whole(long session, long sequence, int pieces) {}

  /** Cuts a packet into values of at most {@code valueBytesMax}. */
  public static List<byte[]> cut(
      byte[] packet, long session, long firstSequence, int valueBytesMax) {
    int step = valueBytesMax - HEADER_BYTES;
    int pieces = Math.ceilDiv(packet.length, step);
    List<byte[]> values = new ArrayList<>();
    for (int index = 0; index < pieces; index++) {
      int length = Math.min(step, packet.length - index * step);
      ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + length);
      out.put(MARK).putLong(session).putLong(firstSequence);
      out.putShort((short) pieces).putShort((short) index);
      values.add(out.put(packet, index * step, length).array());
    }
    return values;
  }

  /** Null if the value is no piece. */
  public static @Nullable RequestPiece read(byte[] value) {
    ByteBuffer in = ByteBuffer.wrap(value);
    if (value.length <= HEADER_BYTES || in.get() != MARK) {
      return null;
    }
    Whole whole = new Whole(in.getLong(), in.getLong(), Short.toUnsignedInt(in.getShort()));
    int index = Short.toUnsignedInt(in.getShort());
    byte[] bytes = new byte[in.remaining()];
    in.get(bytes);
    return index < whole.pieces() ? new RequestPiece(whole, index, bytes) : null;
  }

  /** The packet, given all its pieces in any order. */
  public static byte[] join(Collection<RequestPiece> pieces) {
    ByteArrayOutputStream packet = new ByteArrayOutputStream();
    pieces.stream()
        .sorted(Comparator.comparingInt(RequestPiece::index))
        .forEach(each -> packet.writeBytes(each.bytes()));
    return packet.toByteArray();
  }
}
