package io.quorate.fabric.export;

import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The information elements that the collector reads, by their numbers in IANA's IPFIX registry.
 * NetFlow version 9 has the same numbers. Further numbers of an element mean the same to us.
 */
enum Element {
  OCTETS(1),
  PACKETS(2, 430),
  POST_OCTETS(23),
  POST_PACKETS(24),
  LAYER2_OCTETS(352),
  POST_LAYER2_OCTETS(417),
  INITIATOR_OCTETS(231, 401),
  INITIATOR_PACKETS(298, 402),
  RESPONDER_OCTETS(232),
  RESPONDER_PACKETS(299),
  TOTAL_OCTETS(85),
  TOTAL_PACKETS(86, 431),
  POST_TOTAL_OCTETS(171),
  POST_TOTAL_PACKETS(172),
  TOTAL_LAYER2_OCTETS(353),
  POST_TOTAL_LAYER2_OCTETS(420),

  SOURCE_MAC(Type.MAC, 56),
  DESTINATION_MAC(Type.MAC, 80),
  ETHERNET_TYPE(256),
  ETHERNET_HEADER_LENGTH(240),
  SOURCE_IPV4(Type.IPV4, 8),
  DESTINATION_IPV4(Type.IPV4, 12),
  SOURCE_IPV6(Type.IPV6, 27),
  DESTINATION_IPV6(Type.IPV6, 28),
  PROTOCOL(4),
  SOURCE_PORT(7),
  DESTINATION_PORT(11),
  UDP_SOURCE_PORT(180),
  UDP_DESTINATION_PORT(181),
  TCP_SOURCE_PORT(182),
  TCP_DESTINATION_PORT(183),
  ICMP_TYPE_AND_CODE(32),
  ICMPV6_TYPE_AND_CODE(139),
  ICMP_TYPE(176),
  ICMP_CODE(177),
  ICMPV6_TYPE(178),
  ICMPV6_CODE(179),
  CLASS_OF_SERVICE(5),
  VLAN(58, 243),
  FLOW_ID(148),
  /** Further fields that tell flows apart: AS numbers, prefixes, labels, tunnels, DSCP and VRF. */
  OTHER_KEY(Type.BYTES, 16, 17, 44, 45, 70, 164, 169, 170, 195, 234, 245, 296, 351),
  FLOW_DIRECTION(61),
  FLOW_END_REASON(136),
  FORWARDING_STATUS(89),
  FIREWALL_EVENT(233),

  START_UPTIME(22),
  END_UPTIME(21),
  START_SECONDS(150),
  END_SECONDS(151),
  START_MILLISECONDS(152),
  END_MILLISECONDS(153),
  START_NTP(154, 156),
  END_NTP(155, 157),
  DURATION_MILLISECONDS(161),

  FRAME_SIZE(312, 242),
  FRAME_TYPE(408),
  IP_LENGTH(224, 190),
  FRAME_SECTION(Type.BYTES, 315, 104),
  IP_SECTION(Type.BYTES, 313),
  MPLS_PAYLOAD_SECTION(Type.BYTES, 317),
  SECTION_OFFSET(409, 102),

  EXPORTER_IPV4(Type.IPV4, 130),
  EXPORTER_IPV6(Type.IPV6, 131),
  EXPORTING_PROCESS(144),
  METERING_PROCESS(143),
  DOMAIN(149),
  LINE_CARD(141),
  OBSERVATION_POINT(138),
  INGRESS_INTERFACE(10),
  EGRESS_INTERFACE(14),
  TEMPLATE(145),
  SELECTION_SEQUENCE(301),
  SELECTOR(302, 48),
  SELECTOR_NAME(Type.BYTES, 335),

  SELECTOR_ALGORITHM(304, 390),
  SAMPLING_INTERVAL(34),
  SAMPLER_RANDOM_INTERVAL(50),
  PACKET_INTERVAL(305, 396),
  PACKET_SPACE(306, 397),
  TIME_INTERVAL(307, 398),
  TIME_SPACE(308, 399),
  SAMPLING_SIZE(309),
  SAMPLING_POPULATION(310),
  SAMPLING_PROBABILITY(Type.FLOAT, 311),

  /** Any scope field of an options template that {@link RecordScope} does not compare with data. */
  OTHER_SCOPE(Type.BYTES);

  private enum Type {
    NUMBER,
    FLOAT,
    MAC,
    IPV4,
    IPV6,
    BYTES
  }

  private static final Set<Element> SAMPLING_PARAMETERS =
      EnumSet.range(SELECTOR_ALGORITHM, SAMPLING_PROBABILITY);
  private static final @Nullable Element[] BY_ID = new Element[512];

  static {
    for (Element each : values()) {
      for (int id : each.ids) {
        BY_ID[id] = each;
      }
    }
  }

  private final Type type;

  @SuppressWarnings("ImmutableEnumChecker") // Never written.
  private final int[] ids;

  Element(int... ids) {
    this(Type.NUMBER, ids);
  }

  Element(Type type, int... ids) {
    this.type = type;
    this.ids = ids;
  }

  static @Nullable Element of(int id) {
    return id < BY_ID.length ? BY_ID[id] : null;
  }

  int id() {
    return ids[0];
  }

  boolean isSamplingParameter() {
    return SAMPLING_PARAMETERS.contains(this);
  }

  /** An exporter may shorten integers and floats (RFC 7011, section 6.2). */
  boolean fits(int bytes) {
    return switch (type) {
      case NUMBER -> bytes <= Long.BYTES;
      case FLOAT -> bytes == Float.BYTES || bytes == Double.BYTES;
      case MAC -> bytes == 6;
      case IPV4 -> bytes == 4;
      case IPV6 -> bytes == 16;
      case BYTES -> true;
    };
  }
}
