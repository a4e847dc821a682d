package io.quorate.fabric.apps;

import static io.quorate.fabric.controller.TestNetwork.CAMPUS;
import static io.quorate.fabric.controller.TestNetwork.ROUTER;
import static io.quorate.fabric.controller.TestNetwork.campusWith;
import static io.quorate.fabric.controller.TestNetwork.campusWithApp;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.controller.TestNetwork;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Dhcp;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchapp.AddressLease;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Reaction;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the shipped apps leave to users' apps and files, in every release. */
final class UsersAppsTest {

  /** Passes on the methods that e45452b7 had, and stores a value of its own. */
  private abstract static class Wrapper<C extends Record> implements SwitchApp<C> {
    private final SwitchApp<C> inner;

    Wrapper(SwitchApp<C> inner) {
      this.inner = inner;
    }

    @Override
    public List<String> names() {
      return inner.names();
    }

    @Override
    public void entries(Table own, SwitchView now, C config) {
      inner.entries(own, now, config);
    }

    @Override
    public List<String> wants(SwitchView now, C config) {
      return inner.wants(now, config);
    }

    @Override
    public Reaction packetIn(Packet packet, SwitchView now, C config) {
      return inner.packetIn(packet, now, config).put("busy", "yes");
    }

    @Override
    public List<? extends Record> facts(FabricView now, C config) {
      return inner.facts(now, config);
    }
  }

  private static final class WrappedDhcp extends Wrapper<DhcpApp.Config> {
    WrappedDhcp() {
      super(new DhcpApp());
    }
  }

  private static final class WrappedL3 extends Wrapper<L3App.Config> {
    WrappedL3() {
      super(new L3App());
    }
  }

  private record Own(Consumer<Table> filler) implements SwitchApp<SwitchApp.NoConfig> {
    @Override
    public void entries(Table own, SwitchView now, NoConfig config) {
      filler.accept(own);
    }
  }

  private static TestNetwork network(String text, SwitchApp<?> app) {
    return new TestNetwork(
        TestNetwork.parse(text), SwitchApps.shipped().with(app), Store.inMemory());
  }

  private static List<AddressLease> leases(TestNetwork net) {
    long mac = net.mac("laptop");
    Dhcp request =
        Dhcp.of(Dhcp.REQUEST, 7, mac)
            .with(Dhcp.REQUESTED_ADDRESS, Ipv4Address.parse("10.0.1.101"))
            .with(Dhcp.SERVER_ID, Ipv4Address.parse("10.0.1.1"));
    for (Dhcp each : List.of(Dhcp.of(Dhcp.DISCOVER, 7, mac), request)) {
      net.send("laptop", Udp.frame(MacAddress.BROADCAST, mac, 0, -1, 68, 67, each.encode()));
    }
    return net.controller.view().facts(AddressLease.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLeaseIsPublishedOnceWhetherOrNotDhcpIsWrapped(boolean isWrapped) {
    TestNetwork net = network(CAMPUS, isWrapped ? new WrappedDhcp() : new DhcpApp());

    assertThat(leases(net)).hasSize(1);
    assertThat(net.problems).isEmpty();
  }

  @Test
  void aWrappedRouterPublishesTheNeighboursThatItFinds() {
    TestNetwork net = network(campusWith("errors-per-second: 5", "hosts: no"), new WrappedL3());
    net.send("a1", net.udp("a1", ROUTER, "b2", 9));
    net.send("b2", Arp.reply(net.mac("b2"), net.ip("b2"), ROUTER, net.ip("10.0.2.1")));

    assertThat(net.controller.view().facts(Neighbours.Found.class)).hasSize(1);
    assertThat(net.send("a1", net.udp("a1", ROUTER, "b2", 9))).containsExactly("b2");
    assertThat(net.problems).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0x2000000000000000", "0x4000000000000000", "0xffffffffffffffff"})
  void allOfMetadataIsTheUsers(String value) {
    String text =
        campusWith(
            "classifier: {table: 0, goto: VLAN}",
            "classifier: {table: 0, goto: Own}\n  Own: {table: 5, goto: VLAN}");
    TestNetwork net =
        network(
            text,
            new Own(own -> own.add(100, "ip", "set_field:" + value + "->metadata", own.next())));

    assertThat(leases(net)).hasSize(1);
    assertThat(net.send("a1", net.udp("a1", ROUTER, "b2", 9))).contains("b2");
    assertThat(net.controller.desired("A").flows())
        .filteredOn(flow -> flow.table() != 5)
        .noneMatch(flow -> flow.toString().contains("metadata"));
  }

  private static final String BESIDE_PAXOS =
      """
      fabric: both
      paxos: {members: [A]}
      switches: [A]
      hosts: [{client: c1, on: A}, {service-host: h1, on: A}]
      pipeline:
        Own: {goto: admission}
        admission: {goto: [ordering, forwarding]}
        ordering: {goto: forwarding}
        forwarding: {terminates: yes, goto: L2}
        L2: {goto: [ARP, L3]}
        ARP:
        L3: {lookup: L2, config: {gateways: [{address: 10.0.0.200/24}]}}
      """;

  private static Own taking(int registers) {
    return new Own(own ->
        IntStream.range(0, registers)
            .forEach(i -> own.add(100 + i, "udp,tp_dst=7", own.register("r" + i).set(1))));
  }

  @ParameterizedTest
  @CsvSource({"true, 12", "false, 10"})
  void theShippedAppsLeaveSoManyRegisters(boolean hasPaxos, int left) {
    String text = hasPaxos ? BESIDE_PAXOS : campusWithApp("Own", "terminates: no");

    assertThat(network(text, taking(left)).problems).isEmpty();
    assertThatThrownBy(() -> network(text, taking(left + 1)))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("no register is left");
  }

  @Test
  void aDnatRuleWithoutARouteGetsOneWarningAndTheOthersWork() {
    TestNetwork net =
        new TestNetwork(
            campusWith("forward: [", "forward: [{from: \"10.0.2.100:80\", to: \"10.0.7.7:80\"}, "));

    assertThat(net.send("a1", net.udp("a1", ROUTER, "10.0.2.100", 53))).contains("c2");
    net.apply(net.controller.advance(0));
    assertThat(net.warnings)
        .containsExactly(
            "app \"DNAT\": L3 has no route to the server 10.0.7.7:80; add a gateway or a route");
  }

  @Test
  void aDnatRuleForAServerOnTheOutsideOfSourceNatGetsAWarning() {
    String outsideOnB =
        campusWith("2.1/24, vlan: 20", "2.1/24, vlan: 20, snat: yes")
            .replace("c2, on: C", "c2, on: B");
    TestNetwork net = new TestNetwork(outsideOnB);

    net.apply(net.controller.advance(0));

    assertThat(net.warnings)
        .singleElement()
        .asString()
        .contains("no route to the server 10.0.2.13:5353 on the inside");
  }
}
