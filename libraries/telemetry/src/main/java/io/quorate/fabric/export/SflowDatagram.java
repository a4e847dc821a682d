package io.quorate.fabric.export;

import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ethernet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The sFlow datagram that was read last. Unknown samples and records are counted and skipped. The
 * raw headers of flows that were seen lately are read without allocation.
 */
final class SflowDatagram {

  /** A flow or discard sample, with the drop counter of its data source. Used again. */
  static final class FlowSample {
    long source;
    int drops;
    private Sample.Key key = NO_KEY;
    private long bytes;
    private long oneIn;

    boolean hasRate() {
      return oneIn > 0;
    }

    Sample sample() {
      Sample.Counts counts = bytes == 0 ? Sample.Counts.ONLY_PACKETS : Sample.Counts.BOTH;
      return new Sample(
          key, 1, bytes, (double) Math.max(1, oneIn), counts, hasRate() ? null : Rate.UNKNOWN);
    }
  }

  record CounterSample(long source, Map<String, Object> values) {}

  /** The text of a number or an address, which is costly to write. */
  private record Name(long number, String text) {}

  /** Marks the source of discard samples, which count their drops separately. */
  private static final long DISCARDS = 1L << 63;

  private static final Sample.Key NO_KEY = new Sample.Key("", "", FlowId.ANY, "", Sample.Layer.IP);
  private static final int KEY_BITS = 12;
  private static final int NAME_BITS = 8;

  String agent = "";
  int subAgent;
  int sequence;
  long uptimeMs;
  int flowCount;
  final List<CounterSample> counters = new ArrayList<>();
  int records;
  int unknown;
  private final List<FlowSample> flows = new ArrayList<>();

  // What the records of the current sample have given so far.
  private final FlowFields flow = new FlowFields();
  private Sample.Layer layer = Sample.Layer.IP;
  private long bytes;
  private String name = "";

  private String lastName = "";
  private byte[] lastNameBytes = new byte[0];

  // Caches in which each value has one place, and replaces what is there.
  private final Sample.@Nullable Key[] keys = new Sample.Key[1 << KEY_BITS];
  private final @Nullable Name[] agents = new Name[1 << NAME_BITS];
  private final @Nullable Name[] sources = new Name[1 << NAME_BITS];

  // One cursor for each level of nesting.
  private final Cursor sampleBody = Cursor.empty();
  private final Cursor recordBody = Cursor.empty();
  private final Cursor field = Cursor.empty();

  /** Reads a whole datagram; the sender stands in for an unknown agent address. */
  void read(String sender, Cursor in) {
    flowCount = 0;
    counters.clear();
    records = 0;
    unknown = 0;
    sampleBody.point(in);
    recordBody.point(in);
    field.point(in);
    in.skip(4); // Version.
    agent =
        switch (in.i32()) {
          case 0 -> sender;
          case Sflow.ADDRESS_IPV4 -> name(agents, in.u32(), SflowDatagram::agentName);
          case Sflow.ADDRESS_IPV6 -> FlowId.addressText(in.address(true), true);
          default -> throw new MalformedDatagram();
        };
    subAgent = in.i32();
    sequence = in.i32();
    uptimeMs = in.u32();
    for (long left = in.u32(); left > 0; left--) {
      int format = in.tagged(sampleBody);
      switch (format) {
        case Sflow.FLOW_SAMPLE, Sflow.EXPANDED_FLOW_SAMPLE ->
            flowSample(sampleBody, format == Sflow.EXPANDED_FLOW_SAMPLE);
        case Sflow.COUNTER_SAMPLE, Sflow.EXPANDED_COUNTER_SAMPLE ->
            counterSample(sampleBody, format == Sflow.EXPANDED_COUNTER_SAMPLE);
        case Sflow.DISCARD_SAMPLE -> discardSample(sampleBody);
        default -> unknown++;
      }
    }
    unknown += in.isZero() ? 0 : 1;
  }

  /** Valid below {@link #flowCount}, until the next datagram is read. */
  FlowSample flow(int index) {
    return flows.get(index);
  }

  private void flowSample(Cursor in, boolean expanded) {
    long source = source(in, expanded);
    // Rate, pool, drops, input and output.
    int at = in.skip(expanded ? 28 : 20);
    int output =
        expanded
            ? in.i32At(at + 20) << Sflow.FORMAT_SHIFT | (in.i32At(at + 24) & Sflow.INTERNAL)
            : in.i32At(at + 16);
    boolean dropped = output >>> Sflow.FORMAT_SHIFT == Sflow.FORMAT_DISCARDED;
    flowRecords(in);
    add(
        source,
        in.i32At(at + 8),
        Integer.toUnsignedLong(in.i32At(at)),
        dropped ? Discard.wordOf(output & Sflow.INTERNAL) : "");
  }

  private void discardSample(Cursor in) {
    long source = source(in, true) | DISCARDS;
    int drops = in.i32();
    in.skip(8); // Input and output.
    String reason = Discard.wordOf(in.i32());
    flowRecords(in);
    add(source, drops, 1, reason);
  }

  /** Skips a sample's sequence number, and returns its source's class and index. */
  private static long source(Cursor in, boolean expanded) {
    long first = Integer.toUnsignedLong(in.i32At(in.skip(8) + 4));
    return expanded ? first << 32 | in.u32() : (first >>> 24) << 32 | (first & 0xff_ffff);
  }

