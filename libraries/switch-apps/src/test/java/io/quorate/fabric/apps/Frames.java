package io.quorate.fabric.apps;

import static io.quorate.fabric.controller.TestNetwork.ROUTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchapp.Ip;

/** Describes untagged frames, and checks their checksums on the way. */
final class Frames {

  static final int IP = Ethernet.HEADER_BYTES;
  static final int PAYLOAD = IP + Ipv4.HEADER_BYTES;

  private Frames() {}

  /** Like {@code 10.0.0.1:4000 > 10.0.0.2:53}; an ICMP error is followed by what it quotes. */
  static String of(byte[] frame) {
    assertThat(Ipv4.checksumVerifies(frame, IP)).isTrue();
    if (Ipv4.protocol(frame, IP) != Ipv4.PROTOCOL_ICMP) {
      return ends(frame, IP);
    }
    int quoted = PAYLOAD + Icmp.BYTES;
    assertThat(Icmp.checksumVerifies(frame, IP, PAYLOAD) && Ipv4.checksumVerifies(frame, quoted))
        .isTrue();
    return new Ip(Ipv4.source(frame, IP)) + " about " + ends(frame, quoted);
  }

  private static String ends(byte[] frame, int ip) {
    int ports = ip + Ipv4.HEADER_BYTES;
    return "%s:%d > %s:%d"
        .formatted(
            new Ip(Ipv4.source(frame, ip)),
            BigEndian.u16(frame, ports),
            new Ip(Ipv4.destination(frame, ip)),
            BigEndian.u16(frame, ports + 2));
  }

  /** The receiver's answer to a datagram, sent to the router. */
  static byte[] echo(byte[] frame) {
    return Udp.frame(
        /* destinationMac= */ ROUTER,
        /* sourceMac= */ Ethernet.destination(frame),
        /* sourceIp= */ Ipv4.destination(frame, IP),
        /* destinationIp= */ Ipv4.source(frame, IP),
        /* sourcePort= */ Udp.destinationPort(frame, PAYLOAD),
        /* destinationPort= */ Udp.sourcePort(frame, PAYLOAD),
        Udp.payload(frame, PAYLOAD));
  }
}
