package io.quorate.fabric.apps;

import static io.quorate.fabric.apps.Frames.IP;
import static io.quorate.fabric.controller.TestNetwork.ROUTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.controller.Store;
import io.quorate.fabric.controller.TestNetwork;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Dhcp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Pipelines that work although their apps are in another order than those of the campus. */
final class AppOrderTest {

  private static final String PAIR =
      """
      fabric: pair
      switches: [A, B]
      links: [{between: [A, B]}]
      hosts:
        - {host: pc, on: A, ip: 10.0.1.11/24}
        - {host: peer, on: B, ip: 10.0.1.12/24}
        - {host: web, on: B, ip: 10.0.2.8/24}
      pipeline:
      """;

  private static final String DNAT_AFTER_L2 =
      """
        L2: {goto: [ARP, DNAT, L3]}
        ARP:
        DNAT:
          goto: L3
          config: {forward: {protocol: udp, from: "10.0.9.9:53", to: "10.0.2.8:5353"}}
        L3:
          lookup: L2
          config: {gateways: [{address: 10.0.1.1/24}, {address: 10.0.2.1/24}]}
      """;

  /** Has L3 route all that it gets. */
  private record Detour() implements SwitchApp<SwitchApp.NoConfig> {
    @Override
    public void entries(Table own, SwitchView now, NoConfig config) {
      own.add(100, "", own.lookUp("L3"));
    }
  }

  private static void assertTranslates(TestNetwork net) {
    List.of("pc", "web").forEach(net::broadcast);
    assertThat(net.send("pc", net.udp("pc", ROUTER, "10.0.9.9", 53))).containsExactly("web");
    assertThat(net.send("web", Frames.echo(net.frameAt("web")))).containsExactly("pc");
    assertThat(Ipv4.source(net.frameAt("pc"), IP)).isEqualTo(net.ip("10.0.9.9"));
  }

  @Test
  void dnatAfterL2RestoresAReplyThatAnotherSwitchRouted() {
    assertTranslates(new TestNetwork(PAIR + DNAT_AFTER_L2));
  }

  @Test
  void dnatAfterL2RestoresAReplyThatTookAShortestPath() {
    assertTranslates(
        new TestNetwork(
            PAIR + DNAT_AFTER_L2.replace("L3]}", "L3], config: {shortest-paths: yes}}")));
  }

  @Test
  void dnatMayReachL3ByTheLookupOfAnotherApp() {
    String pipeline =
        DNAT_AFTER_L2.replace("goto: L3", "goto: Detour") + "  Detour: {lookup: L3}\n";
    assertTranslates(
        new TestNetwork(
            TestNetwork.parse(PAIR + pipeline),
            SwitchApps.shipped().with(new Detour()),
            Store.inMemory()));
  }

  @Test
  void arpBeforeVlanLeavesTheAnswersToTheHosts() {
    TestNetwork net =
        new TestNetwork(
            PAIR
                + """
                  classifier: {goto: [ARP, VLAN]}
                  ARP:
                  VLAN: {goto: L2, config: {access: {pc: 10, peer: 10, web: 20}}}
                  L2:
                """);
    assertThat(net.send("pc", Arp.request(net.mac("pc"), net.ip("pc"), net.ip("peer"))))
        .containsExactly("peer");
  }

  @Test
  void dhcpBeforeVlanServesHostsThatTagTheirFrames() {
    TestNetwork net =
        new TestNetwork(
            PAIR
                + """
                  classifier: {goto: [DHCP, VLAN]}
                  DHCP: {config: {pools: {vlan: 10, server: 10.0.1.1/24, range: 10.0.1.100-199}}}
                  VLAN: {goto: L2, config: {trunk: {pc: [10]}}}
                  L2: {goto: ARP}
                  ARP:
                """);
    long mac = net.mac("pc");
    byte[] discover =
        Udp.frame(
            MacAddress.BROADCAST, mac, 0, -1, 68, 67, Dhcp.of(Dhcp.DISCOVER, 7, mac).encode());
    assertThat(net.send("pc", Ethernet.pushTag(discover, Ethernet.TYPE_VLAN, 10)))
        .containsExactly("pc");
  }
}
