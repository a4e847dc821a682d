package io.quorate.sim.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.packet.Ipv4Address;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hosts with aliases, with routes from DHCP, and with the address of another tenant's host. */
final class AddressesTest {

  private static Network started(Fabric fabric) {
    Network network = new Network(fabric, 1);
    network.powerOn();
    network.settle();
    return network;
  }

  @Tag("slow")
  @Test
  void theShippedTenantsReachTheOutsideAndNotEachOther() {
    Network network = started(Campus.shipped("tenants"));
    assertThat(network.host("red1").ipv4()).isEqualTo(network.host("blue1").ipv4());
    assertThat(Campus.differences(network)).isEmpty();
  }

  @Tag("slow")
  @Test
  void withoutSourceNatTheOutsideCannotAnswer() {
    Fabric routed =
        Campus.shipped(
            "tenants",
            "        - {tenant: red, vlan: 99, address: 203.0.113.3/24, snat: yes}\n",
            "",
            "        - {tenant: red, to: 0.0.0.0/0, via: 203.0.113.1}\n",
            "",
            ", snat: yes",
            "");
    assertThat(Campus.differences(started(routed))).contains("blue2 does not reach 198.51.100.7");
  }

  @Tag("slow")
  @Test
  void aClientFollowsTheRoutesOfItsLease() {
    Network network =
        Campus.started(
            "{vlan: 10, server", "{vlan: 10, routes: {to: 172.16.0.0/12, via: 10.0.1.11}, server");
    assertThat(
            Stream.of("172.17.0.1", "172.32.0.1", "10.0.1.7")
                .map(to ->
                    Ipv4Address.format(network.host("h2").config().nextHop(Ipv4Address.parse(to)))))
        .containsExactly("10.0.1.11", "10.0.1.1", "10.0.1.7");
  }

  @Tag("slow")
  @Test
  void anAnnouncementReachesTheHostsOfItsVlan() {
    assertThat(
            new PathTracer(new Network(Campus.edited(), 1))
                .trace("h1", "arp,arp_tpa=h1", false)
                .getFirst()
                .receivers())
        .containsExactlyInAnyOrder("h2", "h3");
  }

  @Test
  void anAliasIsUniqueAndSurvivesWritingTheFile() {
    Fabric fabric = Campus.shipped("tenants");
    assertThat(FabricFile.parse(new TextFile("copy.yaml", FabricFile.write(fabric))))
        .isEqualTo(fabric);
    assertThatThrownBy(
            () -> Campus.shipped("tenants", "aliases: 198.51.100.7", "aliases: 10.0.1.8"))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("the address 10.0.1.8 is already used");
  }
}
