package io.quorate.fabric.packet;

import java.util.Arrays;

/** VXLAN over IPv4 (RFC 7348): an Ethernet frame in a UDP datagram, with a 24-bit network id. */
public final class Vxlan {
  public static final int UDP_PORT = 4789;
  public static final int VNI_MAX = 0xff_ffff;

  private static final int BYTES = 8;

  /** What encapsulation adds to a frame: the underlay's MTU must be so much larger. */
  public static final int OVERHEAD_BYTES =
      Ethernet.HEADER_BYTES + Ipv4.HEADER_BYTES + Udp.BYTES + BYTES;

  /** The flags with the I bit, and the reserved bits after them. */
  private static final int HAS_VNI = 0x0800_0000;

  // Linux's ephemeral ports, which Open vSwitch uses too.
  private static final int SOURCE_PORT_MIN = 32_768;
  private static final int SOURCE_PORTS = 61_000 - SOURCE_PORT_MIN;

  private Vxlan() {}

  /**
   * The offset of the VXLAN header, or -1 unless the frame is an intact VXLAN packet. Like Open
   * vSwitch, and unlike the RFC, it requires the reserved bits to be zero.
   */
  public static int at(byte[] frame) {
    int udp = Udp.at(frame);
    if (udp < 0 || Udp.destinationPort(frame, udp) != UDP_PORT) {
      return -1;
    }
    int ip = Ipv4.at(frame);
    int at = udp + Udp.BYTES;
    boolean intact =
        Ipv4.end(frame, ip) >= at + BYTES + Ethernet.HEADER_BYTES
            && !Ipv4.isFragment(frame, ip)
            && Ipv4.checksumVerifies(frame, ip)
            && Udp.isIntact(frame, ip, udp)
            && BigEndian.i32(frame, at) == HAS_VNI
            && frame[at + BYTES - 1] == 0;
    return intact ? at : -1;
  }

  public static int vni(byte[] frame, int at) {
    return BigEndian.i32(frame, at + 4) >>> 8;
  }

  /** A copy of the encapsulated frame. */
  public static byte[] inner(byte[] frame, int at) {
    return Arrays.copyOfRange(frame, at + BYTES, Ipv4.end(frame, Ipv4.at(frame)));
  }

  /**
   * Encapsulates a frame, with Don't Fragment and without a UDP checksum. The Ethernet destination
   * is left zero.
   */
  public static byte[] frame(long sourceMac, int source, int destination, int vni, byte[] inner) {
    byte[] payload = new byte[BYTES + inner.length];
    BigEndian.put32(payload, 0, HAS_VNI);
    BigEndian.put32(payload, 4, vni << 8);
    System.arraycopy(inner, 0, payload, BYTES, inner.length);
    byte[] frame =
        Udp.frame(0, sourceMac, source, destination, sourcePort(inner), UDP_PORT, payload);
    Ipv4.setIdentification(frame, Ethernet.HEADER_BYTES, 0, true);
    BigEndian.put16(frame, Udp.at(frame) + Udp.BYTES - 2, 0);
    return frame;
  }

  /** A hash of the inner addresses and ports, so that the underlay can spread flows over paths. */
  private static int sourcePort(byte[] inner) {
    long hash = 31 * Ethernet.destination(inner) + Ethernet.source(inner);
    int ip = Ipv4.at(inner);
    if (ip >= 0) {
      hash = 31 * (31 * hash + Ipv4.source(inner, ip)) + Ipv4.destination(inner, ip);
      int ports = Ipv4.isFragment(inner, ip) ? -1 : Math.max(Udp.at(inner), Tcp.at(inner));
      hash = 31 * hash + (ports < 0 ? 0 : BigEndian.i32(inner, ports));
    }
    return SOURCE_PORT_MIN + Math.floorMod(hash, SOURCE_PORTS);
  }
}
