package io.quorate.fabric.flow;

import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.InternetChecksum;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv6;
import io.quorate.fabric.packet.Udp;
import org.jspecify.annotations.Nullable;

/**
 * The tuple of one direction of a connection.
 *
 * @param etherType of IPv4 or IPv6
 * @param protocol of TCP, UDP, SCTP, ICMP or ICMPv6
 * @param source address
 * @param sourcePort its port; of an echo, identifier and type
 * @param destination address
 * @param destinationPort its port; of an echo, identifier and the answer's type
 * @param zone connections of different zones are independent
 */
record ConnectionKey(
    int etherType,
    int protocol,
    Bits128 source,
    int sourcePort,
    Bits128 destination,
    int destinationPort,
    int zone) {
  private static final int ECHO_REQUEST_6 = 128;
  private static final int ECHO_REPLY_6 = 129;
  private static final int TIMESTAMP = 13;
  private static final int INFORMATION = 15;

  /** The key of the opposite direction. */
  ConnectionKey reversed() {
    return new ConnectionKey(
        etherType, protocol, destination, destinationPort, source, sourcePort, zone);
  }

  boolean isIcmp() {
    return protocol == Ipv4.PROTOCOL_ICMP || protocol == Ipv6.PROTOCOL_ICMP;
  }

  /** Type of an echo's message; it stands below the identifier. */
  int icmpType() {
    return sourcePort & 0xff;
  }

  /** The key of the same packets after translation. */
  ConnectionKey with(Bits128 newDestination, int newSourcePort, int newDestinationPort) {
    return new ConnectionKey(
        etherType, protocol, source, newSourcePort, newDestination, newDestinationPort, zone);
  }

  /**
   * Reads a packet's key; null if it can belong to no connection: a fragment, a protocol without
   * connections, a header that is cut or a checksum that is wrong.
   */
  static @Nullable ConnectionKey read(byte[] frame, FlowKey key, int zone) {
    int at = key.transportAt();
    boolean v6 = key.ipv6At() >= 0;
    if (at < 0 || key.get(Field.IP_FRAG) != 0 || !isIntact(frame, key)) {
      return null;
    }
    int protocol = (int) key.get(Field.IP_PROTO);
    Bits128 source = key.wide(v6 ? Field.IPV6_SRC : Field.IP_SRC);
    Bits128 destination = key.wide(v6 ? Field.IPV6_DST : Field.IP_DST);
    return of((int) key.get(Field.ETH_TYPE), protocol, source, destination, frame, at, zone);
  }

  /** With the transport header at an offset; null for an ICMP message that has no answer. */
  static @Nullable ConnectionKey of(
      int type, int protocol, Bits128 source, Bits128 destination, byte[] frame, int at, int zone) {
    if (protocol != Ipv4.PROTOCOL_ICMP && protocol != Ipv6.PROTOCOL_ICMP) {
      int from = BigEndian.u16(frame, at);
      int to = BigEndian.u16(frame, at + 2);
      return new ConnectionKey(type, protocol, source, from, destination, to, zone);
    }
    int message = Icmp.type(frame, at);
    int answer = answer(message, protocol == Ipv6.PROTOCOL_ICMP);
    if (answer < 0 || Icmp.code(frame, at) != 0) {
      return null;
    }
    int identifier = Icmp.identifier(frame, at) << 8;
    return new ConnectionKey(
        type, protocol, source, identifier | message, destination, identifier | answer, zone);
  }

  /** The ICMP type of the opposite direction; -1 if there is none. */
  private static int answer(int type, boolean v6) {
    if (v6) {
      return type == ECHO_REQUEST_6 ? ECHO_REPLY_6 : type == ECHO_REPLY_6 ? ECHO_REQUEST_6 : -1;
    }
    return switch (type) {
      case Icmp.ECHO_REQUEST -> Icmp.ECHO_REPLY;
      case Icmp.ECHO_REPLY -> Icmp.ECHO_REQUEST;
      case TIMESTAMP, INFORMATION -> type + 1;
      case TIMESTAMP + 1, INFORMATION + 1 -> type - 1;
      default -> -1;
    };
  }

  /** True for a message that may begin something. */
  boolean isRequest() {
    int type = icmpType();
    return protocol == Ipv6.PROTOCOL_ICMP
        ? type == ECHO_REQUEST_6
        : type == Icmp.ECHO_REQUEST || type == TIMESTAMP || type == INFORMATION;
  }

  private static boolean isIntact(byte[] frame, FlowKey key) {
    int at = key.transportAt();
    int end = key.transportEnd();
    int protocol = (int) key.get(Field.IP_PROTO);
    int ip = key.ipAt();
    if (ip >= 0 && !Ipv4.checksumVerifies(frame, ip)) {
      return false;
    }
    if (protocol == Prerequisite.SCTP_PROTOCOL) {
      return true;
    }
    boolean udp = protocol == Ipv4.PROTOCOL_UDP;
    if (udp && (Udp.length(frame, at) != end - at || (ip >= 0 && Udp.checksum(frame, at) == 0))) {
      return Udp.length(frame, at) == end - at;
    }
    long sum = InternetChecksum.sum(frame, at, end);
    if (ip >= 0 && protocol != Ipv4.PROTOCOL_ICMP) {
      sum += InternetChecksum.sum(frame, ip + 12, ip + 20) + protocol + end - at;
    } else if (ip < 0) {
      int header = key.ipv6At();
      sum += InternetChecksum.sum(frame, header + 8, header + 40) + protocol + end - at;
    }
    return InternetChecksum.finish(sum) == 0;
  }
}
