package io.quorate.fabric.switchapp;

import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Tcp;
import io.quorate.fabric.packet.Udp;
import java.util.Optional;
import java.util.OptionalInt;

/** A packet that a flow entry sent to the controller, as earlier actions have left it. */
public final class Packet {

  private static final int VLAN_MASK = 0xfff;

  private final Port port;
  private final int vlan;
  private final byte[] frame;
  private final TunnelKey tunnel;
  private final long timeNs;

  /** Takes a frame with a whole Ethernet header, with or without a VLAN tag. */
  public Packet(Port port, byte[] frame, long timeNs) {
    this(port, frame, TunnelKey.NONE, timeNs);
  }

  /** A packet with tunnel fields. */
  public Packet(Port port, byte[] frame, TunnelKey tunnel, long timeNs) {
    this.tunnel = tunnel;
    boolean tagged =
        Ethernet.type(frame) == Ethernet.TYPE_VLAN
            && frame.length >= Ethernet.HEADER_BYTES + Ethernet.TAG_BYTES;
    this.port = port;
    this.vlan = tagged ? BigEndian.u16(frame, Ethernet.HEADER_BYTES) & VLAN_MASK : port.untagged();
    this.frame = tagged ? Ethernet.popTag(frame) : frame.clone();
    this.timeNs = timeNs;
  }

  /** The port on which it arrived. */
  public Port port() {
    return port;
  }

  /** Its VLAN; 0 in a network without VLANs. */
  public int vlan() {
    return vlan;
  }

  /** Its {@code tun_id}, {@code tun_src} and {@code tun_dst}; a resubmit keeps them. */
  public TunnelKey tunnel() {
    return tunnel;
  }

  /** A copy of the Ethernet frame, without the VLAN tag. */
  public byte[] frame() {
    return frame.clone();
  }

  /** When the controller received it; only differences between such times have a meaning. */
  public long timeNs() {
    return timeNs;
  }

  public Mac sourceMac() {
    return new Mac(Ethernet.source(frame));
  }

  /** Empty unless this is an IPv4 packet. */
  public Optional<Ip> sourceIp() {
    int ip = Ipv4.at(frame);
    return ip < 0 ? Optional.empty() : Optional.of(new Ip(Ipv4.source(frame, ip)));
  }

  /** Empty unless this is an IPv4 packet. */
  public Optional<Ip> destinationIp() {
    int ip = Ipv4.at(frame);
    return ip < 0 ? Optional.empty() : Optional.of(new Ip(Ipv4.destination(frame, ip)));
  }

  /** Empty unless this is UDP or TCP over IPv4. */
  public OptionalInt destinationPort() {
    int udp = Udp.at(frame);
    if (udp >= 0) {
      return OptionalInt.of(Udp.destinationPort(frame, udp));
    }
    int tcp = Tcp.at(frame);
    return tcp < 0 ? OptionalInt.empty() : OptionalInt.of(Tcp.destinationPort(frame, tcp));
  }
}
