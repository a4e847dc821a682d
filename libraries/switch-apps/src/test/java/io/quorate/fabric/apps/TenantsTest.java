package io.quorate.fabric.apps;

import static io.quorate.fabric.apps.Frames.IP;
import static io.quorate.fabric.apps.Frames.PAYLOAD;
import static io.quorate.fabric.controller.TestNetwork.ROUTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.controller.TestNetwork;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Dhcp;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchapp.Ip;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two tenants with the same addresses, and source NAT to an outside that they share. */
final class TenantsTest {

  private static final String TENANTS =
      """
      fabric: tenants
      switches: [A, B]
      links: [{between: [A, B]}]
      hosts:
        - {hosts: [blue, red], on: A, ip: dhcp}
        - {host: bluepc, on: A, ip: 10.0.1.11/24}
        - {host: redpc, on: B, ip: 10.0.1.11/24}
        - {host: blueweb, on: A, ip: 10.0.2.8/24}
        - {host: redweb, on: B, ip: 10.0.2.8/24}
        - {host: isp, on: B, ip: 203.0.113.1/24}
      pipeline:
        classifier: {goto: VLAN}
        VLAN:
          goto: [DHCP, DNAT]
          config:
            access: {blue: 10, bluepc: 10, blueweb: 20, red: 11, redpc: 11, redweb: 21, isp: 99}
        DHCP:
          goto: L2
          config:
            pools:
              - {vlan: 10, server: 10.0.1.1/24, range: 10.0.1.100-100}
              - {vlan: 11, server: 10.0.1.1/24, range: 10.0.1.100-100}
        DNAT:
          goto: L2
          config:
            forward:
              - {tenant: blue, protocol: udp, from: "203.0.113.2:53", to: "10.0.2.8:5353"}
              - {tenant: red, protocol: udp, from: "203.0.113.9:53", to: "10.0.2.8:5353"}
              - {tenant: red, protocol: udp, from: "10.0.9.9:53", to: "10.0.2.8:53"}
        L2: {goto: [ARP, L3]}
        ARP:
        L3:
          lookup: L2
          config:
            gateways:
              - {tenant: blue, vlan: 10, address: 10.0.1.1/24}
              - {tenant: blue, vlan: 20, address: 10.0.2.1/24}
              - {tenant: blue, vlan: 99, address: 203.0.113.2/24, snat: yes}
              - {tenant: red, vlan: 11, address: 10.0.1.1/24}
              - {tenant: red, vlan: 21, address: 10.0.2.1/24}
              - {tenant: red, vlan: 99, address: 203.0.113.3/24, snat: yes}
            routes:
              - {tenant: blue, to: 0.0.0.0/0, via: 203.0.113.1}
              - {tenant: red, to: 0.0.0.0/0, via: 203.0.113.1}
      """;

  private static final String FAR = "198.51.100.7";

  private TestNetwork net = start(TENANTS);

  private static TestNetwork start(String text) {
    TestNetwork net = new TestNetwork(text);
    net.fabric.hosts().forEach(host -> net.broadcast(host.name()));
    return net;
  }

  private List<String> route(String from, String to, int port) {
    return net.send(from, net.udp(from, ROUTER, to, port));
  }

  private int lease(String host) {
    Dhcp request =
        Dhcp.of(Dhcp.REQUEST, 1, net.mac(host))
            .with(Dhcp.REQUESTED_ADDRESS, net.ip("10.0.1.100"))
            .with(Dhcp.SERVER_ID, net.ip("10.0.1.1"));
    net.send(host, Udp.frame(MacAddress.BROADCAST, net.mac(host), 0, -1, 68, 67, request.encode()));
    return Objects.requireNonNull(Dhcp.ofFrame(net.frameAt(host))).type();
  }

  @Test
  void eachTenantHasItsOwnHostsLeasesAndNeighbours() {
    assertThat(List.of(lease("blue"), lease("red"))).containsOnly(Dhcp.ACK);
    for (String tenant : List.of("blue", "red")) {
      String web = tenant + "web";
      assertThat(route(tenant + "pc", "10.0.2.8", 9)).containsExactly(web);
      assertThat(route(web, "10.0.1.100", 9)).containsExactly(tenant);
      assertThat(route(tenant + "pc", "10.0.2.77", 9)).containsExactly(web);
      assertThat(Arp.at(net.frameAt(web))).isPositive();
      byte[] reply = Arp.reply(net.mac(web), net.ip("10.0.2.77"), ROUTER, net.ip("10.0.2.1"));
      assertThat(net.send(web, reply)).containsExactly(web);
    }
    assertThat(route("redpc", "10.0.9.9", 53)).containsExactly("redweb");
    assertThat(route("bluepc", "10.0.9.9", 53)).containsExactly("isp");
  }

  @Test
  void oneAddressTwiceInOneVlanIsRefused() {
    assertThatThrownBy(() -> start(TENANTS.replace("redpc: 11", "redpc: 10")))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("hosts bluepc and redpc both have 10.0.1.11 in VLAN 10");
  }

