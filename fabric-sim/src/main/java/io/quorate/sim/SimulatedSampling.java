package io.quorate.sim;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Sampling;
import io.quorate.fabric.collector.Collector;
import io.quorate.fabric.export.CollectorChannel;
import io.quorate.fabric.export.CounterRecord;
import io.quorate.fabric.export.DatagramSink;
import io.quorate.fabric.export.IpfixEncoder;
import io.quorate.fabric.export.Sflow;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.sampling.Agent;
import io.quorate.fabric.sampling.CounterPoller;
import io.quorate.fabric.sampling.SamplerResult;
import io.quorate.fabric.sampling.SamplerResults;
import io.quorate.fabric.sampling.SamplerTables;
import java.util.ArrayList;
import java.util.List;

/**
 * An sFlow agent on each simulated switch, and a collector for the summary. Datagrams travel
 * outside the fabric, so the run's digest stays the same.
 */
public final class SimulatedSampling {
  private static final long FLUSH_NS = 1_000_000_000;
  private static final int SWITCH_SOURCE = Sflow.entity(1_000);

  /** sFlow's value for a counter that is not available. */
  private static final int UNAVAILABLE = -1;

  private final Simulator simulator;
  private final Sampling settings;
  private final DatagramSink output;
  private final long startNs;
  private final Collector collector = new Collector(Collector.Grouping.SAMPLER);
  private final List<Agent> agents = new ArrayList<>();

  public SimulatedSampling(
      Simulator simulator,
      SeededRandom random,
      SimulatedFabric fabric,
      Sampling settings,
      DatagramSink output) {
    this.simulator = simulator;
    this.settings = settings;
    this.output = output;
    this.startNs = simulator.nowNs();
    FlowBook book = new FlowBook(fabric.description());
    IpfixEncoder ipfix = new IpfixEncoder();
    for (SwitchNode node : fabric.switches().values()) {
      SamplerTables samplers = book.samplers(node.description());
      Agent agent =
          new Agent(
              samplers.selections(),
              settings.headerBytes(),
              new CollectorChannel(samplers.agentIpv4(), ipfix, collector.andThen(output)),
              random.split("switch/" + node.name() + "/sampling"),
              simulator::nowNs);
      agents.add(agent);
      node.pipeline().observe(agent);
      repeat(simulator.nowNs(), FLUSH_NS, node, agent::flush);
      if (settings.countersNs() > 0) {
        node.description()
            .ports()
            .forEach(port ->
                agent.add(PortCounters.poller(fabric, node, samplers.switchNumber(), port)));
        agent.add(switchPoller(node));
        repeat(simulator.nowNs(), settings.countersNs(), node, agent::poll);
      }
    }
  }

  private static CounterPoller switchPoller(SwitchNode node) {
    return new CounterPoller(
        SWITCH_SOURCE,
        List.of(CounterRecord.HOST, CounterRecord.APP_RESOURCES, CounterRecord.OVS_DATAPATH),
        values -> {
          values.put("hostname", node.name());
          values.put("userTime", UNAVAILABLE);
          values.put("systemTime", UNAVAILABLE);
          values.put("hits", node.pipeline().counters().frames());
          values.put("misses", node.pipeline().counters().misses());
          values.put("lost", node.framesLostWhileDown());
          values.put("maskHits", UNAVAILABLE);
          values.put("flows", node.pipeline().entries().size());
        });
  }

  private void repeat(long atNs, long everyNs, SwitchNode node, Runnable action) {
    simulator.at(
        atNs,
        () -> {
          if (node.isRunning()) {
            action.run();
          }
          repeat(atNs + everyNs, everyNs, node, action);
        });
  }

  /** Sends the last samples and counters, and compares the estimates with the true counts. */
  public List<SamplerResult> finish() {
    agents.forEach(Agent::poll);
    output.observed(startNs, simulator.nowNs());
    List<SamplerResult> results = new ArrayList<>();
    for (Sampling.Rule rule : settings.flows()) {
      int id = results.size() + 1;
      results.add(
          SamplerResults.of(
              collector,
              rule.name(),
              rule.oneIn(),
              agents.stream().mapToLong(each -> each.pool(id)).sum()));
    }
    return results;
  }
}
