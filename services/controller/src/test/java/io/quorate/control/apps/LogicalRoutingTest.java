package io.quorate.control.apps;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.switchapp.Ip;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LogicalRoutingTest extends CloudScenarios {

  private Machine a() {
    cloud.network("blue", "vxlan", "10.0.0.0/24");
    cloud.network("red", "vxlan", "10.0.1.0/24");
    cloud.router("r", "blue", "red");
    return cloud.vm("a", "blue", 2, "s1");
  }

  @Test
  void theSendersSwitchRoutesAndAnswersPingsWithoutAController() {
    Machine a = a();
    Machine b = cloud.vm("b", "red", 2, "s2");
    cloud.stopController();
    assertThat(a.ping(b.ip())).containsExactly("b: icmp 8/0 10.0.0.2 > 10.0.1.2");
    assertThat(Ipv4.ttl(b.last(), Ipv4.at(b.last()))).isEqualTo(63);
    assertThat(cloud.wires.tunnelled).isOne();
    assertThat(b.answer()).containsExactly("a: icmp 0/0 10.0.1.2 > 10.0.0.2");
    assertThat(a.ping("10.0.1.1")).containsExactly("a: icmp 0/0 10.0.1.1 > 10.0.0.2");
    assertThat(cloud.packetIns).isZero();
  }

  @Test
  void errorsComeFromTheRouterAndPassTheSendersGroups() {
    a();
    cloud.group("g");
    Machine c = cloud.vm("c", "blue", 3, "s1", "g");
    byte[] last = c.datagram("10.0.1.2", 7, 9, 100);
    Ipv4.setTtl(last, Ipv4.at(last), 1);
    assertThat(c.route(last)).containsExactly("c: icmp 11/0 10.0.0.1 > 10.0.0.3");
    assertThat(c.udp("10.5.5.5", 7, 9)).containsExactly("c: icmp 3/0 10.0.0.1 > 10.0.0.3");
    assertThat(c.udp("10.0.1.1", 7, 9)).containsExactly("c: icmp 3/3 10.0.1.1 > 10.0.0.3");
  }

  @Test
  void staticRoutesJoinRoutersAndACircleOfThemEnds() {
    Machine a = a();
    cloud.network("green", "vxlan", "10.0.2.0/24");
    cloud.router("r2", "green");
    cloud.attach("r2", "red", 9);
    cloud.route("r", "10.0.0.0/8", "10.0.1.9");
    cloud.route("r2", "10.0.0.0/8", "10.0.1.1");
    Machine b = cloud.vm("b", "green", 2, "s2");
    assertThat(a.udp(b.ip(), 7, 9)).containsExactly("b: udp 10.0.0.2:7 > 10.0.2.2:9");
    assertThat(b.answer()).containsExactly("a: udp 10.0.2.2:9 > 10.0.0.2:7");
    byte[] circling = a.datagram("10.7.7.7", 7, 9, 100);
    Ipv4.setTtl(circling, Ipv4.at(circling), 8);
    assertThat(a.route(circling)).containsExactly("a: icmp 11/0 10.0.1.9 > 10.0.0.2");
  }

  @Test
  void anAddressOfAPairIsFoundByArpAndFollowsItsAnnouncement() {
    Machine a = a();
    cloud.group("g");
    cloud.rule("in", "g", "ingress");
    Machine b = cloud.vm("b", "red", 2, "s2", "g");
    Machine c = cloud.vm("c", "red", 3, "s3", "g");
    for (String port : List.of("ports/b", "ports/c")) {
      cloud.put(port, "allowed_address_pairs", List.of(Cloud.fields("ip_address", "10.0.1.50")));
    }
    Ip shared = Ip.parse("10.0.1.50");
    b.furtherIps.add(shared);
    assertThat(a.udp("10.0.1.50", 7, 9)).containsExactly("b: udp 10.0.0.2:7 > 10.0.1.50:9");
    cloud.stopController();
    b.furtherIps.clear();
    cloud.send(c, Arp.request(c.mac.bits(), shared.bits(), shared.bits()));
    assertThat(a.udp("10.0.1.50", 7, 9)).containsExactly("c: udp 10.0.0.2:7 > 10.0.1.50:9");
  }

  @Test
  void theAddressOfADeletedPortIsNotRemembered() {
    Machine a = a();
    Machine b = cloud.vm("b", "red", 2, "s1");
    assertThat(b.udp(a.ip(), 7, 9)).hasSize(1);
    cloud.unplug(b);
    cloud.remove("ports/b");
    cloud.group("g");
    cloud.rule("in", "g", "ingress");
    cloud.vm("heir", "red", 3, "s2", "g").furtherIps.add(b.address.ip());
    cloud.put("ports/heir", "allowed_address_pairs", List.of(Cloud.fields("ip_address", b.ip())));
    assertThat(a.udp(b.ip(), 7, 9)).containsExactly("heir: udp 10.0.0.2:7 > 10.0.1.2:9");
  }

  @Test
  void subnetsOfOneNetworkReachEachOtherThroughTheRouter() {
    Machine a = a();
    cloud.subnet("second", "blue", "240.0.0.0/24");
    cloud.attach("r", "second", 1);
    Machine b = cloud.vm("b", "second", 2, "s2");
    assertThat(a.udp(b.ip(), 7, 9)).containsExactly("b: udp 10.0.0.2:7 > 240.0.0.2:9");
    assertThat(b.answer()).containsExactly("a: udp 240.0.0.2:9 > 10.0.0.2:7");
    assertThat(a.udp("224.0.0.9", 7, 9)).isEmpty();
    assertThat(a.udp("255.255.255.255", 7, 9)).isEmpty();
  }

  @Test
  void theLongestPrefixWinsInAnyOrder() {
    Machine a = a();
    List<Object> routes = new ArrayList<>();
    for (int length : List.of(16, 8, 24)) {
      Machine hop = cloud.vm("by" + length, "red", length, "s2");
      routes.add(Cloud.fields("destination", "10.0.0.0/" + length, "nexthop", hop.ip()));
    }
    cloud.put("routers/r", "routes", routes);
    assertThat(a.udp("10.0.9.9", 7, 9)).containsExactly("by16: udp 10.0.0.2:7 > 10.0.9.9:9");
    assertThat(a.udp("10.9.9.9", 7, 9)).containsExactly("by8: udp 10.0.0.2:7 > 10.9.9.9:9");
    assertThat(cloud.vm("b", "red", 2, "s2").udp(a.ip(), 7, 9))
        .containsExactly("a: udp 10.0.1.2:7 > 10.0.0.2:9");
  }

  @Test
  void aRouterIsInOnePlaceInAPhysicalNetwork() {
    Machine a = a();
    int vlan = cloud.network("rack", "vlan", "10.0.5.0/24");
    cloud.attach("r", "rack", 1);
    Machine server = cloud.machine("server", "rack", 9);
    server.vlan = vlan;
    for (String place : List.of("s1", "s2", "s3")) {
      cloud.plug(a, place);
      Machine b = cloud.vm("b" + place, "rack", 20 + place.charAt(1), place);
      assertThat(server.resolve("10.0.5.1")).hasSize(1);
      assertThat(server.udp(a.ip(), 7, 9)).containsExactly("a: udp 10.0.5.9:7 > 10.0.0.2:9");
      assertThat(a.answer()).containsOnlyOnce("server: udp 10.0.0.2:9 > 10.0.5.9:7");
      assertThat(b.udp(a.ip(), 7, 9)).hasSize(1);
      assertThat(a.answer()).singleElement().asString().startsWith(b.id);
    }
  }
}
