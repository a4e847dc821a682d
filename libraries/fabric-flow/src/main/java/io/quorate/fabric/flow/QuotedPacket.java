package io.quorate.fabric.flow;

import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.InternetChecksum;
import io.quorate.fabric.packet.Ipv4;
import org.jspecify.annotations.Nullable;

/** The packet that an ICMP error quotes, by the offsets of the four headers in the frame. */
record QuotedPacket(int outerIp, int icmp, int ip, int transport) {

  private static final int ICMP_CHECKSUM = 2;
  private static final int IP_SOURCE = 12;
  private static final int IP_DESTINATION = 16;
  private static final int UDP_CHECKSUM = 6;
  private static final int TCP_CHECKSUM = 16;

  /** RFC 792: so much is quoted behind the IP header. */
  private static final int TRANSPORT_BYTES = 8;

  /** Null unless the frame is an intact IPv4 error that goes to the sender of what it quotes. */
  static @Nullable QuotedPacket of(byte[] frame, FlowKey key) {
    int outer = key.ipAt();
    int icmp = outer < 0 || Ipv4.isFragment(frame, outer) ? -1 : Icmp.at(frame, outer);
    if (icmp < 0
        || !Icmp.isError(Icmp.type(frame, icmp))
        || !Ipv4.checksumVerifies(frame, outer)
        || !Icmp.checksumVerifies(frame, outer, icmp)) {
      return null;
    }
    int ip = icmp + Icmp.BYTES;
    int end = Ipv4.end(frame, outer);
    if (end - ip < Ipv4.HEADER_BYTES
        || Ipv4.headerBytes(frame, ip) < Ipv4.HEADER_BYTES
        || Ipv4.payloadAt(frame, ip) + TRANSPORT_BYTES > end
        || Ipv4.isFragment(frame, ip)
        || Ipv4.source(frame, ip) != Ipv4.destination(frame, outer)) {
      return null;
    }
    return new QuotedPacket(outer, icmp, ip, Ipv4.payloadAt(frame, ip));
  }

  /** The key of the direction in which the error travels; null if there can be none. */
  @Nullable ConnectionKey reversedKey(byte[] frame, int zone) {
    ConnectionKey quoted =
        ConnectionKey.of(
            Ethernet.TYPE_IPV4,
            Ipv4.protocol(frame, ip),
            Bits128.of(Integer.toUnsignedLong(Ipv4.source(frame, ip))),
            Bits128.of(Integer.toUnsignedLong(Ipv4.destination(frame, ip))),
            frame,
            transport,
            zone);
    return quoted == null ? null : quoted.reversed();
  }

  /**
   * Makes the error quote the packet as its sender knows it (RFC 5508 4.2).
   *
   * @param source whether the error's own source is translated, or its destination
   */
  void translate(Frame frame, ConnectionKey sent, boolean source) {
    byte[] bytes = frame.bytes().clone();
    int from = (int) sent.source().low();
    int to = (int) sent.destination().low();
    if (source) {
      Ipv4.setSource(bytes, outerIp, to);
    } else {
      Ipv4.setDestination(bytes, outerIp, from);
    }
    set(bytes, ip + IP_SOURCE, from);
    set(bytes, ip + IP_DESTINATION, to);
    if (!sent.isIcmp()) {
      set(bytes, transport, sent.sourcePort() << Short.SIZE | sent.destinationPort());
    }
    Ipv4.fillChecksum(bytes, ip);
    BigEndian.put16(bytes, icmp + ICMP_CHECKSUM, 0);
    BigEndian.put16(
        bytes, icmp + ICMP_CHECKSUM, InternetChecksum.of(bytes, icmp, Ipv4.end(bytes, outerIp)));
    frame.replace(bytes);
  }

  /** Writes a word that the transport's checksum covers, and that checksum if it is quoted. */
  private void set(byte[] bytes, int at, int value) {
    int protocol = Ipv4.protocol(bytes, ip);
    int sumAt = transport + (protocol == Ipv4.PROTOCOL_TCP ? TCP_CHECKSUM : UDP_CHECKSUM);
    if (sumAt + 2 <= Ipv4.end(bytes, outerIp)
        && (protocol == Ipv4.PROTOCOL_TCP
            || (protocol == Ipv4.PROTOCOL_UDP && BigEndian.u16(bytes, sumAt) != 0))) {
      int sum = BigEndian.u16(bytes, sumAt);
      BigEndian.put16(
          bytes, sumAt, InternetChecksum.update32(sum, BigEndian.i32(bytes, at), value));
    }
    BigEndian.put32(bytes, at, value);
  }
}
