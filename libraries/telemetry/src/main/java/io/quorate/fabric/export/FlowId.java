package io.quorate.fabric.export;

import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Ipv6Address;
import io.quorate.fabric.packet.MacAddress;
import java.util.Locale;

/**
 * Identifies a flow: the five-tuple of an IP packet, or else the Ethernet header.
 *
 * @param source an IPv6 address, or an IPv4 or MAC address in the low bits
 * @param sourcePort 0 unless the protocol has ports
 * @param destinationPort for ICMP, 256 times the type plus the code
 */
public record FlowId(
    int etherType,
    Bits128 source,
    Bits128 destination,
    int protocol,
    int sourcePort,
    int destinationPort) {

  /** Stands for samples without addresses, and for sums over flows. */
  public static final FlowId ANY = new FlowId(0, Bits128.ZERO, Bits128.ZERO, 0, 0, 0);

  /** The destination port of an ICMP flow whose type is not known. */
  static final int NO_ICMP_TYPE = 0xffff;

  static final int ICMPV6 = 58;

  private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;
  private static final int SCTP = 132;

  /** Reads as much as the frame has; it may be cut anywhere. */
  public static FlowId of(byte[] frame) {
    return new FlowFields().readEthernet(new Cursor(frame, 0, frame.length)).toFlowId();
  }

  /**
   * The flow that an agent describes by its fields. Agents write ICMP's type and code into the
   * destination port, or one into each port; other protocols without ports get none.
   */
  static FlowId ofIp(
      boolean ipv6, Bits128 from, Bits128 to, int protocol, int fromPort, int toPort) {
    int type = ipv6 ? Ethernet.TYPE_IPV6 : Ethernet.TYPE_IPV4;
    if (hasPorts(protocol)) {
      return new FlowId(type, from, to, protocol, fromPort, toPort);
    }
    int typeAndCode = (fromPort | toPort) >>> 8 == 0 ? fromPort << 8 | toPort : toPort;
    return new FlowId(type, from, to, protocol, 0, isIcmp(protocol) ? typeAndCode : 0);
  }

  boolean isIp() {
    return etherType == Ethernet.TYPE_IPV4 || etherType == Ethernet.TYPE_IPV6;
  }

  /** The opposite direction; its ICMP type does not follow from this one's. */
  FlowId reversed(int icmpTypeAndCode) {
    return isIcmp(protocol)
        ? new FlowId(etherType, destination, source, protocol, 0, icmpTypeAndCode)
        : new FlowId(etherType, destination, source, protocol, destinationPort, sourcePort);
  }

  static boolean isIcmp(int protocol) {
    return protocol == Ipv4.PROTOCOL_ICMP || protocol == ICMPV6;
  }

  static boolean hasPorts(int protocol) {
    return protocol == Ipv4.PROTOCOL_UDP || protocol == Ipv4.PROTOCOL_TCP || protocol == SCTP;
  }

  static String addressText(Bits128 address, boolean ipv6) {
    return ipv6 ? Ipv6Address.format(address) : Ipv4Address.format((int) address.low());
  }

  // The generated hash code collides for neighbouring addresses and ports.
  @Override
  public int hashCode() {
    long hash =
        (source.low() ^ source.high()) * MULTIPLIER + (destination.low() ^ destination.high());
    hash =
        hash * MULTIPLIER
            + ((long) (etherType + protocol) << 32)
            + ((long) sourcePort << 16)
            + destinationPort;
    return Long.hashCode(hash * MULTIPLIER);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof FlowId that
        && sourcePort == that.sourcePort
        && destinationPort == that.destinationPort
        && source.low() == that.source.low()
        && source.high() == that.source.high()
        && destination.low() == that.destination.low()
        && destination.high() == that.destination.high()
        && protocol == that.protocol
        && etherType == that.etherType;
  }

  /** For example {@code udp 10.0.0.1:40000 > 10.0.0.100:7000}. */
  @Override
  public String toString() {
    if (equals(ANY)) {
      return "*";
    }
    if (!isIp()) {
      return String.format(
          Locale.ROOT,
          "0x%04x %s > %s",
          etherType,
          MacAddress.format(source.low()),
          MacAddress.format(destination.low()));
    }
    String name =
        switch (protocol) {
          case Ipv4.PROTOCOL_ICMP -> "icmp";
          case Ipv4.PROTOCOL_TCP -> "tcp";
          case Ipv4.PROTOCOL_UDP -> "udp";
          case ICMPV6 -> "icmp6";
          case SCTP -> "sctp";
          default -> "ip/" + protocol;
        };
    return name
        + " "
        + endpoint(source, sourcePort)
        + " > "
        + endpoint(destination, destinationPort)
        + (isIcmp(protocol) && destinationPort != NO_ICMP_TYPE
            ? " type " + (destinationPort >>> 8) + " code " + (destinationPort & 0xff)
            : "");
  }

  private String endpoint(Bits128 address, int port) {
    boolean ipv6 = etherType == Ethernet.TYPE_IPV6;
    String text = addressText(address, ipv6);
    return hasPorts(protocol) ? (ipv6 ? "[" + text + "]" : text) + ":" + port : text;
  }
}
