package io.quorate.hosts.step;

import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.hosts.stream.Joined;
import io.quorate.hosts.stream.Segment;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A datagram of a {@link Step} as hosts vote on it. Its addresses and its place in the step follow
 * the payload, so hosts also differ if one sends it elsewhere, or sends more. A step without a
 * datagram has the vote {@link #NOTHING}.
 *
 * @param client the address of the client whose port it leaves by; 0 if there is none
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Outgoing(
    byte[] payload, int client, int address, int port, int sourcePort, int index, boolean isLast) {

  public static final byte[] NOTHING = {};

  private static final int TRAILER_BYTES = 14;
  private static final int LAST = 0x8000;

  public byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(payload.length + TRAILER_BYTES).put(payload);
    out.putInt(client).putInt(address).putShort((short) port).putShort((short) sourcePort);
    return out.putShort((short) (index | (isLast ? LAST : 0))).array();
  }

  /** Null for {@link #NOTHING}. */
  public static @Nullable Outgoing decode(byte[] vote) {
    int length = vote.length - TRAILER_BYTES;
    if (length < 0) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(vote, length, TRAILER_BYTES);
    int place = Short.toUnsignedInt(in.getShort(vote.length - Short.BYTES));
    return new Outgoing(
        Arrays.copyOf(vote, length),
        in.getInt(),
        in.getInt(),
        Short.toUnsignedInt(in.getShort()),
        Short.toUnsignedInt(in.getShort()),
        place & ~LAST,
        place >= LAST);
  }

  /** Null unless it is a single segment. */
  @Nullable Segment segment() {
    return sourcePort == Segment.PORT ? Segment.decode(payload) : null;
  }

  /** The single segment, or the joined segments; none for a datagram of UDP. */
  public List<Segment> segments() {
    return sourcePort == Segment.PORT ? Joined.segmentsOf(payload) : List.of();
  }

  /** True if the vote has another segment of the same connection. */
  public static boolean contradicts(byte[] vote, Segment segment) {
    Outgoing sent = decode(vote);
    Segment other = sent == null ? null : sent.segment();
    return other != null
        && other.edge() == segment.edge()
        && other.connection() == segment.connection()
        && !Arrays.equals(other.encode(), segment.encode());
  }

  /** What the server has written. */
  public byte[] content() {
    List<Segment> segments = segments();
    return segments.isEmpty() ? payload : Joined.content(segments);
  }

  /** What people are shown of a vote beside another: its payload or, if that is equal, the rest. */
  public static byte[] shown(byte[] vote, byte[] other) {
    Outgoing own = decode(vote);
    Outgoing others = decode(other);
    if (own != null && (others == null || !Arrays.equals(own.content(), others.content()))) {
      return own.content();
    }
    if (own != null && others != null && !Arrays.equals(own.payload, others.payload)) {
      return own.payload;
    }
    String text =
        own == null
            ? "(no datagram)"
            : "(%s from port %s to %s:%s)"
                .formatted(
                    own.isLast ? "last" : "more",
                    own.sourcePort,
                    Ipv4Address.format(own.address),
                    own.port);
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
