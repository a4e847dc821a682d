package io.quorate.fabric.apps;

import static io.quorate.fabric.apps.Frames.IP;
import static io.quorate.fabric.apps.Frames.PAYLOAD;
import static io.quorate.fabric.controller.TestNetwork.CAMPUS;
import static io.quorate.fabric.controller.TestNetwork.ROUTER;
import static io.quorate.fabric.controller.TestNetwork.campusWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.controller.TestNetwork;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.BigEndian;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Tcp;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where DNAT applies, when it forgets a connection, and what it does to ICMP errors. */
final class DnatAppTest {

  private static final String VIRTUAL = "10.0.2.100";

  private TestNetwork net = start(CAMPUS);

  private static TestNetwork start(String text) {
    TestNetwork net = new TestNetwork(text);
    List.of("a1", "b2", "c2").forEach(net::broadcast);
    return net;
  }

  private static TestNetwork withTcp() {
    return start(campusWith("forward: [{protocol: udp,", "connections: 3\n      forward: [{"));
  }

  private static byte[] withFlags(byte[] segment, int flags) {
    Ethernet.setDestination(segment, ROUTER);
    BigEndian.put8(segment, PAYLOAD + 13, flags);
    Tcp.fillChecksum(segment, IP, PAYLOAD);
    return segment;
  }

  private void client(int port, int flags) {
    net.send(
        "a1", withFlags(Tcp.syn(net.mac("a1"), net.ip("a1"), net.ip(VIRTUAL), port, 53, 1), flags));
  }

  /** True if the client sees the virtual address. */
  private boolean server(int port, int flags) {
    net.send(
        "c2", withFlags(Tcp.syn(net.mac("c2"), net.ip("c2"), net.ip("a1"), 5353, port, 1), flags));
    return Frames.of(net.frameAt("a1")).startsWith(VIRTUAL + ":53 ");
  }

  @Test
  void onlyWhatIsSentToTheRouterInARoutedVlanIsTranslated() {
    net = start(campusWith("b1: 10", "b1: 30"));
    byte[] isolated = net.udp("guest", net.mac("b1"), VIRTUAL, 53);
    net.send("guest", isolated);
    assertThat(net.frameAt("b1")).isEqualTo(isolated);
    assertThat(net.send("guest", Arp.request(net.mac("guest"), net.ip("guest"), net.ip(VIRTUAL))))
        .containsExactly("b1");
    byte[] bridged = net.udp("a1", net.mac("c1"), VIRTUAL, 53);
    net.send("a1", bridged);
    assertThat(net.frameAt("c1")).isEqualTo(bridged);

    net.send("a1", net.udp("a1", ROUTER, VIRTUAL, 53));
    byte[] lookalike = Frames.echo(net.frameAt("c2"));
    Ethernet.putHeader(lookalike, net.mac("guest"), net.mac("b1"), Ethernet.TYPE_IPV4);
    net.send("b1", lookalike);
    assertThat(net.frameAt("guest")).isEqualTo(lookalike);
  }

  @Test
  void dnatMayComeBeforeTheVlanApp() {
    net =
        start(
            campusWith("goto: VLAN", "goto: DNAT")
                .replace("goto: [DHCP, DNAT]", "goto: DHCP")
                .replace("table: 14\n    goto: L2", "table: 5\n    goto: VLAN"));
    net.send("a1", net.udp("a1", ROUTER, VIRTUAL, 53));
    net.send("c2", Frames.echo(net.frameAt("c2")));
    assertThat(Frames.of(net.frameAt("a1"))).isEqualTo("10.0.2.100:53 > 10.0.1.11:4000");
  }

  @ParameterizedTest
  @ValueSource(strings = {"closed", "refused", "reset"})
  void aConnectionThatHasEndedMakesRoom(String end) {
    net = withTcp();
    for (int port = 1; port <= 10; port++) {
      client(port, Tcp.SYN);
      assertThat(server(port, end.equals("refused") ? Tcp.RST : Tcp.SYN | Tcp.ACK)).isTrue();
      if (end.equals("closed")) {
        client(port, Tcp.FIN | Tcp.ACK);
        assertThat(server(port, Tcp.FIN | Tcp.ACK)).isTrue();
        client(port, Tcp.ACK);
      } else if (end.equals("reset")) {
        client(port, Tcp.RST);
        assertThat(Frames.of(net.frameAt("c2"))).endsWith("> 10.0.2.13:5353");
      }
      net.pass(1);
    }
  }

  @Test
  void openAndHalfClosedConnectionsStayUpToTheLimit() {
    net = withTcp();
    IntStream.rangeClosed(1, 4).forEach(port -> client(port, Tcp.SYN));
    client(1, Tcp.FIN | Tcp.ACK);
    net.pass(299);
    assertThat(IntStream.rangeClosed(1, 4).filter(port -> server(port, Tcp.ACK)))
        .containsExactly(1, 2, 3);
  }

  @Test
  void errorsQuoteWhatTheirReceiverSent() {
    net.send("a1", net.udp("a1", ROUTER, VIRTUAL, 53));
    byte[] request = net.frameAt("c2");
    net.send("c2", Icmp.unreachable(request, IP, Icmp.CODE_FRAGMENTATION_NEEDED, 1400));
    assertThat(Frames.of(net.frameAt("a1")))
        .isEqualTo("10.0.2.100 about 10.0.1.11:4000 > 10.0.2.100:53");
    net.send("c2", Frames.echo(request));
    net.send("a1", Icmp.portUnreachable(net.frameAt("a1"), IP));
    assertThat(Frames.of(net.frameAt("c2")))
        .isEqualTo("10.0.1.11 about 10.0.2.13:5353 > 10.0.1.11:4000");

    net.send("b2", net.udp("b2", ROUTER, "c2", 5353));
    net.send("c2", Icmp.portUnreachable(net.frameAt("c2"), IP));
    assertThat(Frames.of(net.frameAt("b2")))
        .isEqualTo("10.0.2.13 about 10.0.2.12:4000 > 10.0.2.13:5353");
  }

  @Test
  void theRoutersOwnErrorIsTranslatedToo() {
    net = start(campusWith("10.0.2.13:5353", "10.0.2.77:5353"));
    net.send("a1", net.udp("a1", ROUTER, VIRTUAL, 53));
    IntStream.range(0, 3).forEach(_ -> net.pass(1));
    assertThat(Frames.of(net.frameAt("a1")))
        .isEqualTo("10.0.2.100 about 10.0.1.11:4000 > 10.0.2.100:53");
  }
}
