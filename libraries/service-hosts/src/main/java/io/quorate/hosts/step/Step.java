package io.quorate.hosts.step;

import io.quorate.hosts.stream.Joined;
import io.quorate.hosts.stream.Segment;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a switch sends to a server that runs under the log's clock. The server takes steps strictly
 * in the order of their numbers, and answers each with {@link StepReport}s.
 * docs/internals/wire-format.md has the layout.
 *
 * @param host the IPv4 address of the server's host
 * @param number counts requests and ticks from 1; a start has that of the step before the first
 * @param timeNs since 1970; the server's timers up to it fire before it gets the request
 * @param client with {@code clientPort}, the sender of a request; otherwise 0
 * @param port the server's port to which a request goes; in a start, the one on which it takes
 *     connections; otherwise 0
 * @param revision in a start, the log's {@link Revision}; otherwise the first
 */
@SuppressWarnings({"ArrayRecordComponent", "EnumOrdinal"}) // Never compared; kinds are only added.
public record Step(
    Kind kind,
    int host,
    long number,
    long timeNs,
    Seed seed,
    int client,
    int clientPort,
    int port,
    byte[] payload,
    int revision) {

  public static final int HEADER_BYTES = 48;

  /** The longest payload of a UDP datagram. */
  public static final int UDP_BYTES_MAX = 65_507;

  /** The longest request, since its step must fit one datagram. */
  public static final int PAYLOAD_BYTES_MAX = UDP_BYTES_MAX - HEADER_BYTES;

  /** "QS", before the bytes for the revision and the kind. */
  private static final short MARK = 0x5153;

  public enum Kind {
    /** Lets a new server run. One that runs already repeats its last report. */
    START,
    /** Only moves the clock. */
    TICK,
    REQUEST
  }

  /** The secret from which a service's random bytes come. */
  public record Seed(long high, long low) {
    @Override
    public String toString() {
      return "a secret seed";
    }
  }

  /** A step that names no later revision. */
  public Step(
      Kind kind,
      int host,
      long number,
      long timeNs,
      Seed seed,
      int client,
      int clientPort,
      int port,
      byte[] payload) {
    this(kind, host, number, timeNs, seed, client, clientPort, port, payload, Revision.FIRST);
  }

  /** A tick, or a start of the first revision. */
  public static Step without(Kind kind, int host, long number, long timeNs, Seed seed) {
    return new Step(kind, host, number, timeNs, seed, 0, 0, 0, new byte[0]);
  }

  /** A start, after which the server takes connections on this port, unless that is 0. */
  public static Step start(
      int host, long number, long timeNs, Seed seed, int tcpPort, int revision) {
    return new Step(Kind.START, host, number, timeNs, seed, 0, 0, tcpPort, new byte[0], revision);
  }

  /** Null unless it is a request with a single segment. */
  public @Nullable Segment segment() {
    return kind == Kind.REQUEST && port == Segment.PORT ? Segment.decode(payload) : null;
  }

  /** The request's single segment, or its joined segments; otherwise none. */
  public List<Segment> segments() {
    return kind == Kind.REQUEST && port == Segment.PORT ? Joined.segmentsOf(payload) : List.of();
  }

  /** True if the request holds the datagrams of several clients. */
  public boolean hasJoinedDatagrams() {
    return kind == Kind.REQUEST && port == Segment.PORT && JoinedDatagrams.isMarked(payload);
  }

  /** Each joined datagram as a request of its own, with this step's number; otherwise this step. */
  public List<Step> parts() {
    JoinedDatagrams joined = hasJoinedDatagrams() ? JoinedDatagrams.decode(payload) : null;
    return joined == null
        ? List.of(this)
        : joined.parts().stream().map(each -> of(each, joined.port())).toList();
  }

  private Step of(JoinedDatagrams.Part part, int toPort) {
    return new Step(
        kind, host, number, timeNs, seed, part.client(), part.clientPort(), toPort, part.payload());
  }

  public byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + payload.length);
    out.putShort(MARK).put((byte) revision).put((byte) kind.ordinal());
    out.putInt(host).putLong(number).putLong(timeNs);
    out.putLong(seed.high()).putLong(seed.low());
    out.putInt(client).putShort((short) clientPort).putShort((short) port);
    return out.put(payload).array();
  }

  /** Parses a datagram as a step; returns null if the datagram is malformed or its CRC is wrong. */
  public static @Nullable Step decode(byte[] received) {
    byte[] datagram = CheckedStep.unwrap(received);
    ByteBuffer in = ByteBuffer.wrap(datagram);
    if (datagram.length < HEADER_BYTES || in.getShort() != MARK) {
      return null;
    }
    int revision = in.get();
    int kind = in.get();
    int newest = kind == Kind.START.ordinal() ? Revision.NEWEST : Revision.FIRST;
    if (kind < 0
        || kind >= Kind.values().length
        || revision < Revision.FIRST
        || revision > newest) {
      return null;
    }
    byte[] payload = new byte[datagram.length - HEADER_BYTES];
    in.get(HEADER_BYTES, payload);
    return new Step(
        Kind.values()[kind],
        in.getInt(),
        in.getLong(),
        in.getLong(),
        new Seed(in.getLong(), in.getLong()),
        in.getInt(),
        Short.toUnsignedInt(in.getShort()),
        Short.toUnsignedInt(in.getShort()),
        payload,
        revision);
  }
}
