package io.quorate.fabric.apps;

import static io.quorate.fabric.controller.TestNetwork.CAMPUS;
import static io.quorate.fabric.controller.TestNetwork.ROUTER;
import static io.quorate.fabric.controller.TestNetwork.campusWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.controller.TestNetwork;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchapp.Ip;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** L3 and DNAT. */
final class RoutingTest {

  private static final int IP = Ethernet.HEADER_BYTES;
  private static final int PAYLOAD = IP + Ipv4.HEADER_BYTES;

  private final TestNetwork net = new TestNetwork(CAMPUS);

  RoutingTest() {
    List.of("a1", "b2", "c2").forEach(net::broadcast);
  }

  private List<String> route(String from, String to) {
    return net.send(from, net.udp(from, ROUTER, to, 53));
  }

  private byte[] routed(byte[] frame, String to) {
    Ethernet.putHeader(frame, net.mac(to), ROUTER, Ethernet.TYPE_IPV4);
    Ipv4.setTtl(frame, IP, 63);
    return frame;
  }

  private String errorAt(String host) {
    byte[] frame = net.frameAt(host);
    assertThat(Ipv4.checksumVerifies(frame, IP) && Icmp.checksumVerifies(frame, IP, PAYLOAD))
        .isTrue();
    return Icmp.type(frame, PAYLOAD)
        + "/"
        + Icmp.code(frame, PAYLOAD)
        + " from "
        + new Ip(Ipv4.source(frame, IP));
  }

  @Test
  void routesByLongestPrefixAndAnswersEchoWithoutTheController() {
    net.cut.addAll(List.of("A", "B", "C"));
    assertThat(route("a1", "c2")).containsExactly("c2");
    assertThat(net.frameAt("c2")).isEqualTo(routed(net.udp("a1", ROUTER, "c2", 53), "c2"));
    assertThat(route("a1", "172.16.4.1")).containsExactly("b2");
    assertThat(route("a1", "172.16.5.1")).containsExactly("c2");
    byte[] echo =
        Icmp.echoRequest(
            ROUTER, net.mac("a1"), net.ip("a1"), net.ip("10.0.2.1"), 1, 2, new byte[9]);
    net.send("a1", echo);
    assertThat(net.frameAt("a1")).isEqualTo(Icmp.echoReply(echo, IP, PAYLOAD));
  }

  @Test
  void errorsComeFromTheIncomingGatewayAtALimitedRate() {
    byte[] last = net.udp("c2", ROUTER, "a1", 53);
    Ipv4.setTtl(last, IP, 1);
    net.send("c2", last);
    assertThat(errorAt("c2")).isEqualTo("11/0 from 10.0.2.1");
    assertThat(net.frameAt("c2")).endsWith(Arrays.copyOfRange(last, IP, last.length));
    route("a1", "192.0.2.1");
    assertThat(errorAt("a1")).isEqualTo("3/0 from 10.0.1.1");
    route("a1", "10.0.2.1");
    assertThat(errorAt("a1")).isEqualTo("3/3 from 10.0.1.1");
    assertThat(IntStream.range(0, 9).map(_ -> route("a1", "192.0.2.1").size()).sum()).isEqualTo(2);
    net.pass(1);
    assertThat(route("a1", "192.0.2.1")).containsExactly("a1");
  }

  @Test
  void anErrorKeepsTheTypeOfServiceAndFitsIn576Bytes() {
    byte[] large =
        Udp.frame(ROUTER, net.mac("a1"), net.ip("a1"), net.ip("192.0.2.1"), 1, 1, new byte[1000]);
    Ipv4.setTos(large, IP, 0x33);
    net.send("a1", large);
    assertThat(errorAt("a1")).isEqualTo("3/0 from 10.0.1.1");
    assertThat(Ipv4.totalBytes(net.frameAt("a1"), IP)).isEqualTo(576);
    assertThat(Ipv4.tos(net.frameAt("a1"), IP)).isEqualTo(0xd0);
  }

  @Test
  void linkLocalPacketsAreNotRouted() {
    byte[] frame = net.udp("a1", ROUTER, "c2", 53);
    Ipv4.setSource(frame, IP, net.ip("169.254.7.7"));
    assertThat(net.send("a1", frame)).isEmpty();
    assertThat(route("a1", "169.254.7.7")).isEmpty();
  }

  @Test
  void dropsSilentlyWhatMustNotBeRoutedOrAnswered() {
    assertThat(route("guest", "c2")).isEmpty();
    for (String to : List.of("10.0.2.255", "224.0.0.9", "127.0.0.1")) {
      assertThat(route("a1", to)).as(to).isEmpty();
    }
    byte[] inbound =
        Udp.frame(net.mac("a1"), ROUTER, net.ip("192.0.2.1"), net.ip("a1"), 1, 1, new byte[0]);
    assertThat(net.send("a1", Icmp.portUnreachable(inbound, IP))).isEmpty();
  }

