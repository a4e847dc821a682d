package io.quorate.hosts.step;

import io.quorate.hosts.stream.Joined;
import io.quorate.hosts.stream.Segment;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a server under the log's clock tells the sender of a {@link Step}. A step has one report for
 * each datagram that it has caused, or a single one without a datagram; the last is {@link
 * State#AT_REST}. A server answers a step that is not its next by repeating that last report.
 * docs/internals/wire-format.md has the layout.
 *
 * @param index counts the step's reports from 0
 * @param signs what the server has done since the step before, as bits
 * @param number that of the step
 * @param timerNs at rest, the time of the server's next timer; the longest if it has none
 */
@SuppressWarnings("EnumOrdinal") // States are only added.
public record StepReport(
    State state, int index, int signs, long number, long timerNs, @Nullable Datagram datagram) {

  public static final int HEADER_BYTES = 32;

  /** The most datagrams that a server may send for one request or clock tick. More are dropped. */
  public static final int DATAGRAMS_MAX = 1 << 13;

  /** The longest datagram that such a server can send, since its report must fit one. */
  public static final int PAYLOAD_BYTES_MAX = Step.UDP_BYTES_MAX - HEADER_BYTES;

  /** A sign: the server has no socket on the request's port, which is therefore dropped. */
  public static final int NO_SOCKET = 1 << 1;

  /** A sign: something other than a step has woken it, such as a connection or a signal. */
  public static final int OUTSIDE_INPUT = 1 << 2;

  /** A sign: it has sent a datagram that no report has, between steps or beyond a step's limit. */
  public static final int DROPPED_DATAGRAM = 1 << 3;

  /** A sign: since its start it has read counters of its own host, as from /proc. */
  public static final int HOST_COUNTERS = 1 << 4;

  /** A sign: it has made a call that the library does not cover, which its output names. */
  public static final int UNCOVERED_CALL = 1 << 5;

  /** A sign: a thread still has work to do, and goes on at the report's timer. */
  public static final int BUSY = 1 << 6;

  /** A sign, only from a server without a switch: one of its processes has crashed. */
  public static final int CRASHED_PROCESS = 1 << 7;

  private static final int HAS_DATAGRAM = 1;

  /** "QR" and the format's number, above the byte for the state. */
  private static final int MARK = 0x5152_0100;

  public enum State {
    /** The step has further reports. */
    RUNNING,
    /** The server has done all that the step has caused, and all its threads wait. */
    AT_REST,
    /** The server is new and waits for a start; the number is 0. */
    NOT_STARTED,
    /** The server was started with another seed, and ignores the step; the number is 0. */
    FOREIGN
  }

  /**
   * What the server has sent, to {@code address} and {@code port}, from its {@code sourcePort}.
   *
   * @param tos the byte of DSCP and ECN in its IPv4 header
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Datagram(int address, int port, int sourcePort, int tos, byte[] payload) {

    /** The single segment, or the joined segments; none for a datagram of UDP. */
    public List<Segment> segments() {
      return sourcePort == Segment.PORT ? Joined.segmentsOf(payload) : List.of();
    }
  }

  public boolean has(int sign) {
    return (signs & sign) != 0;
  }

  public byte[] encode() {
    Datagram sent = datagram == null ? new Datagram(0, 0, 0, 0, new byte[0]) : datagram;
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + sent.payload().length);
    out.putInt(MARK + state.ordinal()).putShort((short) index);
    out.put((byte) (signs | (datagram == null ? 0 : HAS_DATAGRAM))).put((byte) sent.tos());
    out.putLong(number).putLong(timerNs);
    out.putInt(sent.address()).putShort((short) sent.port()).putShort((short) sent.sourcePort());
    return out.put(sent.payload()).array();
  }

  /** Null if the bytes are no report. */
  public static @Nullable StepReport decode(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    int state = bytes.length < HEADER_BYTES ? -1 : in.getInt() - MARK;
    if (state < 0 || state >= State.values().length) {
      return null;
    }
    int index = Short.toUnsignedInt(in.getShort());
    int signs = Byte.toUnsignedInt(in.get());
    int tos = Byte.toUnsignedInt(in.get());
    long number = in.getLong();
    long timerNs = in.getLong();
    byte[] payload = new byte[bytes.length - HEADER_BYTES];
    in.get(HEADER_BYTES, payload);
    Datagram sent =
        new Datagram(
            in.getInt(),
            Short.toUnsignedInt(in.getShort()),
            Short.toUnsignedInt(in.getShort()),
            tos,
            payload);
    return new StepReport(
        State.values()[state],
        index,
        signs & ~HAS_DATAGRAM,
        number,
        timerNs,
        (signs & HAS_DATAGRAM) == 0 ? null : sent);
  }
}