  @Test
  void repliesFindTheirSendersWithoutTheController() {
    net.cut.addAll(List.of("A", "B"));
    List<String> senders = List.of("bluepc", "blueweb", "redpc");
    List<byte[]> outside = new ArrayList<>();
    for (String sender : senders) {
      assertThat(route(sender, FAR, 53)).containsExactly("isp");
      outside.add(net.frameAt("isp"));
    }
    assertThat(outside.stream().map(Frames::of))
        .containsExactly(
            "203.0.113.2:4000 > 198.51.100.7:53",
            "203.0.113.2:4001 > 198.51.100.7:53",
            "203.0.113.3:4000 > 198.51.100.7:53");
    for (int i = 0; i < senders.size(); i++) {
      String sender = senders.get(i);
      assertThat(net.send("isp", Frames.echo(outside.get(i)))).containsExactly(sender);
      assertThat(Frames.of(net.frameAt(sender)))
          .isEqualTo(FAR + ":53 > " + new Ip(net.ip(sender)) + ":4000");
    }
  }

  @Test
  void nothingComesInUnaskedAndNothingLeavesUntranslated() {
    assertThat(route("isp", "10.0.2.8", 5353)).isEmpty();
    assertThat(route("isp", "10.0.9.9", 53)).isEmpty();
    assertThat(route("isp", "203.0.113.3", 4000)).containsExactly("isp");
    assertThat(Frames.of(net.frameAt("isp"))).startsWith("203.0.113.3 about");
    byte[] stray =
        Icmp.echoRequest(net.mac("redpc"), ROUTER, net.ip(FAR), net.ip("redpc"), 1, 1, new byte[0]);
    assertThat(net.send("redpc", Icmp.echoReply(stray, IP, PAYLOAD))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"203.0.113.2, blueweb", "203.0.113.9, redweb"})
  void aForwardedPortIsOpenToTheOutside(String address, String server) {
    assertThat(route("isp", address, 53)).containsExactly(server);
    byte[] request = net.frameAt(server);
    net.send(server, Icmp.portUnreachable(request, IP));
    assertThat(Frames.of(net.frameAt("isp")))
        .isEqualTo(address + " about 203.0.113.1:4000 > " + address + ":53");
    net.send(server, Frames.echo(request));
    assertThat(Frames.of(net.frameAt("isp"))).isEqualTo(address + ":53 > 203.0.113.1:4000");
    net.send("isp", Icmp.portUnreachable(net.frameAt("isp"), IP));
    assertThat(Frames.of(net.frameAt(server))).endsWith("about 10.0.2.8:5353 > 203.0.113.1:4000");
  }

  @Test
  void aRunningStreamFollowsAChangedOutsideAddress() {
    route("redpc", FAR, 53);
    net.apply(
        net.controller.reconfigure(TestNetwork.parse(TENANTS.replace("113.3/", "113.4/")), 0));
    route("redpc", FAR, 53);
    assertThat(Frames.of(net.frameAt("isp"))).startsWith("203.0.113.4:");
  }

  @Test
  void errorsCrossInBothDirections() {
    route("bluepc", FAR, 53);
    byte[] request = net.frameAt("isp");
    net.send("isp", Icmp.routerError(request, IP, net.ip("isp"), Icmp.TIME_EXCEEDED, 0));
    assertThat(Frames.of(net.frameAt("bluepc")))
        .isEqualTo("203.0.113.1 about 10.0.1.11:4000 > 198.51.100.7:53");
    byte[] last = Frames.echo(request);
    Ipv4.setTtl(last, IP, 1);
    net.send("isp", last);
    assertThat(Frames.of(net.frameAt("isp")))
        .isEqualTo("203.0.113.2 about 198.51.100.7:53 > 203.0.113.2:4000");
  }

  @Test
  void packetsWaitForArpOnBothSides() {
    net = start(TENANTS.replace("gateways:", "hosts: no\n      gateways:"));
    route("bluepc", FAR, 53);
    net.send("isp", Arp.reply(net.mac("isp"), net.ip("isp"), ROUTER, net.ip("203.0.113.2")));
    assertThat(net.send("isp", Frames.echo(net.frameAt("isp")))).containsExactly("blue", "bluepc");
    net.send("bluepc", Arp.reply(net.mac("bluepc"), net.ip("bluepc"), ROUTER, net.ip("10.0.1.1")));
    assertThat(Frames.of(net.frameAt("bluepc"))).isEqualTo("198.51.100.7:53 > 10.0.1.11:4000");
  }

  @Test
  void withoutVlansTheOutsideIsThePortsOfItsHosts() {
    net =
        start(
            """
            fabric: home
            switches: [A, B]
            links: [{between: [A, B]}]
            hosts: [{host: pc, on: A, ip: 10.0.1.11}, {host: isp, on: B, ip: 203.0.113.1}]
            pipeline:
              classifier: {goto: L2}
              L2: {goto: [ARP, L3]}
              ARP:
              L3: {lookup: L2, config: {gateways: [address: 10.0.1.1/24, {address: 203.0.113.2/24, snat: yes}]}}
            """);
    route("pc", "isp", 53);
    assertThat(Frames.of(net.frameAt("isp"))).isEqualTo("203.0.113.2:4000 > 203.0.113.1:53");
    assertThat(net.send("isp", Frames.echo(net.frameAt("isp")))).containsExactly("pc");
    assertThat(route("isp", "pc", 53)).isEmpty();
  }
}
