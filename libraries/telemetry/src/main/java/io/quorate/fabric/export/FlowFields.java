package io.quorate.fabric.export;

import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;

/**
 * A {@link FlowId} that can be overwritten, so that finding a known flow allocates nothing. It
 * reads the headers of a packet, which may be cut anywhere.
 */
final class FlowFields {
  private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;
  private static final long MAC_MASK = 0xffff_ffff_ffffL;

  private int etherType;
  private long sourceHigh;
  private long sourceLow;
  private long destinationHigh;
  private long destinationLow;
  private int protocol;
  private int sourcePort;
  private int destinationPort;

  FlowFields readEthernet(Cursor in) {
    if (in.remaining() < Ethernet.HEADER_BYTES) {
      return set(FlowId.ANY);
    }
    int at = in.skip(Ethernet.HEADER_BYTES);
    int type = Headers.unwrap(in.i32At(at + 10) & 0xffff, in);
    if (type == Ethernet.TYPE_IPV4 || type == Ethernet.TYPE_IPV6) {
      return readIp(type, in);
    }
    set(FlowId.ANY);
    etherType = type;
    destinationLow = in.i64At(at) >>> 16;
    sourceLow = in.i64At(at + 4) & MAC_MASK;
    return this;
  }

  /** Reads a packet of this EtherType; anything but IP is {@link FlowId#ANY}. */
  FlowFields readIp(int type, Cursor in) {
    if (type == Ethernet.TYPE_IPV4 && in.remaining() >= Ipv4.HEADER_BYTES) {
      readIpv4(in);
    } else if (type == Ethernet.TYPE_IPV6 && in.remaining() >= Headers.IPV6_BYTES) {
      readIpv6(in);
    } else {
      return set(FlowId.ANY);
    }
    etherType = type;
    int ports = 0;
    if (FlowId.hasPorts(protocol) && in.remaining() >= 4) {
      ports = in.i32();
    } else if (FlowId.isIcmp(protocol)) {
      ports = in.remaining() >= 2 ? in.u16() : FlowId.NO_ICMP_TYPE;
    }
    sourcePort = ports >>> 16;
    destinationPort = ports & 0xffff;
    return this;
  }

  private void readIpv4(Cursor in) {
    int at = in.skip(Ipv4.HEADER_BYTES);
    int optionBytes = (in.i32At(at) >>> 24 & 0xf) * 4 - Ipv4.HEADER_BYTES;
    boolean laterFragment = (in.i32At(at + 4) & 0x1fff) != 0;
    protocol = in.i32At(at + 8) >>> 16 & 0xff;
    sourceHigh = 0;
    sourceLow = Integer.toUnsignedLong(in.i32At(at + 12));
    destinationHigh = 0;
    destinationLow = Integer.toUnsignedLong(in.i32At(at + 16));
    if (laterFragment || optionBytes > 0) {
      in.skip(laterFragment ? in.remaining() : Math.min(optionBytes, in.remaining()));
    }
  }

  private void readIpv6(Cursor in) {
    int at = in.skip(Headers.IPV6_BYTES);
    sourceHigh = in.i64At(at + 8);
    sourceLow = in.i64At(at + 16);
    destinationHigh = in.i64At(at + 24);
    destinationLow = in.i64At(at + 32);
    protocol = Headers.skipExtensions(in.i32At(at + 4) >>> 8 & 0xff, in);
    if (protocol == Headers.IPV6_FRAGMENT && in.remaining() >= 8) {
      int word = in.i32();
      in.skip((word & 0xfff8) == 0 ? 4 : in.remaining());
      protocol = Headers.skipExtensions(word >>> 24, in);
    }
  }

  FlowFields set(FlowId flow) {
    etherType = flow.etherType();
    sourceHigh = flow.source().high();
    sourceLow = flow.source().low();
    destinationHigh = flow.destination().high();
    destinationLow = flow.destination().low();
    protocol = flow.protocol();
    sourcePort = flow.sourcePort();
    destinationPort = flow.destinationPort();
    return this;
  }

  boolean is(FlowId flow) {
    return sourcePort == flow.sourcePort()
        && destinationPort == flow.destinationPort()
        && sourceLow == flow.source().low()
        && sourceHigh == flow.source().high()
        && destinationLow == flow.destination().low()
        && destinationHigh == flow.destination().high()
        && protocol == flow.protocol()
        && etherType == flow.etherType();
  }

  /** The highest bits are the best. */
  long hash(int seed) {
    long addresses = (sourceLow + seed) * MULTIPLIER + destinationLow;
    return (addresses * MULTIPLIER + ((long) sourcePort << 16) + destinationPort) * MULTIPLIER;
  }

  FlowId toFlowId() {
    return new FlowId(
        etherType,
        new Bits128(sourceHigh, sourceLow),
        new Bits128(destinationHigh, destinationLow),
        protocol,
        sourcePort,
        destinationPort);
  }
}
