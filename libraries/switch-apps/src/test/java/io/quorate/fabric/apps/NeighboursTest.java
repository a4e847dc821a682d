package io.quorate.fabric.apps;

import static io.quorate.fabric.controller.TestNetwork.ROUTER;
import static io.quorate.fabric.controller.TestNetwork.campusWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.controller.Store;
import io.quorate.fabric.controller.TestNetwork;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.switchapp.Ip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the router finds its neighbours and keeps track of them. */
final class NeighboursTest {

  private static final String FLOATING = "10.0.2.77";

  private TestNetwork net = new TestNetwork(campusWith("via: 10.0.2.12", "via: " + FLOATING));

  NeighboursTest() {
    List.of("a1", "b2", "c2").forEach(net::broadcast);
  }

  private List<String> route(String from, String to) {
    return net.send(from, net.udp(from, ROUTER, to, 9));
  }

  private List<String> answer(String host, String ip) {
    return net.send(host, Arp.reply(net.mac(host), net.ip(ip), ROUTER, net.ip("10.0.2.1")));
  }

  private void stream(String from, IntFunction<String> to) {
    IntStream.range(0, 2000).forEach(n -> route(from, to.apply(n)));
  }

  @ParameterizedTest
  @ValueSource(strings = {FLOATING, "10.0.2.1", "10.0.2.13", "10.0.2.99", "reply"})
  void anyArpPacketMovesAKnownAddress(String target) {
    route("a1", FLOATING);
    answer("c2", FLOATING);
    int ip = net.ip(FLOATING);
    boolean known = target.equals("10.0.2.1") || target.equals("10.0.2.13");
    byte[] arp =
        target.equals("reply")
            ? Arp.reply(net.mac("b2"), ip, MacAddress.BROADCAST, ip)
            : Arp.request(net.mac("b2"), ip, net.ip(target));
    assertThat(net.send("b2", arp)).isEqualTo(known ? List.of("b2") : List.of("c2", "trunk"));
    assertThat(route("a1", FLOATING)).containsExactly("b2");
    assertThat(route("a1", "172.16.4.1")).containsExactly("b2");
  }

  @Test
  void arpFromAnotherVlanOrForAFilesHostMovesNothing() {
    route("a1", FLOATING);
    answer("c2", FLOATING);
    net.send("guest", Arp.request(net.mac("guest"), net.ip(FLOATING), net.ip(FLOATING)));
    assertThat(route("a1", FLOATING)).containsExactly("c2");
    net.send("b2", Arp.request(net.mac("b2"), net.ip("c2"), net.ip("c2")));
    assertThat(route("a1", "c2")).containsExactly("c2");
  }

  @Test
  void aFloodedPacketMakesTheRouterAskWhereItsReceiverIs() {
    net.pass(301);
    assertThat(route("a1", "c2")).containsExactly("b2", "c2", "trunk");
    net.pass(1);
    assertThat(net.frameAt("c2")).isEqualTo(Arp.request(ROUTER, net.ip("10.0.2.1"), net.ip("c2")));
    answer("c2", "c2");
    assertThat(route("a1", "c2")).containsExactly("c2");
    assertThat(net.pass(1)).isEmpty();
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"10.0.1.77", "172.16.4.1", "192.0.2.1", "10.0.1.1"})
  void aStreamToADeadAddressStarvesNotEvenItsOwnSender(String dead) {
    stream("c2", _ -> dead);
    assertThat(route("c2", "10.0.2.78")).contains("b2");
    assertThat(answer("c2", "10.0.2.78")).containsExactly("c2");
  }

  @Test
  void aScanLeavesRoomForOtherHosts() {
    net =
        new TestNetwork(campusWith("gateways: [", "gateways: [{address: 10.8.0.1/16, vlan: 10}, "));
    stream("a1", n -> new Ip(net.ip("10.8.1.0") + n).toString());
    assertThat(net.send("laptop", net.udp("a1", ROUTER, "10.0.2.78", 9))).contains("c2");
  }

  @Test
  void anAddressThatWasOverrunIsRoutedOnceItAnswers() {
    stream("a1", _ -> FLOATING);
    assertThat(answer("c2", FLOATING)).hasSize(8).containsOnly("c2");
    assertThat(route("a1", FLOATING)).containsExactly("c2");
  }

  @Test
  void neighboursAndLeasesStoredWithoutTenantsAreRead(@TempDir Path directory) throws IOException {
    String head = "quorate app store 1\n";
    Files.writeString(
        directory.resolve("L3.store"),
        head + "neighbour 10.0.2.77\t02:00:0a:00:02:0d\t60000000000\n");
    Files.writeString(
        directory.resolve("DHCP.store"),
        head + "10.0.1.101\tleased 02:00:00:00:00:01 01020000000001\t60000000000\n");
    net = new TestNetwork(net.fabric, SwitchApps.shipped(), Store.onDisk(directory));
    List.of("laptop", "c2").forEach(net::broadcast);
    assertThat(route("a1", FLOATING)).containsExactly("c2");
    assertThat(route("c2", "10.0.1.101")).containsExactly("laptop");
  }
}
