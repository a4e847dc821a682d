package io.quorate.operations.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.fault.Fault;
import io.quorate.ovs.Live;
import io.quorate.ovs.link.LinkControl;
import io.quorate.ovs.run.LiveNetwork;
import io.quorate.ovs.run.TestNetwork;
import io.quorate.ovs.topology.LinkMode;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** VXLAN ports on Open vSwitch, over a routed underlay. */
@Live(
    openVSwitch = true,
    programs = {"ping"})
@Tag("long")
final class TunnelLiveTest {
  private static final String NETWORK =
      """
      fabric: tunnels
      switches:
        - core
        - {name: S1, ports: {9: {to: core, vxlan: {ip: 192.168.0.1/24, gateway: 192.168.0.254}}}}
        - {name: S2, ports: {9: {to: core, vxlan: {ip: 192.168.1.2/24, gateway: 192.168.1.254}}}}
        - {name: S3, ports: {9: {to: core, vxlan: {ip: 192.168.0.3, remote: 192.168.0.1, vni: 6}}}}
      links: [{between: [S1, core]}, {between: [S2, core]}, {between: [S3, core]}]
      hosts:
        - {host: a1, on: S1, ip: 10.0.0.1/24}
        - {host: a2, on: S2, ip: 10.0.0.2/24}
        - {host: b1, on: S1, ip: 10.0.0.3/24}
        - {host: b3, on: S3, ip: 10.0.0.4/24}
        - {host: c1, on: S1, ip: 10.0.0.5/24}
        - {host: kernel, on: core, ip: 192.168.0.4/24}
      pipeline:
        classifier: {goto: L2}
        L2: {goto: [ARP, L3]}
        ARP:
        L3:
          lookup: L2
          config: {gateways: [{address: 192.168.0.254/24}, {address: 192.168.1.254/24}]}
      flows: |
        add-flow S1 priority=900,in_port=a1,actions=set_tunnel:5,set_field:192.168.1.2->tun_dst,9
        add-flow S1 priority=900,in_port=b1,actions=set_tunnel:6,set_field:192.168.0.3->tun_dst,9
        add-flow S1 priority=900,in_port=c1,actions=set_tunnel:7,set_field:192.168.0.4->tun_dst,9
        add-flow S1 priority=900,tun_id=5,tun_src=192.168.1.2,tun_dst=192.168.0.1,actions=a1
        add-flow S1 priority=900,tun_id=6,tun_src=192.168.0.3,actions=b1
        add-flow S1 priority=900,tun_id=7,actions=c1
        add-flow S2 priority=900,in_port=a2,actions=set_tunnel:5,set_field:192.168.0.1->tun_dst,9
        add-flow S2 priority=900,tun_id=5,actions=a2
        add-flow S3 priority=900,in_port=b3,actions=9
        add-flow S3 priority=900,in_port=9,actions=b3
      """;

  @Test
  void tunnelsCarryTenantsOverTheUnderlaysLinks() throws IOException {
    try (TestNetwork network = new TestNetwork(NETWORK, LinkMode.EMULATED)) {
      new LiveNetwork(network.live, _ -> {}).start();
      network.awaitPing("a1", "10.0.0.2");
      network.awaitPing("b1", "10.0.0.4");
      assertThat(network.attempt("a1", "ping -c1 -W0.3 10.0.0.4").exit()).as("tenant").isOne();

      network.awaitPing("a1", "-Mdo -s1422 10.0.0.2");
      assertThat(network.attempt("a1", "ping -c1 -W0.3 -Mdo -s1423 10.0.0.2").exit()).isOne();

      network.on(
          "kernel",
          """
          ip link add vx type vxlan id 7 remote 192.168.0.1 dstport 4789
          ip address add 10.0.0.6/24 dev vx
          ip link set vx up
          """);
      network.awaitPing("c1", "10.0.0.6");

      try (LinkControl links = network.live.linkControl()) {
        links.begin(new Fault.Loss("S2-core", 1));
        assertThat(network.attempt("a1", "ping -c1 -W0.3 10.0.0.2").exit()).as("loss").isOne();
        network.awaitPing("b1", "10.0.0.4");
        links.heal();
      }

      network.live.deleteBridge("S2");
      network.live.createBridge("S2");
      network.live.stopSwitchDaemon(false);
      network.live.startSwitchDaemon();
      network.awaitPing("a1", "10.0.0.2");

      String moved = NETWORK.replace("192.168.0.3", "192.168.0.33");
      assertThat(LiveReload.apply(network.live, TestNetwork.parse(moved)))
          .contains("removed link S3-core", "added link S3-core");
      network.awaitPing("b1", "10.0.0.4");
    }
  }
}
