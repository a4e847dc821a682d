package io.quorate.fabric.apps;

import static io.quorate.fabric.controller.TestNetwork.CAMPUS;
import static io.quorate.fabric.controller.TestNetwork.ROUTER;
import static io.quorate.fabric.controller.TestNetwork.campusWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.controller.TestNetwork;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Classifier, VLAN, L2 and ARP. */
final class BridgingTest {

  private final TestNetwork net = new TestNetwork(CAMPUS);

  private byte[] from(long mac) {
    return Udp.frame(MacAddress.BROADCAST, mac, 1, -1, 9, 9, new byte[0]);
  }

  private List<String> ask(String host, String target) {
    return net.send(host, Arp.request(net.mac(host), net.ip(host), net.ip(target)));
  }

  @Test
  void floodsUntilItHasLearnedAndAfterItHasForgotten() {
    net.cut.addAll(List.of("A", "B", "C"));
    assertThat(net.unicast("a1", "c1")).containsExactly("b1", "c1", "laptop");
    assertThat(net.frameAt("c1")).isEqualTo(net.udp("a1", net.mac("c1"), "c1", 9));
    assertThat(net.unicast("c1", "a1")).containsExactly("a1");
    net.pass(299);
    assertThat(net.unicast("a1", "c1")).containsExactly("c1");
    net.pass(2);
    assertThat(net.unicast("a1", "c1")).hasSize(3);
  }

  @Test
  void bridgesWithoutAPipeline() {
    TestNetwork flat = new TestNetwork(CAMPUS.substring(0, CAMPUS.indexOf("pipeline:")));
    assertThat(flat.send("a1", Arp.request(flat.mac("a1"), 1, 2)))
        .hasSize(7)
        .doesNotHaveDuplicates();
    assertThat(flat.unicast("c2", "a1")).containsExactly("a1");
  }

  @Test
  void theClassifierDropsInvalidSourcesAndLinkLocalFrames() {
    assertThat(net.send("a1", from(ROUTER))).isEmpty();
    assertThat(net.send("a1", from(MacAddress.BROADCAST))).isEmpty();
    assertThat(net.send("a1", net.udp("a1", 0x0180c200000eL, "b1", 9))).isEmpty();
  }

  @Test
  void vlansAreSeparateAndTrunksAreTagged() {
    byte[] frame = from(2);
    byte[] tagged = Ethernet.pushTag(frame, Ethernet.TYPE_VLAN, 20);
    assertThat(net.send("c2", frame)).containsExactly("b2", "trunk");
    assertThat(net.frameAt("trunk")).isEqualTo(tagged);
    assertThat(net.send("trunk", tagged)).containsExactly("b2", "c2");
    assertThat(net.frameAt("c2")).isEqualTo(frame);
    assertThat(net.send("a1", tagged)).isEmpty();
    assertThat(net.send("trunk", Ethernet.pushTag(frame, Ethernet.TYPE_VLAN, 10))).isEmpty();
    assertThat(net.unicast("guest", "a1")).isEmpty();
  }

  @Test
  void theNativeVlanIsUntaggedAndAPrunedTrunkIsAvoided() {
    TestNetwork other =
        new TestNetwork(campusWith("[20]}", "[20], \"C:B\": [10]}\n      native: 30"));
    assertThat(other.send("guest", from(2))).containsExactly("trunk");
    assertThat(other.frameAt("trunk")).isEqualTo(from(2));
    assertThat(other.broadcast("c2")).containsExactly("b2", "trunk");
    other.link("A", "C", false);
    assertThat(other.broadcast("c2")).isEmpty();
    assertThat(other.broadcast("c1")).hasSize(3);
  }

  @Test
  void aHostThatMovesIsFoundAfterItAsksForItsGateway() {
    net.broadcast("a1");
    net.send("c1", Arp.request(net.mac("a1"), net.ip("a1"), net.ip("10.0.1.1")));
    assertThat(net.unicast("b1", "a1")).containsExactly("c1");
  }

  @Test
  void aPortLearnsUpToItsLimitAndTakesItsAddressesAlong() {
    for (int mac = 1; mac <= 5; mac++) {
      assertThat(net.send("a1", from(mac))).hasSize(3);
    }
    net.broadcast("guest");
    assertThat(net.learned("A", 16)).hasSize(4);
    net.link("A", "a1", false);
    assertThat(net.learned("A", 16)).hasSize(1);
    net.cut.add("A");
    net.link("A", "a1", true);
    assertThat(net.broadcast("a1")).hasSize(3);
  }

