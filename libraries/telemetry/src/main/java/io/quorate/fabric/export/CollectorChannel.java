package io.quorate.fabric.export;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.packet.Ipv4Address;
import java.util.ArrayList;
import java.util.List;

/** An agent's channel to the collector: packs sFlow samples into numbered datagrams. */
public final class CollectorChannel {
  private static final int DATAGRAM_BYTES_MAX = 1_400;

  /** Switches may share an observation domain, so they share one IPFIX exporter. */
  public static final Endpoint IPFIX_EXPORTER = new Endpoint("127.0.0.1", Ipfix.UDP_PORT);

  private final int agentIpv4;
  private final Endpoint agent;
  private final IpfixEncoder ipfix;
  private final DatagramSink sink;
  private final List<byte[]> samples = new ArrayList<>();

  /** In datagrams of their own, because pmacct rejects a datagram with an unknown sample type. */
  private final List<byte[]> discards = new ArrayList<>();

  private int sequence;

  public CollectorChannel(int agentIpv4, IpfixEncoder ipfix, DatagramSink sink) {
    this.agentIpv4 = agentIpv4;
    this.agent = new Endpoint(Ipv4Address.format(agentIpv4), Sflow.UDP_PORT);
    this.ipfix = ipfix;
    this.sink = sink;
  }

  public void add(byte[] sample, long nowNs) {
    queue(samples, sample, nowNs);
  }

  public void addDiscard(byte[] sample, long nowNs) {
    queue(discards, sample, nowNs);
  }

  public void export(Action.Sample action, byte[] frame, long nowNs) {
    Sample.Key key = new Sample.Key(agent.address(), "", FlowId.of(frame), "", Sample.Layer.FRAME);
    Sample sample = new Sample(key, 1, frame.length, action.oneIn());
    sink.accept(
        nowNs, IPFIX_EXPORTER, ipfix.message(action.domain(), action.point(), sample, nowNs));
  }

  public void flush(long nowNs) {
    send(samples, nowNs);
    send(discards, nowNs);
  }

  private void queue(List<byte[]> queue, byte[] sample, long nowNs) {
    int bytes =
        SflowEncoder.DATAGRAM_HEADER_BYTES + queue.stream().mapToInt(each -> each.length).sum();
    if (bytes + sample.length > DATAGRAM_BYTES_MAX) {
      send(queue, nowNs);
    }
    queue.add(sample);
  }

  private void send(List<byte[]> queue, long nowNs) {
    if (!queue.isEmpty()) {
      sink.accept(
          nowNs,
          agent,
          SflowEncoder.datagram(agentIpv4, ++sequence, (int) (nowNs / 1_000_000), queue));
      queue.clear();
    }
  }
}
