package io.quorate.control.apps;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Mac;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class SecurityGroupsTest extends CloudScenarios {

  private final Machine client = client();
  private final Machine server = cloud.vm("server", "blue", 3, "s1", "servers");

  private Machine client() {
    cloud.network("blue", "vxlan", "10.0.0.0/24");
    cloud.group("clients");
    cloud.group("servers");
    return cloud.vm("client", "blue", 2, "s1", "clients");
  }

  @Test
  void aPortSendsOnlyFromItsOwnAddressesAndItsPairs() {
    cloud.rule("in", "servers", "ingress");
    Mac other = Mac.parse("02:00:00:00:00:07");
    Function<Mac, List<String>> sendAs =
        mac ->
            client.route(
                Udp.frame(
                    0,
                    mac.bits(),
                    Ip.parse("10.0.7.7").bits(),
                    server.address.ip().bits(),
                    7,
                    9,
                    new byte[32]));
    assertThat(sendAs.apply(client.mac)).isEmpty();
    assertThat(client.udp(server.ip(), 67, 68)).isEmpty();
    cloud.send(
        client, Arp.reply(client.mac.bits(), Ip.parse("10.0.0.1").bits(), server.mac.bits(), 0));
    assertThat(cloud.receivers()).isEmpty();
    cloud.put(
        "ports/client",
        "allowed_address_pairs",
        List.of(Cloud.fields("ip_address", "10.0.7.0/24", "mac_address", other.toString())));
    assertThat(sendAs.apply(client.mac)).isEmpty();
    assertThat(sendAs.apply(other)).hasSize(1);
    byte[] back = server.datagram("10.0.7.7", 9, 7, 100);
    Ethernet.setDestination(back, other.bits());
    assertThat(cloud.send(server, back)).containsExactly("client: udp 10.0.0.3:9 > 10.0.7.7:7");
  }

  @Test
  void aRangeAllowsExactlyItsPortsAndTheirAnswers() {
    cloud.rule(
        "web",
        "servers",
        "ingress",
        "protocol",
        "6",
        "port_range_min",
        1003,
        "port_range_max",
        1030);
    for (int port = 1000; port < 1034; port++) {
      assertThat(client.syn(server.ip(), port))
          .as("port " + port)
          .hasSize(port >= 1003 && port <= 1030 ? 1 : 0);
    }
    assertThat(client.udp(server.ip(), 7, 1010)).isEmpty();
    cloud.remove("security_group_rules/servers-out");
    client.syn(server.ip(), 1010);
    assertThat(server.answer()).containsExactly("client: tcp 10.0.0.3:1010 > 10.0.0.2:40000");
    assertThat(server.syn(client.ip(), 1010)).isEmpty();
  }

  @Test
  void icmpRulesNameATypeAndIpv6RulesAllowNothing() {
    cloud.rule("six", "servers", "ingress", "ethertype", "IPv6", "remote_ip_prefix", "::/0");
    cloud.rule("in", "servers", "ingress", "protocol", "icmp", "port_range_min", 13);
    assertThat(client.ping(server.ip())).isEmpty();
    cloud.put("security_group_rules/in", "port_range_min", 8, "port_range_max", 0);
    assertThat(client.ping(server.ip())).hasSize(1);
    assertThat(server.answer()).containsExactly("client: icmp 0/0 10.0.0.3 > 10.0.0.2");
  }

  @Test
  void rulesFollowTheMembersOfRemoteGroups() {
    cloud.rule("peers", "servers", "ingress", "remote_group_id", "servers");
    cloud.rule("clients", "servers", "ingress", "remote_group_id", "clients");
    cloud.rule("office", "servers", "ingress", "remote_ip_prefix", "10.0.0.16/28");
    Machine stranger = cloud.vm("stranger", "blue", 4, "s2");
    assertThat(stranger.udp(server.ip(), 7, 9)).isEmpty();
    assertThat(client.udp(server.ip(), 7, 9)).hasSize(1);
    assertThat(cloud.vm("peer", "blue", 5, "s2", "servers").udp(server.ip(), 7, 9)).hasSize(1);
    assertThat(cloud.vm("office", "blue", 17, "s3").udp(server.ip(), 7, 9)).hasSize(1);
    cloud.group("others");
    cloud.put("ports/client", "security_groups", List.of("others"));
    assertThat(client.udp(server.ip(), 7, 9)).isEmpty();
  }

  @Test
  void removingARuleEndsItsConnectionsInBothDirectionsAndNoOthers() {
    cloud.rule(
        "nine", "servers", "ingress", "protocol", "udp", "port_range_min", 9, "port_range_max", 9);
    cloud.rule(
        "ten", "servers", "ingress", "protocol", "udp", "port_range_min", 10, "port_range_max", 10);
    for (int port : List.of(9, 10)) {
      client.udp(server.ip(), 7, port);
      assertThat(server.answer()).hasSize(1);
    }
    cloud.remove("security_group_rules/nine");
    assertThat(client.udp(server.ip(), 7, 9)).isEmpty();
    assertThat(server.udp(client.ip(), 9, 7)).isEmpty();
    assertThat(server.udp(client.ip(), 10, 7)).hasSize(1);
  }

  @Test
  void aPortInheritsNoConnectionsWithItsNumber() {
    assertThat(client.udp(cloud.vm("far", "blue", 4, "s2").ip(), 7, 9)).hasSize(1);
    int number = client.ofport;
    cloud.unplug(client);
    cloud.network("red", "vxlan", "10.0.0.0/24");
    Machine heir = cloud.vm("heir", "red", 2, "s1", "clients");
    Machine far = cloud.vm("red-far", "red", 4, "s2");
    assertThat(heir.ofport).isEqualTo(number);
    assertThat(far.udp(heir.ip(), 9, 7)).isEmpty();
    assertThat(heir.udp(far.ip(), 7, 9)).hasSize(1);
    assertThat(far.answer()).containsExactly("heir: udp 10.0.0.4:9 > 10.0.0.2:7");
  }

  @Test
  void eachReceiverOfABroadcastAppliesItsOwnGroups() {
    cloud.rule("in", "servers", "ingress");
    cloud.vm("closed", "blue", 4, "s1", "clients");
    cloud.vm("second", "blue", 5, "s1", "servers");
    byte[] frame = client.datagram("10.0.0.255", 7, 9, 100);
    Ethernet.setDestination(frame, MacAddress.BROADCAST);
    cloud.send(client, frame);
    assertThat(cloud.receivers()).containsExactly("server", "second");
  }
}
