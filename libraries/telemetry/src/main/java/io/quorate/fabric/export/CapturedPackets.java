package io.quorate.fabric.export;

import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import java.util.List;

/** Finds the datagrams of sFlow, NetFlow and IPFIX among captured packets, and counts the rest. */
final class CapturedPackets {
  // Link types of draft-ietf-opsawg-pcaplinktype.
  private static final int NULL = 0;
  private static final int ETHERNET = 1;
  private static final int OLD_RAW = 12;
  private static final int OPENBSD_RAW = 14;
  private static final int RAW = 101;
  private static final int LOOP = 108;
  private static final int LINUX_SLL = 113;
  private static final int IPV4 = 228;
  private static final int IPV6 = 229;
  private static final int LINUX_SLL2 = 276;

  private static final int UNKNOWN_LINK = -1;

  /** Whatever goes to these ports is meant for a collector, even if it is damaged. */
  private static final List<Integer> COLLECTOR_PORTS =
      List.of(Sflow.UDP_PORT, Ipfix.UDP_PORT, 2055, 9995, 9996);

  private final DatagramSink sink;
  private final Statistics statistics;
  private final Fragments fragments = new Fragments(this::countIncomplete);

  CapturedPackets(DatagramSink sink, Statistics statistics) {
    this.sink = sink;
    this.statistics = statistics;
  }

  void accept(long timeNs, int linkType, Cursor in) {
    try {
      switch (skipLinkHeader(linkType, in)) {
        case Ethernet.TYPE_IPV4 -> ipv4(timeNs, in);
        case Ethernet.TYPE_IPV6 -> ipv6(timeNs, in);
        case UNKNOWN_LINK -> statistics.add(Statistic.UNKNOWN_LINK_TYPE, 1);
        default -> statistics.add(Statistic.OTHER_PACKETS, 1);
      }
    } catch (MalformedDatagram e) {
      statistics.add(Statistic.OTHER_PACKETS, 1);
    }
  }

  void finish() {
    fragments.finish();
  }

  /** Returns the EtherType of what follows. */
  private static int skipLinkHeader(int linkType, Cursor in) {
    return switch (linkType) {
      case ETHERNET -> Headers.unwrapEthernet(in);
      case RAW, OLD_RAW, OPENBSD_RAW, IPV4, IPV6 -> Headers.ipType(in);
      case NULL, LOOP -> {
        in.skip(4);
        yield Headers.ipType(in);
      }
      case LINUX_SLL -> {
        in.skip(14);
        yield Headers.unwrap(in.u16(), in);
      }
      case LINUX_SLL2 -> Headers.unwrap(in.slice(20).u16(), in);
      default -> UNKNOWN_LINK;
    };
  }

  private void ipv4(long timeNs, Cursor in) {
    int first = in.i32();
    int headerBytes = (first >>> 24 & 0xf) * 4;
    int identification = in.u16();
    int fragment = in.u16();
    int protocol = in.i32() >>> 16 & 0xff;
    String source = FlowId.addressText(in.address(false), false);
    Bits128 destination = in.address(false);
    in.skip(headerBytes - Ipv4.HEADER_BYTES);
    if (protocol != Ipv4.PROTOCOL_UDP) {
      statistics.add(Statistic.OTHER_PACKETS, 1);
    } else if ((fragment & 0x3fff) == 0) {
      udp(timeNs, source, in);
    } else {
      Fragments.Key key = new Fragments.Key(destination, identification);
      int bytes = (first & 0xffff) - headerBytes;
      join(timeNs, source, key, (fragment & 0x1fff) * 8, (fragment & 0x2000) == 0, bytes, in);
    }
  }

  private void ipv6(long timeNs, Cursor in) {
    in.skip(4);
    int payloadBytes = in.u16();
    int first = in.u16() >>> 8;
    String source = FlowId.addressText(in.address(true), true);
    Bits128 destination = in.address(true);
    int captured = in.remaining();
    int next = Headers.skipExtensions(first, in);
    if (next == Ipv4.PROTOCOL_UDP) {
      udp(timeNs, source, in);
    } else if (next == Headers.IPV6_FRAGMENT && in.peek(0) == Ipv4.PROTOCOL_UDP) {
      int fragment = in.i32();
      Fragments.Key key = new Fragments.Key(destination, in.i32());
      int bytes = payloadBytes - (captured - in.remaining());
      join(timeNs, source, key, fragment & 0xfff8, (fragment & 1) == 0, bytes, in);
    } else {
      statistics.add(Statistic.OTHER_PACKETS, 1);
    }
  }

  /** A fragment that was captured only in part leaves a hole. */
  private void join(
      long timeNs,
      String source,
      Fragments.Key key,
      int offset,
      boolean last,
      int bytes,
      Cursor in) {
    byte[] part = in.slice(Math.min(bytes, in.remaining())).toArray();
    Cursor whole = fragments.add(timeNs, source, key, offset, part, last && part.length == bytes);
    if (whole != null) {
      udp(timeNs, source, whole);
    }
  }

  private void udp(long timeNs, String source, Cursor in) {
    if (!isExport(in.rest())) {
      statistics.add(Statistic.OTHER_PACKETS, 1);
      return;
    }
    Endpoint sender = new Endpoint(source, in.i32() >>> 16);
    int bytes = (in.i32() >>> 16) - Udp.BYTES;
    statistics.add(Statistic.CUT_DATAGRAMS, bytes > in.remaining() ? 1 : 0);
    sink.accept(timeNs, sender, in.slice(Math.clamp(bytes, 0, in.remaining())).toArray());
  }

  private static boolean isExport(Cursor udp) {
    if (udp.remaining() < Udp.BYTES) {
      return false;
    }
    int port = udp.i32() & 0xffff;
    udp.skip(4);
    return ExportFormat.of(udp).isRead() || COLLECTOR_PORTS.contains(port);
  }

  private void countIncomplete(Cursor beginning) {
    boolean other = beginning.remaining() > Udp.BYTES && !isExport(beginning);
    statistics.add(other ? Statistic.OTHER_PACKETS : Statistic.INCOMPLETE_DATAGRAMS, 1);
  }
}
