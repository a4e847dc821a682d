package io.quorate.fabric.export;

import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4Address;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * Encodes samples as IPFIX messages with their exact probability. Each message carries its
 * template, so a collector may start at any time.
 */
public final class IpfixEncoder {
  private static final int HEADERS_BYTES = 16 + 8 + 4;

  private final Map<Long, Integer> sequences = new TreeMap<>();
  private final ByteBuffer template = ByteBuffer.allocate(128);
  private final ByteBuffer record = ByteBuffer.allocate(512);

  /** The sample's agent must be an IPv4 address, and its bytes those of frames. */
  public byte[] message(long domain, long point, Sample sample, long timeNs) {
    template.clear();
    record.clear();
    Sample.Key key = sample.key();
    short id = (short) (Ipfix.FIRST_DATA_SET + flow(key.flow()));
    field(Element.EXPORTER_IPV4, 4).putInt(Ipv4Address.parse(key.agent()));
    field(Element.OBSERVATION_POINT, 4).putInt((int) point);
    field(Element.PACKETS, 8).putLong(sample.packets());
    field(Element.LAYER2_OCTETS, 8).putLong(sample.bytes());
    field(Element.SAMPLING_PROBABILITY, 8).putDouble(1 / sample.oneIn());
    field(Element.FORWARDING_STATUS, 1)
        .put((byte) (key.dropped().isEmpty() ? 0 : Ipfix.DROPPED_BY_ACL));
    byte[] name = key.sampler().getBytes(StandardCharsets.UTF_8);
    field(Element.SELECTOR_NAME, Ipfix.VARIABLE_LENGTH).put((byte) name.length).put(name);

    ByteBuffer out = ByteBuffer.allocate(HEADERS_BYTES + template.position() + record.position());
    out.putShort((short) Ipfix.VERSION).putShort((short) out.capacity());
    out.putInt((int) (timeNs / 1_000_000_000));
    out.putInt(sequences.merge(domain, 1, Integer::sum) - 1).putInt((int) domain);
    out.putShort((short) Ipfix.TEMPLATE_SET).putShort((short) (8 + template.position()));
    out.putShort(id).putShort((short) (template.position() / 4)).put(template.flip());
    out.putShort(id).putShort((short) (4 + record.position())).put(record.flip());
    return out.array();
  }

  /** Returns the IP version, or 0, to tell the three templates apart. */
  private int flow(FlowId flow) {
    Bits128 from = flow.source();
    Bits128 to = flow.destination();
    field(Element.ETHERNET_TYPE, 2).putShort((short) flow.etherType());
    switch (flow.etherType()) {
      case Ethernet.TYPE_IPV4 -> {
        field(Element.SOURCE_IPV4, 4).putInt((int) from.low());
        field(Element.DESTINATION_IPV4, 4).putInt((int) to.low());
      }
      case Ethernet.TYPE_IPV6 -> {
        field(Element.SOURCE_IPV6, 16).putLong(from.high()).putLong(from.low());
        field(Element.DESTINATION_IPV6, 16).putLong(to.high()).putLong(to.low());
      }
      default -> {
        field(Element.SOURCE_MAC, 6).putShort((short) (from.low() >>> 32)).putInt((int) from.low());
        field(Element.DESTINATION_MAC, 6)
            .putShort((short) (to.low() >>> 32))
            .putInt((int) to.low());
        return 0;
      }
    }
    field(Element.PROTOCOL, 1).put((byte) flow.protocol());
    field(Element.SOURCE_PORT, 2).putShort((short) flow.sourcePort());
    field(Element.DESTINATION_PORT, 2).putShort((short) flow.destinationPort());
    return flow.etherType() == Ethernet.TYPE_IPV4 ? 4 : 6;
  }

  private ByteBuffer field(Element element, int bytes) {
    template.putShort((short) element.id()).putShort((short) bytes);
    return record;
  }
}
