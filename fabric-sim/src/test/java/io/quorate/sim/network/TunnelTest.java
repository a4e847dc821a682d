package io.quorate.sim.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Switch;
import io.quorate.fabric.apps.SwitchApps;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.link.DropReason;
import io.quorate.fabric.link.Impairment;
import io.quorate.fabric.packet.Udp;
import io.quorate.sim.HostNode;
import io.quorate.sim.Lane;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** VXLAN ports in the simulator, from the file to the underlay's links. */
class TunnelTest {
  private static final String TENANTS =
      """
      fabric: tenants
      switches:
        - core
        - {name: S1, ports: {9: {to: core, vxlan: {ip: 192.168.0.1/24}}}}
        - {name: S2, ports: {9: {to: core, vxlan: {ip: 192.168.0.2/24}}}}
        - {name: S3, ports: {9: {to: core, name: vx, vxlan: {ip: 192.168.0.3/24}}}}
      links: [{between: [S1, core]}, {between: [S2, core]}, {between: [S3, core]}]
      hosts:
        - {hosts: [a1, b1], on: S1}
        - {hosts: [a2, b2], on: S2}
        - {host: a3, on: S3}
        - {host: under, on: core}
      pipeline:
        classifier: {goto: Overlay}
        Overlay: {goto: L2, config: {tenants: {5001: [a1, a2, a3], 16777215: [b1, b2]}}}
        L2:
      expect:
        - {from: all, to: all, reach: no}
        - {from: [a1, a2, a3], to: [a1, a2, a3]}
        - {from: [b1, b2], to: [b1, b2]}
      """;

  private static final String WIRE =
      """
      fabric: wire
      switches:
        - core
        - {name: S1, ports: {9: {to: core, vxlan: {ip: 192.168.0.1, remote: 192.168.0.2, vni: 7}}}}
        - {name: S2, ports: {9: {to: core, vxlan: {ip: 192.168.0.2, remote: 192.168.0.1, vni: 7}}}}
      links: [{between: [S1, core]}, {between: [S2, core]}]
      hosts: [{host: a1, on: S1}, {host: a2, on: S2}]
      expect: [{from: all, to: all}]
      """;

  private static Fabric parse(String text) {
    return FabricFile.parse(new TextFile("x.yaml", text));
  }

  private static Network network(String text) {
    Fabric fabric = parse(text);
    SwitchApps apps = SwitchApps.shipped().with(new Overlay());
    return new Network(fabric, 1, new Controller(fabric, apps, Store.inMemory(), 0));
  }

  private static Network started(String text) {
    Network network = network(text);
    network.powerOn();
    network.settle();
    return network;
  }

  @Test
  void anAppKeepsTenantsApartOverOneUnderlay() {
    assertThat(Campus.differences(started(TENANTS))).isEmpty();
  }

  @Test
  void aFixedTunnelIsAnOrdinaryLinkToL2() {
    assertThat(Campus.differences(started(WIRE))).isEmpty();
    assertThat(Campus.differences(started(WIRE.replace("1, vni: 7", "1, vni: 8"))))
        .containsExactlyInAnyOrder("a1 does not reach a2", "a2 does not reach a1");
  }

  @Test
  void endpointsInTwoSubnetsUseTheirGateways() {
    String routed =
        TENANTS
            .replace("0.1/24", "0.1/24, gateway: 192.168.0.254")
            .replace("0.2/24", "0.2/24, gateway: 192.168.0.254")
            .replace("0.3/24", "1.3/24, gateway: 192.168.1.254")
            .replace(
                "  L2:\n",
                """
                  L2: {goto: [ARP, L3]}
                  ARP:
                  L3:
                    lookup: L2
                    config: {gateways: [{address: 192.168.0.254/24}, {address: 192.168.1.254/24}]}
                """);
    assertThat(Campus.differences(started(routed))).isEmpty();
    assertThat(new PathTracer(network(routed)).trace("a1", "icmp,nw_dst=a3", false))
        .singleElement()
        .satisfies(path -> assertThat(path.receivers()).containsExactly("a3"));
  }

  @Test
  void faultsOfTheUnderlayCutOnlyTheTunnelsThatCrossThem() {
    Network network = started(TENANTS);
    network.cable("S3-core").forth().impose(new Impairment.Block());
    assertThat(Campus.differences(network)).hasSize(4).allMatch(each -> each.contains("a3"));
    network.cable("S3-core").forth().lift(new Impairment.Block());
    network.cable("S3-core").takeDown();
    network.runFor(100 * Campus.MS);
    network.cable("S3-core").bringUp();
    assertThat(Campus.differences(network)).isEmpty();
  }

  @Test
  void aPacketMustLeaveFiftyBytesOfTheUnderlaysMtu() {
    Network network = started(TENANTS);
    assertThat(Campus.differences(network)).isEmpty();
    Lane last = network.cable("a2-S2").back();
    long before = last.delivered();
    for (int bytes : List.of(1450, 1451)) {
      HostNode from = network.host("a1");
      long to = network.host("a2").mac();
      from.transmit(Udp.frame(to, from.mac(), from.ipv4(), 1, 7, 7, new byte[bytes - 28]));
    }
    network.runFor(100 * Campus.MS);
    assertThat(last.delivered()).isEqualTo(before + 1);
    assertThat(network.cable("S1-core").forth().dropped(DropReason.TOO_LONG)).isOne();
  }

  @Test
  void aPathLeadsThroughTheTunnel() {
    PacketPath path = new PathTracer(network(TENANTS)).trace("a1", "icmp,nw_dst=a3", false).get(0);
    assertThat(path.hops().stream().flatMap(hop -> hop.results().stream()))
        .containsSubsequence(
            "output to core, encapsulated",
            "output to S3",
            "decapsulated: tun_id=5001",
            "output to a3",
            "received");
  }

  @Test
  void filesAndBuildersKeepTheSettings() {
    Fabric wire = parse(WIRE.replace("vni: 7", "vni: 0, gateway: 192.168.0.9"));
    assertThat(parse(FabricFile.write(wire))).isEqualTo(wire);
    Switch.Port port = wire.switches().get(1).ports().getLast();
    Fabric built =
        Fabric.builder("built")
            .switchWithPorts("S1", port)
            .switches("core")
            .link("S1", "core")
            .hosts("core", "h1")
            .build();
    assertThat(built.switches().getFirst().ports()).containsExactly(port);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ip: 192.168.0.1,     | ''                                      | ip
          vni: 7               | vni: 16777216                           | 16777215
          vni: 7               | gateway: 10.0.0.9                       | a neighbour in the port's
          remote: 192.168.0.2  | remote: 192.168.0.1                     | leads to its own address
          remote: 192.168.0.2  | remote: 192.168.1.2                     | add a gateway
          [S1, core]           | [S1, core], bfd: 1s                     | does not speak BFD
          host: a1,            | host: a1, ip: 192.168.0.2,              | port 9 of S2 and host a1
          S1, ports: {9: {to: core | S1, ports: {9: {to: a1              | leads to a host
          """)
  void mistakesAreRefused(String right, String wrong, String message) {
    assertThatThrownBy(() -> parse(WIRE.replace(right, wrong)))
        .isInstanceOf(BadFile.class)
        .hasMessageContainingAll("x.yaml:", message);
  }
}
