package io.quorate.fabric.apps;

import static io.quorate.fabric.apps.Frames.IP;
import static io.quorate.fabric.controller.TestNetwork.ROUTER;
import static io.quorate.fabric.controller.TestNetwork.campusWith;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.controller.TestNetwork;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.switchapp.Port;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Routing across trunks that do not carry every VLAN. */
final class RelaysTest {

  private static final String CHAIN =
      """
      fabric: pruned
      switches: [A, B, C, D]
      links: [{between: [A, B]}, {between: [B, C]}, {between: [C, D]}]
      hosts:
        - {host: pc, on: A, ip: 10.0.1.11/24}
        - {host: web, on: D, ip: 10.0.2.8/24}
        - {host: db, on: D, ip: 10.0.2.9/24}
      pipeline:
        classifier: {goto: VLAN}
        VLAN:
          goto: L2
          config:
            access: {pc: 10, web: 20, db: 20}
            trunk: {"A:B": [10], "B:C": [99], "C:D": [20]}
        L2: {goto: [ARP, L3]}
        ARP:
        L3:
          lookup: L2
          config:
            gateways:
              - {vlan: 10, address: 10.0.1.1/24}
              - {vlan: 20, address: 10.0.2.1/24}
              - {vlan: 99, address: 10.0.9.1/24}
      """;

  @Test
  void aPacketIsRoutedOnceWhereItsVlanBegins() {
    TestNetwork net = new TestNetwork(CHAIN);
    net.broadcast("web");
    assertThat(net.send("pc", net.udp("pc", ROUTER, "web", 9))).containsExactly("web");
    byte[] frame = net.frameAt("web");
    assertThat(Ethernet.source(frame)).isEqualTo(ROUTER);
    assertThat(Ipv4.ttl(frame, IP)).isEqualTo(63);
    assertThat(net.send("web", Frames.echo(frame))).containsExactly("pc");
  }

  @Test
  void aFailureMayLeaveOnlyAPrunedTrunk() {
    TestNetwork net = new TestNetwork(campusWith("[20]}", "[20], \"A:C\": [10]}"));
    net.link("A", "B", false);
    assertThat(net.send("a1", net.udp("a1", ROUTER, "b2", 9))).contains("b2");
    net.link("A", "C", false);
    assertThat(net.send("a1", net.udp("a1", ROUTER, "b2", 9))).isEmpty();
  }

  @Test
  void aRelayTakesAParallelLinkThatIsUp() {
    TestNetwork net =
        new TestNetwork(CHAIN.replace("{between: [A, B]}", "{between: [A, B]}, {between: [A, B]}"));
    List<Integer> ports =
        net.controller.view().allPorts().stream()
            .filter(port -> port.switchName().equals("A") && !port.edge())
            .map(Port::number)
            .toList();
    var _ = net.controller.portStatus("A", ports.getFirst(), false, 0);
    assertThat(net.controller.desired("A").flows())
        .filteredOn(flow -> flow.table() == net.fabric.apps().apps().getLast().table())
        .flatMap(Flow::actions)
        .contains(new Action.Output(ports.getLast()))
        .doesNotContain(new Action.Output(ports.getFirst()));
  }

  @Test
  void aHostCannotPassForARelay() {
    TestNetwork net = new TestNetwork(CHAIN);
    byte[] frame = net.udp("pc", ROUTER, "web", 9);
    Ethernet.setSource(frame, Relays.source(0).bits());
    assertThat(net.send("pc", frame)).isEmpty();
  }

  @Test
  void sitesThatNoRoutedVlanJoinsGetAWarningAndRouteTheirOwn() {
    TestNetwork net =
        new TestNetwork(
            CHAIN
                    .replace("- {vlan: 99", "# {vlan: 99")
                    .replace("db, on: D, ip: 10.0.2.9", "db, on: D, ip: 10.0.3.9")
                    .replace("db: 20", "db: 30")
                + "        - {vlan: 30, address: 10.0.3.1/24}\n");

    assertThat(net.send("web", net.udp("web", ROUTER, "db", 9))).containsExactly("db");
    assertThat(net.send("pc", net.udp("pc", ROUTER, "db", 9))).isEmpty();
    net.apply(net.controller.advance(0));
    assertThat(net.warnings)
        .doesNotHaveDuplicates()
        .anyMatch(each -> each.contains("the link B-C, which does not carry VLAN 10 or 20 or 30"));
  }

  @Test
  void aTrunkThatCutsARoutedVlanInTwoIsRefused() {
    assertThatThrownBy(() -> new TestNetwork(CHAIN.replace("db, on: D", "db, on: A")))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("the link A-B, which does not carry VLAN 20");
  }
}
