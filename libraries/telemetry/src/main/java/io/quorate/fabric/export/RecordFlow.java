package io.quorate.fabric.export;

import static io.quorate.fabric.export.IpfixRecord.ABSENT;

import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ethernet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads which flow a data record describes, and when: from its fields, or its packet's headers. */
final class RecordFlow {
  private static final int FRAME_TYPE_ETHERNET = 1;

  private static final List<Element> SOURCE_PORTS =
      List.of(Element.SOURCE_PORT, Element.TCP_SOURCE_PORT, Element.UDP_SOURCE_PORT);
  private static final List<Element> DESTINATION_PORTS =
      List.of(Element.DESTINATION_PORT, Element.TCP_DESTINATION_PORT, Element.UDP_DESTINATION_PORT);
  private static final List<Element> ICMP_TYPES = List.of(Element.ICMP_TYPE, Element.ICMPV6_TYPE);
  private static final List<Element> ICMP_CODES = List.of(Element.ICMP_CODE, Element.ICMPV6_CODE);
  private static final List<Element> ICMP_TYPES_AND_CODES =
      List.of(Element.ICMP_TYPE_AND_CODE, Element.ICMPV6_TYPE_AND_CODE);
  private static final List<Element> STARTS =
      List.of(
          Element.START_MILLISECONDS,
          Element.START_NTP,
          Element.START_SECONDS,
          Element.START_UPTIME);
  private static final List<Element> ENDS =
      List.of(Element.END_MILLISECONDS, Element.END_NTP, Element.END_SECONDS, Element.END_UPTIME);

  private final IpfixRecord record;

  RecordFlow(IpfixRecord record) {
    this.record = record;
  }

  /** A template may have both address families, with the unused one zero. */
  FlowId forward() {
    Bits128 from = address(Element.SOURCE_IPV6);
    Bits128 to = address(Element.DESTINATION_IPV6);
    if (!from.isZero() || !to.isZero()) {
      return ip(true, from, to);
    }
    from = address(Element.SOURCE_IPV4);
    to = address(Element.DESTINATION_IPV4);
    if (!from.isZero() || !to.isZero()) {
      return ip(false, from, to);
    }
    FlowId sampled = ofSection();
    if (!sampled.equals(FlowId.ANY)) {
      return sampled;
    }
    int type = (int) Math.max(0, record.number(Element.ETHERNET_TYPE)) & 0xffff;
    if (type == Ethernet.TYPE_IPV4
        || type == Ethernet.TYPE_IPV6
        || (type == 0 && record.number(Element.PROTOCOL) > 0)) {
      return ip(type == Ethernet.TYPE_IPV6, from, to);
    }
    return new FlowId(type, address(Element.SOURCE_MAC), address(Element.DESTINATION_MAC), 0, 0, 0);
  }

  FlowId reverse() {
    long typeAndCode = icmpTypeAndCode(true);
    return forward().reversed(typeAndCode == ABSENT ? FlowId.NO_ICMP_TYPE : (int) typeAndCode);
  }

  /** The address in a field of any of the three kinds, or zero. */
  Bits128 address(Element element) {
    Cursor value = record.value(element);
    if (value == null) {
      return Bits128.ZERO;
    }
    return value.remaining() == 16 ? value.address(true) : Bits128.of(record.number(element));
  }

  private FlowId ip(boolean ipv6, Bits128 from, Bits128 to) {
    int protocol = (int) Math.max(0, record.number(Element.PROTOCOL)) & 0xff;
    long fromPort = Math.max(0, record.number(SOURCE_PORTS, false));
    long toPort = record.number(DESTINATION_PORTS, false);
    if (FlowId.isIcmp(protocol)) {
      long stated = icmpTypeAndCode(false);
      // Some exporters leave the combined field zero and use the port.
      if (stated > 0 || toPort == ABSENT || record.choose(ICMP_TYPES, false) != null) {
        fromPort = 0;
        toPort = stated == ABSENT ? FlowId.NO_ICMP_TYPE : stated;
      }
    }
    return FlowId.ofIp(
        ipv6, from, to, protocol, (int) fromPort & 0xffff, (int) Math.max(0, toPort) & 0xffff);
  }

  private long icmpTypeAndCode(boolean reverse) {
    long type = record.number(ICMP_TYPES, reverse);
    long both = record.number(ICMP_TYPES_AND_CODES, reverse);
    if (both > 0 || type == ABSENT) {
      return both == ABSENT ? ABSENT : both & 0xffff;
    }
    return (type & 0xff) << 8 | (Math.max(0, record.number(ICMP_CODES, reverse)) & 0xff);
  }

  private FlowId ofSection() {
    Cursor frame = frameSection();
    if (frame != null) {
      return new FlowFields().readEthernet(frame).toFlowId();
    }
    Cursor packet = ipSection();
    return packet == null
        ? FlowId.ANY
        : new FlowFields().readIp(Headers.ipType(packet), packet).toFlowId();
  }

  private @Nullable Cursor frameSection() {
    long type = record.number(Element.FRAME_TYPE);
    return type <= FRAME_TYPE_ETHERNET ? section(Element.FRAME_SECTION) : null;
  }

  private @Nullable Cursor ipSection() {
    return section(
        record.has(Element.IP_SECTION) ? Element.IP_SECTION : Element.MPLS_PAYLOAD_SECTION);
  }

  /** Null unless the section begins with the headers. */
  private @Nullable Cursor section(Element element) {
    return record.number(Element.SECTION_OFFSET) > 0 ? null : record.value(element);
  }

  /** Whether the record, if it has no counts, stands for one packet (RFC 5476, section 6.4). */
  boolean isPacketReport() {
    return record.has(Element.FRAME_SECTION)
        || record.has(Element.IP_SECTION)
        || record.has(Element.MPLS_PAYLOAD_SECTION)
        || record.has(Element.SELECTION_SEQUENCE)
        || record.number(Element.FRAME_SIZE) > 0
        || record.number(Element.IP_LENGTH) > 0;
  }

  /** The length of a packet report's IP packet, or {@link IpfixRecord#ABSENT}. */
  long ipBytes() {
    if (record.has(Element.IP_LENGTH)) {
      return record.number(Element.IP_LENGTH);
    }
    Cursor frame = frameSection();
    if (frame != null) {
      int type = Headers.unwrapEthernet(frame);
      return type == Headers.ipType(frame) ? Headers.ipBytes(frame) : ABSENT;
    }
    Cursor packet = ipSection();
    return packet == null ? ABSENT : Headers.ipBytes(packet);
  }

  /** When the flow began, in the exporter's own unit; or {@link IpfixRecord#ABSENT}. */
  long start() {
    return record.number(STARTS, false);
  }

  /** When its last packet came, likewise. */
  long end() {
    return record.number(ENDS, false);
  }

  /** Negative if the record does not say. */
  long durationMs() {
    long ms = between(Element.START_MILLISECONDS, Element.END_MILLISECONDS, 1);
    ms = ms >= 0 ? ms : between(Element.START_UPTIME, Element.END_UPTIME, 1);
    ms = ms >= 0 ? ms : between(Element.START_NTP, Element.END_NTP, 1_000 / 0x1p32);
    ms = ms >= 0 ? ms : between(Element.START_SECONDS, Element.END_SECONDS, 1_000);
    return ms >= 0 ? ms : record.number(Element.DURATION_MILLISECONDS);
  }

  private long between(Element start, Element end, double unitMs) {
    return record.has(start) && record.has(end)
        ? Math.round((record.number(end) - record.number(start)) * unitMs)
        : ABSENT;
  }
}
