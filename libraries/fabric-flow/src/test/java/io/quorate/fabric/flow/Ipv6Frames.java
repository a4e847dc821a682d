package io.quorate.fabric.flow;

import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.InternetChecksum;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv6;
import io.quorate.fabric.packet.Ipv6Address;
import io.quorate.fabric.packet.NeighbourDiscovery;

/** Frames with IPv6 packets, checksums right. */
final class Ipv6Frames {
  private static final int IP = Ethernet.HEADER_BYTES;
  private static final int PAYLOAD = IP + Ipv6.HEADER_BYTES;

  private Ipv6Frames() {}

  static byte[] udp(String source, String destination, int from, int to, int dataBytes) {
    byte[] frame = packet(source, destination, Ipv4.PROTOCOL_UDP, 8 + dataBytes);
    BigEndian.put16(frame, PAYLOAD, from);
    BigEndian.put16(frame, PAYLOAD + 2, to);
    BigEndian.put16(frame, PAYLOAD + 4, 8 + dataBytes);
    return fill(frame, PAYLOAD + 6);
  }

  static byte[] tcp(String source, String destination, int from, int to, int flags) {
    byte[] frame = packet(source, destination, Ipv4.PROTOCOL_TCP, 20);
    BigEndian.put16(frame, PAYLOAD, from);
    BigEndian.put16(frame, PAYLOAD + 2, to);
    BigEndian.put16(frame, PAYLOAD + 12, 0x5000 | flags);
    return fill(frame, PAYLOAD + 16);
  }

  static byte[] solicitation(String source, String target, long sourceMac) {
    byte[] frame = packet(source, target, Ipv6.PROTOCOL_ICMP, 32);
    BigEndian.put8(frame, PAYLOAD, NeighbourDiscovery.SOLICITATION);
    put(frame, PAYLOAD + 8, target);
    BigEndian.put16(frame, PAYLOAD + 24, 0x0101);
    BigEndian.put48(frame, PAYLOAD + 26, sourceMac);
    return fill(frame, PAYLOAD + 2);
  }

  static boolean checksumVerifies(byte[] frame) {
    return InternetChecksum.finish(sum(frame)) == 0;
  }

  private static byte[] packet(String source, String destination, int protocol, int bytes) {
    byte[] frame = new byte[PAYLOAD + bytes];
    Ethernet.putHeader(frame, 2, 1, Ethernet.TYPE_IPV6);
    BigEndian.put8(frame, IP, 0x60);
    BigEndian.put16(frame, IP + 4, bytes);
    BigEndian.put8(frame, IP + 6, protocol);
    BigEndian.put8(frame, IP + 7, 64);
    put(frame, IP + 8, source);
    put(frame, IP + 24, destination);
    return frame;
  }

  private static void put(byte[] frame, int at, String address) {
    Bits128 bits = Ipv6Address.parse(address);
    BigEndian.put64(frame, at, bits.high());
    BigEndian.put64(frame, at + 8, bits.low());
  }

  private static byte[] fill(byte[] frame, int checksumAt) {
    BigEndian.put16(frame, checksumAt, InternetChecksum.finish(sum(frame)));
    return frame;
  }

  /** Over the pseudo header (RFC 8200, 8.1) and the payload. */
  private static long sum(byte[] frame) {
    return InternetChecksum.sum(frame, IP + 8, frame.length)
        + frame.length
        - PAYLOAD
        + BigEndian.u8(frame, IP + 6);
  }
}
