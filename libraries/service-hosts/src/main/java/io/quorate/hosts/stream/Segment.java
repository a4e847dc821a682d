package io.quorate.hosts.stream;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A message between a client's edge and the servers: a datagram to or from their {@link #PORT}. The
 * servers answer each one. docs/internals/wire-format.md has the layout.
 *
 * <p>A client's <em>input</em> is counted in bytes, and its end as one more. The server's output
 * travels in numbered <em>parcels</em>: all that it has written to a connection in one step,
 * however it divided that into writes, cut where it is too long.
 *
 * @param edge the index of the client's switch among those that have clients
 * @param stamp from the edge, when it sent this; from the servers, that of the segment which this
 *     one answers in full, or 0
 * @param connection the edge's number for it; later ones have higher numbers
 * @param token the number of the step that has opened the connection. An edge sends no input before
 *     it has that, so no late copy can run on a connection that was opened again. In the servers'
 *     {@link Kind#BEAT}, none that the edge has opened in an earlier step is left
 * @param offset from the edge, where the bytes belong in the input; from the servers, how much of
 *     that they have taken or, in a {@link Kind#CLOSE} or {@link Kind#BEAT}, the highest number of
 *     a connection that this edge has used
 * @param parcel from the edge, how many parcels the client has got; from the servers, the number of
 *     this parcel, from 1, or else of the latest
 */
@SuppressWarnings({"ArrayRecordComponent", "EnumOrdinal"}) // Never compared; kinds are only added.
public record Segment(
    Kind kind,
    int flags,
    int edge,
    long stamp,
    long connection,
    long token,
    long offset,
    long parcel,
    byte[] bytes) {

  /** No client can send to this UDP port, and no server can bind it. */
  public static final int PORT = 0;

  /** Of one service, and of one edge. */
  public static final int CONNECTIONS_MAX = 1 << 10;

  /** The servers take no segment of an edge with a higher index. */
  public static final int EDGES_MAX = 1 << 10;

  /** A flag: the sender has no more bytes. */
  public static final int END = 1;

  /** A flag of the last parcel: the server reads no more either. */
  public static final int CLOSED = 1 << 1;

  /** A flag of the servers' {@link Kind#CLOSE}: they cannot take a new connection now. */
  public static final int REFUSED = 1 << 2;

  /** A flag of the edge: send all parcels that the client has not got once more. */
  public static final int AGAIN = 1 << 3;

  /**
   * A flag of the edge: the user has said that the hosts' answers may differ. Of a parcel: it is
   * all of such an answer, so that the next one follows on from it on any host.
   */
  public static final int MAY_DIFFER = 1 << 4;

  /** A flag of the last parcel, beside {@link #CLOSED}: the client gets a reset after its bytes. */
  public static final int RESET = 1 << 5;

  /** A flag of the servers' data, from revision 2 on: they take {@link Joined} segments. */
  public static final int JOINS = 1 << 6;

  /**
   * A flag that servers set in their data segments to tell the client's switch that they accept TCP
   * input longer than one Ethernet frame. Exists since version 3 of deterministic mode.
   */
  public static final int TAKES_LONG = 1 << 7;

  public static final int HEADER_BYTES = 44;

  /** The servers make no new parcel while the client lacks so many, or so many bytes. */
  static final int WINDOW_PARCELS = 64;

  static final int WINDOW_BYTES = 1 << 16;

  /** The vote on such a parcel fits one frame, so that one loss costs little. */
  static final int PARCEL_BYTES_MAX = 1_280;

  /** An answer that may differ is not cut, so that it has one parcel on every host. */
  static final int UNCUT_BYTES_MAX = 1 << 14;

  static final byte[] NOTHING = {};

  /** The format's number, above the bits for the kind. */
  private static final int MARK = 0x10;

  public enum Kind {
    /** A client has connected. */
    OPEN,

    /** Input or a parcel, if any, and how far the sender has come. */
    DATA,

    /** From the edge: forget the connection. From the servers: they have no such connection. */
    CLOSE,

    /**
     * The edge lives, and has no connection below this number. The servers also say where each of
     * its connections stands whose parcels may be lost.
     */
    BEAT,

    /** From a member: forget all connections and edges, so that the servers can be saved. */
    CUT
  }

  /** One without a stream's positions and bytes. */
  static Segment of(Kind kind, int flags, int edge, long stamp, long connection, long offset) {
    return new Segment(kind, flags, edge, stamp, connection, 0, offset, 0, NOTHING);
  }

  /** Cuts need different stamps, or the log may take one for a retry. */
  public static Segment cut(long stamp) {
    return of(Kind.CUT, 0, 0, stamp, 0, 0);
  }

  /** What the servers get in place of a skipped segment: the end of its connection. */
  public Segment asClose() {
    return of(Kind.CLOSE, 0, edge, stamp, connection, 0);
  }

  public Segment with(int flag) {
    return new Segment(kind, flags | flag, edge, stamp, connection, token, offset, parcel, bytes);
  }

  public boolean has(int flag) {
    return (flags & flag) != 0;
  }

  /** False if it only says how far its sender has come. */
  public boolean hasContent() {
    return bytes.length > 0 || has(END);
  }

  public byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + bytes.length);
    out.put((byte) (MARK + kind.ordinal())).put((byte) flags).putShort((short) edge);
    out.putLong(stamp).putLong(connection).putLong(token).putLong(offset).putLong(parcel);
    return out.put(bytes).array();
  }

  /** Null if the datagram is no segment. */
  public static @Nullable Segment decode(byte[] datagram) {
    ByteBuffer in = ByteBuffer.wrap(datagram);
    int kind = datagram.length < HEADER_BYTES ? -1 : in.get() - MARK;
    if (kind < 0 || kind > Kind.CUT.ordinal()) {
      return null;
    }
    Segment segment =
        new Segment(
            Kind.values()[kind],
            Byte.toUnsignedInt(in.get()),
            Short.toUnsignedInt(in.getShort()),
            in.getLong(),
            in.getLong(),
            in.getLong(),
            in.getLong(),
            in.getLong(),
            Arrays.copyOfRange(datagram, HEADER_BYTES, datagram.length));
    boolean isInRange =
        segment.edge < EDGES_MAX && (segment.connection | segment.offset | segment.parcel) >= 0;
    return isInRange ? segment : null;
  }
}
