package io.quorate.hosts.site;

import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.RequestPiece;
import io.quorate.hosts.step.JoinedDatagrams;
import io.quorate.hosts.step.Outgoing;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the client's or host's own bytes in a Paxos value, for observers and timelines. */
public final class Payloads {

  private static final int PATTERN_BYTES_MAX = 512;

  private Payloads() {}

  /** True if the pattern of {@code --may-differ} names a request with this payload. */
  public static boolean matches(@Nullable Pattern pattern, byte[] payload) {
    int length = Math.min(payload.length, PATTERN_BYTES_MAX);
    return pattern != null
        && pattern.matcher(new String(payload, 0, length, StandardCharsets.ISO_8859_1)).find();
  }

  /** True if the value is a client's whole packet. */
  public static boolean isDatagram(byte[] value) {
    return Request.isDatagram(value);
  }

  /** The payload of each datagram that a value joins; for any other value, {@link #of}. */
  public static List<byte[]> partsOf(byte[] value) {
    JoinedDatagrams joined = isDatagram(value) ? Request.of(0, 0, value).joinedDatagrams() : null;
    return joined == null
        ? List.of(of(value))
        : joined.parts().stream().map(JoinedDatagrams.Part::payload).toList();
  }

  /**
   * The UDP payload of a request or of a vote's reply. Of one that travels in parts, the first part
   * gives the beginning. Empty for any other value.
   */
  public static byte[] of(byte[] value) {
    if (Request.isDatagram(value)) {
      return Udp.payload(value, Udp.at(value, 0));
    }
    RequestPiece piece = RequestPiece.read(value);
    if (piece != null && piece.index() == 0) {
      int at = Math.min(piece.bytes().length, Ipv4.headerBytes(piece.bytes(), 0) + Udp.BYTES);
      return Arrays.copyOfRange(piece.bytes(), at, piece.bytes().length);
    }
    if (!(Note.decode(value, Integer.MAX_VALUE) instanceof Note.Vote vote) || vote.from() > 0) {
      return new byte[0];
    }
    boolean hasTrailer = vote.isOfStep() && vote.bytes().length == vote.length();
    Outgoing sent = hasTrailer ? Outgoing.decode(vote.bytes()) : null;
    return sent == null ? vote.bytes() : sent.payload();
  }
}
