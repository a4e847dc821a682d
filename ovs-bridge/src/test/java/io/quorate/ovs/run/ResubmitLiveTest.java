package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Patience;
import io.quorate.ovs.Live;
import io.quorate.ovs.topology.LinkMode;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** On Open vSwitch, a packet that has waited for ARP meets the same filters as any other. */
@Live(
    openVSwitch = true,
    programs = {"ping"})
final class ResubmitLiveTest {
  private static final String FILTERED =
      """
      fabric: filtered
      switches: [S1, S2]
      hosts:
        - {host: pc, on: S1, ip: 10.0.1.11/24, gateway: 10.0.1.1}
        - {host: web, on: S2, ip: 10.0.2.8/24, gateway: 10.0.2.1}
        - {host: dns, on: S2, ip: 10.0.2.7/24, gateway: 10.0.2.1}
      links: [{between: [S1, S2]}]
      flows: ['add-flow S2 table=0,priority=500,in_port=S1,ip,nw_dst=10.0.2.8,actions=drop']
      pipeline:
        classifier: {table: 0, goto: L2}
        L2: {goto: [ARP, L3]}
        ARP:
        L3: {lookup: L2, config: {hosts: no, gateways: [{address: 10.0.1.1/24}, {address: 10.0.2.1/24}]}}
      """;

  @Test
  void theFirstPingIsAnsweredUnlessAFilterForbidsIt() throws IOException {
    try (TestNetwork network = new TestNetwork(FILTERED, LinkMode.DIRECT)) {
      new LiveNetwork(network.live, _ -> {}).start();
      network.awaitPing("pc", "10.0.1.1");
      network.on("pc", "ping -c1 -W300 10.0.2.7");
      assertThat(network.attempt("pc", "ping -c1 -W1 10.0.2.8").output()).contains(" 0 received");
      Patience.until(
          "the filter has not seen the packet",
          () ->
              network
                  .ovs("ovs-ofctl -O OpenFlow13 dump-flows S2 table=0,ip,nw_dst=10.0.2.8")
                  .contains("n_packets=1,"));
    }
  }
}
