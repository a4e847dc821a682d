package io.quorate.fabric.export;

import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Ethernet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One decoded sFlow datagram. Unknown samples and records are counted and skipped. */
final class SflowDatagram {

  /** A flow or discard sample, with the drop counter of its data source. */
  record FlowSample(long source, int drops, Sample sample) {}

  record CounterSample(long source, Map<String, Object> values) {}

  /** Marks the source of discard samples, which count their drops separately. */
  private static final long DISCARDS = 1L << 63;

  final String agent;
  final int subAgent;
  final int sequence;
  final long uptimeMs;
  final List<FlowSample> flows = new ArrayList<>();
  final List<CounterSample> counters = new ArrayList<>();
  int records;
  int unknown;

  // What the records of the current sample have given so far.
  private FlowId flow = FlowId.ANY;
  private Sample.Layer layer = Sample.Layer.IP;
  private long bytes;
  private String name = "";
  private String lastName = "";

  // One reusable cursor for each level of nesting.
  private final Cursor sampleBody;
  private final Cursor recordBody;
  private final Cursor field;

  /** Decodes a whole datagram; the sender stands in for an unknown agent address. */
  SflowDatagram(String sender, Cursor in) {
    sampleBody = in.slice(0);
    recordBody = in.slice(0);
    field = in.slice(0);
    in.skip(4); // Version.
    long family = in.u32();
    Cursor.require(family <= Sflow.ADDRESS_IPV6);
    boolean ipv6 = family == Sflow.ADDRESS_IPV6;
    agent = family == 0 ? sender : FlowId.addressText(in.address(ipv6), ipv6);
    subAgent = in.i32();
    sequence = in.i32();
    uptimeMs = in.u32();
    for (long left = in.u32(); left > 0; left--) {
      int format = in.i32();
      Cursor body = in.opaque(sampleBody);
      switch (format) {
        case Sflow.FLOW_SAMPLE, Sflow.EXPANDED_FLOW_SAMPLE ->
            flowSample(body, format == Sflow.EXPANDED_FLOW_SAMPLE);
        case Sflow.COUNTER_SAMPLE, Sflow.EXPANDED_COUNTER_SAMPLE ->
            counterSample(body, format == Sflow.EXPANDED_COUNTER_SAMPLE);
        case Sflow.DISCARD_SAMPLE -> discardSample(body);
        default -> unknown++;
      }
    }
  }

  /** Skips a sample's sequence number, and returns its source's class and index. */
  private static long source(Cursor in, boolean expanded) {
    in.skip(4);
    long first = in.u32();
    return expanded ? first << 32 | in.u32() : (first >>> 24) << 32 | (first & 0xff_ffff);
  }

  static String sourceName(long source) {
    return "source " + (source >>> 32 & 0xff) + ":" + (source & 0xffff_ffffL);
  }

  private void flowSample(Cursor in, boolean expanded) {
    long source = source(in, expanded);
    long oneIn = in.u32();
    in.skip(4); // Pool.
    int drops = in.i32();
    in.skip(expanded ? 8 : 4); // Input.
    int output = expanded ? in.i32() << Sflow.FORMAT_SHIFT | (in.i32() & Sflow.INTERNAL) : in.i32();
    boolean dropped = output >>> Sflow.FORMAT_SHIFT == Sflow.FORMAT_DISCARDED;
    flowRecords(in, source, drops, oneIn, dropped ? Discard.wordOf(output & Sflow.INTERNAL) : "");
  }

  private void discardSample(Cursor in) {
    long source = source(in, true) | DISCARDS;
    int drops = in.i32();
    in.skip(8); // Input and output.
    flowRecords(in, source, drops, 1, Discard.wordOf(in.i32()));
  }

  private void flowRecords(Cursor in, long source, int drops, long oneIn, String dropped) {
    flow = FlowId.ANY;
    layer = Sample.Layer.IP;
    bytes = 0;
    name = "";
    for (long left = in.u32(); left > 0; left--) {
      int format = in.i32();
      Cursor body = in.opaque(recordBody);
      records++;
      switch (format) {
        case Sflow.RAW_HEADER -> rawHeader(body);
        case Sflow.SAMPLED_ETHERNET -> sampledEthernet(body);
        case Sflow.SAMPLED_IPV4, Sflow.SAMPLED_IPV6 ->
            sampledIp(body, format == Sflow.SAMPLED_IPV6);
        case Sflow.EXTENDED_SWITCH -> body.skip(16); // VLANs are not part of a flow's key.
        case Sflow.EXTENDED_ACL -> {
          body.skip(4);
          name = body.opaque(field).name(lastName);
          lastName = name;
        }
        default -> unknown++;
      }
    }
    Sample.Key key =
        new Sample.Key(agent, name.isEmpty() ? sourceName(source) : name, flow, dropped, layer);
    Sample.Counts counts = bytes == 0 ? Sample.Counts.ONLY_PACKETS : Sample.Counts.BOTH;
    Sample sample =
        new Sample(
            key, 1, bytes, (double) Math.max(1, oneIn), counts, oneIn == 0 ? Rate.UNKNOWN : null);
    flows.add(new FlowSample(source, drops, sample));
  }

  private void rawHeader(Cursor in) {
    int protocol = in.i32();
    long length = in.u32();
    long stripped = in.u32();
    Cursor header = in.opaque(field);
    boolean ip = protocol == Sflow.HEADER_IPV4 || protocol == Sflow.HEADER_IPV6;
    layer = ip ? Sample.Layer.IP : Sample.Layer.FRAME;
    bytes = Math.max(0, length - (ip ? stripped : Math.min(stripped, Sflow.FCS_BYTES)));
    flow =
        switch (protocol) {
          case Sflow.HEADER_ETHERNET -> Headers.ethernet(header);
          case Sflow.HEADER_IPV4 -> Headers.ipv4(header);
          case Sflow.HEADER_IPV6 -> Headers.ipv6(header);
          case Sflow.HEADER_MPLS -> Headers.payload(Headers.TYPE_MPLS, header);
          default -> flow;
        };
  }

  private void sampledEthernet(Cursor in) {
    layer = Sample.Layer.FRAME;
    bytes = Math.max(0, in.u32() - Sflow.FCS_BYTES);
    Bits128 from = Bits128.of(in.number(8) >>> 16);
    Bits128 to = Bits128.of(in.number(8) >>> 16);
    int type = in.i32();
    if (flow.equals(FlowId.ANY) && type != Ethernet.TYPE_IPV4 && type != Ethernet.TYPE_IPV6) {
      flow = new FlowId(type, from, to, 0, 0, 0);
    }
  }

  private void sampledIp(Cursor in, boolean ipv6) {
    long length = in.u32();
    int protocol = in.i32();
    FlowId described =
        FlowId.ofIp(ipv6, in.address(ipv6), in.address(ipv6), protocol, in.i32(), in.i32());
    // A raw header has ICMP's type, which this record lacks.
    flow = flow.isIp() && FlowId.isIcmp(protocol) ? flow : described;
    if (layer == Sample.Layer.IP) {
      bytes = length;
    }
  }

  private void counterSample(Cursor in, boolean expanded) {
    long source = source(in, expanded);
    Map<String, Object> values = new LinkedHashMap<>();
    for (long left = in.u32(); left > 0; left--) {
      records++;
      unknown += CounterRecord.read(in.i32(), in.opaque(), values) ? 0 : 1;
    }
    counters.add(new CounterSample(source, values));
  }
}
