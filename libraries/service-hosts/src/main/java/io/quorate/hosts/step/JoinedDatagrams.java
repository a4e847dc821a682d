package io.quorate.hosts.step;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The datagrams of several UDP clients in one request, so that they share an entry of the log and a
 * step. docs/internals/wire-format.md has the layout, and datagrams.c reads it for real servers.
 *
 * @param id tells the entries of one edge apart
 * @param port the server's port, to which all the datagrams go
 */
public record JoinedDatagrams(long id, int port, List<Part> parts) {

  public static final int HEADER_BYTES = 1 + Long.BYTES + Short.BYTES;
  public static final int PART_HEADER_BYTES = Integer.BYTES + 2 * Short.BYTES;

  /** The kind that follows those of segments, whose port these requests share. */
  private static final byte MARK = 0x16;

  /** One client's datagram. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Part(int client, int clientPort, byte[] payload) {}

  public byte[] encode() {
    int bytes = HEADER_BYTES;
    for (Part each : parts) {
      bytes += PART_HEADER_BYTES + each.payload.length;
    }
    ByteBuffer out = ByteBuffer.allocate(bytes).put(MARK).putLong(id).putChar((char) port);
    for (Part each : parts) {
      out.putInt(each.client).putChar((char) each.clientPort);
      out.putChar((char) each.payload.length).put(each.payload);
    }
    return out.array();
  }

  /** True if a request to the port of segments begins as a joined one does. */
  public static boolean isMarked(byte[] payload) {
    return payload.length > HEADER_BYTES && payload[0] == MARK;
  }

  /** Null unless the whole payload is well-formed. */
  public static @Nullable JoinedDatagrams decode(byte[] payload) {
    if (!isMarked(payload)) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(payload).position(1);
    JoinedDatagrams joined = new JoinedDatagrams(in.getLong(), in.getChar(), new ArrayList<>());
    while (in.remaining() >= PART_HEADER_BYTES) {
      Part part = new Part(in.getInt(), in.getChar(), new byte[in.getChar()]);
      if (part.payload.length > in.remaining()) {
        return null;
      }
      in.get(part.payload);
      joined.parts.add(part);
    }
    return in.hasRemaining() ? null : joined;
  }
}
