package io.quorate.hosts.log;

import io.quorate.base.text.Printable;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.step.JoinedDatagrams;
import io.quorate.hosts.stream.Joined;
import io.quorate.hosts.stream.Segment;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A client's datagram in the packet log.
 *
 * @param offset of its entry, by which all switches know it
 * @param number counts the requests that hosts get, from 1; for people
 * @param socket the client's address and port, as {@link #socket(int, int)} joins them
 * @param segment what the payload says, if it is a single segment
 * @param isJoined true if the payload has the segments of several connections, or several datagrams
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Request(
    long offset,
    long number,
    long socket,
    byte[] payload,
    @Nullable Segment segment,
    boolean isJoined) {

  private static final int PORT_BITS = 16;

  /**
   * Matches text after which a request may contain a password: keywords of common protocols, and
   * the start of PostgreSQL's password message.
   */
  private static final Pattern BEFORE_SECRET =
      Pattern.compile(
          "(?i)auth|pass|secret|token|cookie|login|identified|setuser|mqtt|mqisdp|^p\\x00");

  private static final int EXCERPT_BYTES = 48;

  /** Of an entry whose packet {@link #isDatagram}. */
  public static Request of(long offset, long number, byte[] packet) {
    int udp = Udp.at(packet, 0);
    long socket = socket(Ipv4.source(packet, 0), Udp.sourcePort(packet, udp));
    byte[] payload = Udp.payload(packet, udp);
    boolean isSegment = Udp.destinationPort(packet, udp) == Segment.PORT;
    return new Request(
        offset,
        number,
        socket,
        payload,
        isSegment ? Segment.decode(payload) : null,
        isSegment && (Joined.isMarked(payload) || JoinedDatagrams.isMarked(payload)));
  }

  /** Of a step or a retry. A tick has the socket 0, which no client has. */
  public static Request of(long offset, LogEntry entry) {
    return entry.kind() == LogEntry.Kind.TICK
        ? new Request(offset, entry.number(), 0, entry.packet(), null, false)
        : of(offset, entry.number(), entry.packet());
  }

  public boolean isTick() {
    return socket == 0;
  }

  /** Null unless the payload has the datagrams of several clients. */
  public @Nullable JoinedDatagrams joinedDatagrams() {
    return isJoined ? JoinedDatagrams.decode(payload) : null;
  }

  /** True for the datagram of a UDP client, and for joined ones. */
  public boolean isOfUdp() {
    return !isTick() && segment == null && (!isJoined || JoinedDatagrams.isMarked(payload));
  }

  public boolean is(Segment.Kind kind) {
    return segment != null && segment.kind() == kind;
  }

  /** The server's port to which a packet goes. */
  static int destinationPort(byte[] packet) {
    return Udp.destinationPort(packet, Udp.at(packet, 0));
  }

  public static boolean isDatagram(byte[] packet) {
    int udp = Ipv4.isValid(packet, 0) ? Udp.at(packet, 0) : -1;
    return udp >= 0
        && !Ipv4.isFragment(packet, 0)
        && Udp.length(packet, udp) >= Udp.BYTES
        && Udp.length(packet, udp) <= Ipv4.end(packet, 0) - udp;
  }

  public static long socket(int ipv4, int port) {
    return Integer.toUnsignedLong(ipv4) << PORT_BITS | port;
  }

  public static int address(long socket) {
    return (int) (socket >>> PORT_BITS);
  }

  public static int port(long socket) {
    return (int) socket & 0xffff;
  }

  /** Names a request by what its votes tell. */
  public static String describe(long number, long socket) {
    return String.format(
        Locale.ROOT,
        "request %s of %s:%s",
        number,
        Ipv4Address.format(address(socket)),
        port(socket));
  }

  public String describe() {
    JoinedDatagrams joined = joinedDatagrams();
    if (joined != null) {
      return "request %s, which joins %s datagrams, first %s"
          .formatted(
              number, joined.parts().size(), excerpt(joined.parts().getFirst().payload(), 0));
    }
    if (isJoined) {
      List<Segment> all = Joined.decode(payload);
      return "request "
          + number
          + ", which joins "
          + all.size()
          + " connections, "
          + excerpt(Joined.content(all), 0);
    }
    byte[] shown = segment == null ? payload : segment.bytes();
    return isTick() ? "tick " + number : describe(number, socket) + " " + excerpt(shown, 0);
  }

  /**
   * Quotes the payload's bytes around an offset, escaped for a terminal. The excerpt stops where a
   * password may begin.
   */
  public static String excerpt(byte[] payload, int around) {
    Matcher secret = BEFORE_SECRET.matcher(new String(payload, StandardCharsets.ISO_8859_1));
    int shown = secret.find() ? secret.end() : payload.length;
    int from = Math.clamp(Math.min(around, shown) - EXCERPT_BYTES / 2, 0, payload.length);
    int to = Math.min(shown, from + EXCERPT_BYTES);
    String text = new String(payload, from, to - from, StandardCharsets.ISO_8859_1);
    return (from > 0 ? "...'" : "'")
        + Printable.visible(text).replace("\\u000d", "\\r").replace("\\u000a", "\\n")
        + (to < payload.length ? "'..." : "'");
  }
}
