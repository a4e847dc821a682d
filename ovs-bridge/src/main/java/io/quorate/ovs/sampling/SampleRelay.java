package io.quorate.ovs.sampling;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Sampling;
import io.quorate.fabric.Switch;
import io.quorate.fabric.export.CollectorChannel;
import io.quorate.fabric.export.DatagramSink;
import io.quorate.fabric.export.Discard;
import io.quorate.fabric.export.IpfixEncoder;
import io.quorate.fabric.export.Sample;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.sampling.SamplerTables;
import io.quorate.fabric.sampling.Selection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Exports the samples of Open vSwitch again, with what its records lack: the switch, the sampler's
 * name and the exact probability.
 */
final class SampleRelay implements Consumer<Sample> {

  /** An empty name stands for a sample action that the user wrote. */
  private record Point(String agent, String name, boolean drops, Action.Sample action) {}

  /**
   * Users may give one point several probabilities, so the rate that a record implies is part of
   * the key.
   */
  private record Key(String point, long wholeOneIn) {}

  private final Map<Key, Point> points = new HashMap<>();
  private final IpfixEncoder encoder = new IpfixEncoder();
  private final DatagramSink sink;

  SampleRelay(Fabric fabric, DatagramSink sink) {
    this.sink = sink;
    FlowBook book = new FlowBook(fabric);
    for (Switch each : fabric.switches()) {
      SamplerTables samplers = book.samplers(each);
      String agent = Ipv4Address.format(samplers.agentIpv4());
      for (Selection selection : samplers.selections()) {
        Sampling.Rule rule = selection.rule();
        boolean drops = rule.selectsDrops();
        for (int table = 0; table < (drops ? Sampling.FIRST_TABLE : 1); table++) {
          add(
              new Point(
                  agent,
                  drops ? rule.dropName(table) : rule.name(),
                  drops,
                  samplers.action(selection, table)));
        }
      }
      book.written(each).flows().forEach(flow -> addWritten(agent, flow.actions()));
    }
  }

  private void addWritten(String agent, List<Action> actions) {
    for (Action action : actions) {
      if (action instanceof Action.Sample sample) {
        add(new Point(agent, "", false, sample));
      } else if (action instanceof Action.Clone(List<Action> inner)) {
        addWritten(agent, inner);
      }
    }
  }

  /** A point that several switches share gets the relay's own address. */
  private void add(Point point) {
    Action.Sample action = point.action;
    points.merge(
        new Key(Sample.pointName(action.domain(), action.point()), (long) action.oneIn()),
        point,
        (old, _) ->
            old.equals(point)
                ? old
                : new Point(
                    CollectorChannel.IPFIX_EXPORTER.address(), old.name, old.drops, old.action));
  }

  @Override
  public void accept(Sample sample) {
    Point point = points.get(new Key(sample.key().sampler(), (long) sample.oneIn()));
    if (point == null) {
      send(0, 0, sample);
      return;
    }
    Sample.Key key =
        new Sample.Key(
            point.agent,
            point.name,
            sample.key().flow(),
            point.drops ? Discard.ACL.word() : "",
            sample.key().layer());
    send(
        point.action.domain(),
        point.action.point(),
        new Sample(key, sample.packets(), sample.bytes(), point.action.oneIn()));
  }

  private void send(long domain, long point, Sample sample) {
    long nowNs = System.currentTimeMillis() * 1_000_000;
    sink.accept(
        nowNs, CollectorChannel.IPFIX_EXPORTER, encoder.message(domain, point, sample, nowNs));
  }
}
