package io.quorate.sim.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.reach.ReachProbe;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A packet that has waited for ARP meets the same filters as any other. */
final class ResubmitTest {

  private static final String FILTERED =
      """
      fabric: filtered
      switches: [S1, S2]
      hosts:
        - {host: pc, on: S1, ip: 10.0.1.11/24, gateway: 10.0.1.1}
        - {host: web, on: S2, ip: 10.0.2.8/24, gateway: 10.0.2.1}
      links: [{between: [S1, S2]}]
      flows: ['add-flow S2 table=0,priority=500,in_port=S1,ip,actions=drop']
      pipeline:
        classifier: {table: 0, goto: L2}
        L2: {goto: [ARP, L3]}
        ARP:
        L3: {lookup: L2, config: {hosts: no, gateways: [{address: 10.0.1.1/24}, {address: 10.0.2.1/24}]}}
      expect: [{from: pc, to: web, reach: no}]
      """;

  private static Network started(String text) {
    Network network = new Network(FabricFile.parse(new TextFile("filtered.yaml", text)), 1);
    network.powerOn();
    return network;
  }

  @Test
  void aFilterOnTheWayStopsIt() {
    assertThat(Campus.differences(started(FILTERED))).isEmpty();
  }

  @Test
  void withoutTheFilterTheFirstPacketArrives() {
    Network network = started(FILTERED.replace(",ip,", ",udp,"));
    List<ReachProbe> answered = new ArrayList<>();
    List<ReachProbe> probes = ReachProbe.all(network.fabric().description());
    network.send(probes, answered::add);
    network.runFor(100 * Campus.MS);
    assertThat(answered).hasSize(2);
  }
}