  @Test
  void anyOneLinkMayFail() {
    for (String link : List.of("AB", "BC", "AC", "AB")) {
      net.broadcast("c1");
      net.link(link.substring(0, 1), link.substring(1), false);
      assertThat(net.unicast("a1", "c1")).as(link).containsOnlyOnce("c1");
      net.link(link.substring(0, 1), link.substring(1), true);
      assertThat(net.broadcast("a1")).containsExactly("b1", "c1", "laptop");
    }
  }

  @Test
  void aReturningLinkMakesNoLoopWithSwitchesThatAreCutOff() {
    TestNetwork ring =
        new TestNetwork(
            campusWith("{between: [A, C]}", "{between: [A, D]}, {between: [C, D]}")
                .replace("[A, B, C]", "[A, B, C, D]"));
    ring.link("A", "B", false);
    ring.cut.addAll(List.of("C", "D"));
    ring.link("A", "B", true);
    assertThat(ring.broadcast("a1")).containsExactly("b1", "c1", "laptop");
  }

  @Test
  void arpIsAnsweredOnceForKnownAddressesOfTheSameVlan() {
    net.cut.addAll(List.of("A", "B", "C"));
    assertThat(ask("a1", "10.0.1.1")).containsExactly("a1");
    assertThat(net.frameAt("a1"))
        .isEqualTo(Arp.reply(ROUTER, net.ip("10.0.1.1"), net.mac("a1"), net.ip("a1")));
    assertThat(ask("a1", "c1")).containsExactly("a1");
    assertThat(net.frameAt("a1"))
        .isEqualTo(Arp.reply(net.mac("c1"), net.ip("c1"), net.mac("a1"), net.ip("a1")));
    assertThat(ask("a1", "10.0.1.77")).containsExactly("b1", "c1", "laptop");
    assertThat(ask("guest", "10.0.1.1")).isEmpty();
    assertThat(ask("guest", "c1")).isEmpty();
  }

  @Test
  void announcementsAndProbesReachTheOtherHosts() {
    assertThat(ask("a1", "a1")).containsExactly("b1", "c1", "laptop");
    byte[] announcement = Arp.request(net.mac("b1"), net.ip("a1"), net.ip("a1"));
    assertThat(net.send("b1", announcement)).containsExactly("a1", "c1", "laptop");
    for (String probed : List.of("a1", "c1")) {
      byte[] probe = Arp.request(net.mac("a1"), 0, net.ip(probed));
      assertThat(net.send("a1", probe)).containsExactly("b1", "c1", "laptop");
      assertThat(net.frameAt("c1")).isEqualTo(probe);
    }
    assertThat(net.send("a1", Arp.request(net.mac("a1"), 0, net.ip("10.0.1.1"))))
        .containsExactly("a1");
  }

  @Test
  void aPriorityTagLeavesAFrameInItsPortsVlan() {
    byte[] frame = from(2);
    assertThat(net.send("c2", Ethernet.pushTag(frame, Ethernet.TYPE_VLAN, 0xa000)))
        .containsExactly("b2", "trunk");
    assertThat(net.frameAt("b2")).isEqualTo(frame);
    assertThat(net.frameAt("trunk")).isEqualTo(Ethernet.pushTag(frame, Ethernet.TYPE_VLAN, 0xa014));
    byte[] inner = Ethernet.pushTag(frame, Ethernet.TYPE_VLAN, 10);
    assertThat(net.send("trunk", Ethernet.pushTag(inner, Ethernet.TYPE_VLAN, 0))).isEmpty();

    TestNetwork flat = new TestNetwork(CAMPUS.substring(0, CAMPUS.indexOf("pipeline:")));
    flat.send("c2", Ethernet.pushTag(frame, Ethernet.TYPE_VLAN, 0xa000));
    assertThat(flat.frameAt("b2")).isEqualTo(frame);
  }

  @Test
  void aTrunkAdmitsExactlyItsRange() {
    TestNetwork ranged =
        new TestNetwork(
            campusWith("{trunk: [20]}", "{trunk: [11-29, 31], c1: [2-40]}")
                .replace("c1: 10, ", ""));
    assertThat(
            IntStream.rangeClosed(2, 41)
                .filter(vlan ->
                    ranged
                        .send("trunk", Ethernet.pushTag(from(2), Ethernet.TYPE_VLAN, vlan))
                        .contains("c1")))
        .containsExactlyElementsOf(
            IntStream.rangeClosed(11, 31).filter(vlan -> vlan != 30).boxed().toList());
  }
}