  @Test
  void findsASilentHostAndForgetsItWhenItStopsAnswering() {
    byte[] reply = Arp.reply(net.mac("c2"), net.ip("10.0.2.77"), ROUTER, net.ip("10.0.2.1"));
    net.send("c2", reply);
    assertThat(route("a1", "10.0.2.77")).containsExactly("b2", "c2", "trunk");
    assertThat(net.frameAt("c2"))
        .isEqualTo(Arp.request(ROUTER, net.ip("10.0.2.1"), net.ip("10.0.2.77")));
    assertThat(net.send("guest", reply)).isEmpty();
    net.send("c2", reply);
    assertThat(net.frameAt("c2")).isEqualTo(routed(net.udp("a1", ROUTER, "10.0.2.77", 53), "c2"));
    assertThat(net.pass(60)).hasSize(3);
    assertThat(route("b1", "10.0.2.77")).containsExactly("c2");
    IntStream.range(0, 4).forEach(_ -> net.pass(1));

    assertThat(route("a1", "10.0.2.77")).hasSize(3);
    assertThat(net.pass(1)).hasSize(3);
    assertThat(net.pass(1)).hasSize(3);
    net.pass(1);
    assertThat(errorAt("a1")).isEqualTo("3/1 from 10.0.1.1");
    assertThat(net.problems).isEmpty();
  }

  private String replySeenBy(TestNetwork in, String client, long nextHop) {
    in.send(
        "c2",
        Udp.frame(nextHop, in.mac("c2"), in.ip("c2"), in.ip(client), 5353, 4000, new byte[3]));
    byte[] frame = in.frameAt(client);
    assertThat(Udp.isIntact(frame, IP, PAYLOAD)).isTrue();
    return new Ip(Ipv4.source(frame, IP)) + ":" + Udp.sourcePort(frame, PAYLOAD);
  }

  @Test
  void dnatLearnsAtTheClientsSwitchAlsoWithinOneSubnet() {
    net.cut.addAll(List.of("A", "B", "C"));
    route("a1", "10.0.2.100");
    assertThat(net.frameAt("c2")).isEqualTo(routed(net.udp("a1", ROUTER, "c2", 5353), "c2"));
    assertThat(Stream.of("A", "B", "C").map(name -> net.learned(name, 14).size()))
        .containsExactly(1, 0, 0);
    assertThat(replySeenBy(net, "a1", ROUTER)).isEqualTo("10.0.2.100:53");
    route("b2", "10.0.2.100");
    assertThat(replySeenBy(net, "b2", net.mac("b2"))).isEqualTo("10.0.2.100:53");
  }

  @Test
  void dnatEndsWhenTheClientGoesDirectOrTheRuleChanges() {
    route("a1", "10.0.2.100");
    net.send("a1", net.udp("a1", ROUTER, "c2", 5353));
    assertThat(replySeenBy(net, "a1", ROUTER)).isEqualTo("10.0.2.13:5353");
    route("a1", "10.0.2.100");
    net.apply(net.controller.reconfigure(TestNetwork.parse(campusWith("100:53", "101:53")), 0));
    assertThat(net.learned("A", 14)).isEmpty();
  }

  @Test
  void dnatMayLeadStraightToTheRouterInANetworkWithoutVlans() {
    TestNetwork flat =
        new TestNetwork(
            CAMPUS.substring(0, CAMPUS.indexOf("pipeline:"))
                + """
                pipeline:
                  susan: {table: 0, goto: [L2, DNAT, VLAN]}
                  VLAN: {table: 12}
                  L2: {table: 13, terminates: true, goto: [ARP, L3]}
                  DNAT: {table: 15, goto: L3, config: {forward: {protocol: UDP, from: 10.0.2.100:53, to: 10.0.2.13:5353}}}
                  ARP: {table: 16}
                  L3: {table: 17, lookup: L2, config: {gateways: [address: 10.0.1.1/24, address: 10.0.2.1/24]}}
                """);
    for (String client : List.of("a1", "b2")) {
      assertThat(flat.send(client, flat.udp(client, ROUTER, "10.0.2.100", 53)))
          .containsOnlyOnce("c2");
    }
    assertThat(replySeenBy(flat, "a1", ROUTER)).isEqualTo("10.0.2.100:53");
    assertThat(replySeenBy(flat, "b2", flat.mac("b2"))).isEqualTo("10.0.2.100:53");
  }
}