  static String sourceName(long source) {
    return "source " + (source >>> 32 & 0xff) + ":" + (source & 0xffff_ffffL);
  }

  private static String agentName(long ipv4) {
    return FlowId.addressText(Bits128.of(ipv4), false);
  }

  private static String name(@Nullable Name[] cache, long number, LongFunction<String> writer) {
    int slot = (Long.hashCode(number) * 0x9e3779b9) >>> (Integer.SIZE - NAME_BITS);
    Name known = cache[slot];
    if (known == null || known.number != number) {
      known = new Name(number, writer.apply(number));
      cache[slot] = known;
    }
    return known.text;
  }

  private void add(long source, int drops, long oneIn, String dropped) {
    if (flowCount == flows.size()) {
      flows.add(new FlowSample());
    }
    FlowSample sample = flows.get(flowCount++);
    sample.source = source;
    sample.drops = drops;
    sample.key =
        key(name.isEmpty() ? name(sources, source, SflowDatagram::sourceName) : name, dropped);
    sample.bytes = bytes;
    sample.oneIn = oneIn;
  }

  private Sample.Key key(String sampler, String dropped) {
    int slot =
        (int) (flow.hash(agent.hashCode() * 31 + sampler.hashCode()) >>> (Long.SIZE - KEY_BITS));
    Sample.Key known = keys[slot];
    if (known == null
        || !flow.is(known.flow())
        || !known.agent().equals(agent)
        || !known.sampler().equals(sampler)
        || !known.dropped().equals(dropped)
        || known.layer() != layer) {
      known = new Sample.Key(agent, sampler, flow.toFlowId(), dropped, layer);
      keys[slot] = known;
    }
    return known;
  }

  private void flowRecords(Cursor in) {
    flow.set(FlowId.ANY);
    layer = Sample.Layer.IP;
    bytes = 0;
    name = "";
    for (long left = in.u32(); left > 0; left--) {
      int format = in.tagged(recordBody);
      records++;
      switch (format) {
        case Sflow.RAW_HEADER -> rawHeader(recordBody);
        case Sflow.SAMPLED_ETHERNET -> sampledEthernet(recordBody);
        case Sflow.SAMPLED_IPV4, Sflow.SAMPLED_IPV6 ->
            sampledIp(recordBody, format == Sflow.SAMPLED_IPV6);
        case Sflow.EXTENDED_SWITCH -> recordBody.skip(16); // VLANs are not part of a flow's key.
        case Sflow.EXTENDED_ACL -> {
          recordBody.tagged(field); // The table, and the name.
          name = samplerName(field);
        }
        default -> unknown++;
      }
    }
  }

  private String samplerName(Cursor in) {
    if (!in.restEquals(lastNameBytes)) {
      lastNameBytes = in.toArray();
      lastName = in.name();
    }
    return lastName;
  }

  private void rawHeader(Cursor in) {
    int protocol = in.i32();
    long length = in.u32();
    long stripped = Integer.toUnsignedLong(in.tagged(field));
    boolean ip = protocol == Sflow.HEADER_IPV4 || protocol == Sflow.HEADER_IPV6;
    layer = ip ? Sample.Layer.IP : Sample.Layer.FRAME;
    bytes = Math.max(0, length - (ip ? stripped : Math.min(stripped, Sflow.FCS_BYTES)));
    switch (protocol) {
      case Sflow.HEADER_ETHERNET -> flow.readEthernet(field);
      case Sflow.HEADER_IPV4 -> flow.readIp(Ethernet.TYPE_IPV4, field);
      case Sflow.HEADER_IPV6 -> flow.readIp(Ethernet.TYPE_IPV6, field);
      case Sflow.HEADER_MPLS -> flow.readIp(Headers.unwrap(Headers.TYPE_MPLS, field), field);
      default -> unknown++;
    }
  }

  private void sampledEthernet(Cursor in) {
    layer = Sample.Layer.FRAME;
    bytes = Math.max(0, in.u32() - Sflow.FCS_BYTES);
    long from = in.number(8) >>> 16;
    long to = in.number(8) >>> 16;
    int type = in.i32();
    if (flow.is(FlowId.ANY) && type != Ethernet.TYPE_IPV4 && type != Ethernet.TYPE_IPV6) {
      flow.set(new FlowId(type, Bits128.of(from), Bits128.of(to), 0, 0, 0));
    }
  }

  private void sampledIp(Cursor in, boolean ipv6) {
    long length = in.u32();
    int protocol = in.i32();
    FlowId described =
        FlowId.ofIp(ipv6, in.address(ipv6), in.address(ipv6), protocol, in.i32(), in.i32());
    // A raw header has ICMP's type, which this record lacks.
    if (!FlowId.isIcmp(protocol) || !flow.toFlowId().isIp()) {
      flow.set(described);
    }
    if (layer == Sample.Layer.IP) {
      bytes = length;
    }
  }

  private void counterSample(Cursor in, boolean expanded) {
    long source = source(in, expanded);
    Map<String, Object> values = new LinkedHashMap<>();
    for (long left = in.u32(); left > 0; left--) {
      records++;
      unknown += CounterRecord.read(in.tagged(recordBody), recordBody, values) ? 0 : 1;
    }
    counters.add(new CounterSample(source, values));
  }
}
