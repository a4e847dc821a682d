package io.quorate.sim.network;

import static io.quorate.sim.network.Campus.MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Link;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.fixture.Rounds;
import io.quorate.sim.HostNode;
import io.quorate.sim.SwitchNode;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Links that flap while the controller's channels are slow or cut. */
final class UpdateOrderTest {

  /** C-D is the reserve. */
  private static final String RING =
      """
      fabric: ring
      switches: [A, B, C, D]
      hosts: [{host: ha, on: A}, {host: hb, on: B}, {host: hc, on: C}, {host: hd, on: D}]
      links: [{between: [A, B]}, {between: [B, C]}, {between: [D, A]}, {between: [C, D]}]
      expect: [{from: all, to: all}]
      """;

  private Network network = started(RING);

  private static Fabric parse(String text) {
    return FabricFile.parse(new TextFile("ring.yaml", text));
  }

  private static Network started(String text) {
    Network network = new Network(parse(text), 1);
    network.powerOn();
    network.settle();
    return network;
  }

  private List<SwitchNode> switches(String... names) {
    return Stream.of(names).map(network::switchNode).toList();
  }

  private void flap(String link) {
    network.cable(link).takeDown();
    network.runFor(20 * MS);
    network.cable(link).bringUp();
  }

  /** Every 100 ms two hosts broadcast, and no node may get the frame twice. */
  private void runWithoutLoop(long timeNs) {
    for (long passed = 0; passed < timeNs; passed += 100 * MS) {
      for (String host : List.of("ha", "hc")) {
        assertThat(broadcast(host))
            .as("the broadcast of %s at %d ns", host, network.simulator().nowNs())
            .doesNotHaveDuplicates();
      }
      network.runFor(100 * MS);
    }
  }

  private void assertAllReached() {
    assertThat(Campus.differences(network)).isEmpty();
  }

  @Test
  void theReserveOpensOnlyAfterTheLinkThatFlappedIsClosed() {
    switches("A", "B").forEach(each -> each.delayController(500 * MS));
    flap("A-B");
    runWithoutLoop(2_000 * MS);
    assertAllReached();
  }

  @Test
  void oneEndThatDoesNotAnswerDelaysNoFailOver() {
    network.switchNode("A").delayController(3_600_000 * MS);
    flap("A-B");
    runWithoutLoop(100 * MS);
    network.cable("A-B").takeDown();
    assertThat(reaches("hc", "hd")).isTrue();
  }

  @Test
  void aLinkStaysClosedInBothDirectionsThoughItsOtherEndHasMissedThat() {
    network.switchNode("B").cutController(true);
    flap("A-B");
    runWithoutLoop(100 * MS);
    switches("C", "D").forEach(each -> each.delayController(300 * MS));
    flap("C-D");
    runWithoutLoop(1_000 * MS);
    assertThat(reaches("hc", "hd")).isTrue();
  }

  @Test
  void theReserveStaysClosedWhileNeitherEndCanBeReached() {
    cutBothEndsAfterTheyReport();
    network.cable("A-B").bringUp();
    runWithoutLoop(1_000 * MS);
    network.switchNode("C").wipeFlows();
    runWithoutLoop(200 * MS);
    network.switchNode("B").cutController(false);
    runWithoutLoop(700 * MS);
    network.cable("A-B").takeDown();
    assertThat(reaches("hc", "hd")).isTrue();
  }

  @Test
  void anAuditDeletesAFlowThatWasAddedBehindTheControllersBack() {
    network.switchNode("A").pipeline().add(new Flow(0, 65_535, 0, 0, 0, Match.ANY, List.of()), 0);
    assertThat(reaches("ha", "hb")).isFalse();
    network.runFor(31_000 * MS);
    assertAllReached();
  }

  @Test
  void aSwitchThatHasLostAllItsLinksIsNotAwaited() {
    cutBothEndsAfterTheyReport();
    network.runFor(200 * MS);
    assertThat(reaches("hc", "hd")).isFalse();
    network.switchNode("A").crash();
    network.runFor(100 * MS);
    assertThat(reaches("hc", "hd")).isTrue();
  }

  private void cutBothEndsAfterTheyReport() {
    switches("A", "B").forEach(each -> each.delayController(100 * MS));
    network.cable("A-B").takeDown();
    network.runFor(150 * MS);
    switches("A", "B").forEach(each -> each.cutController(true));
  }

  private boolean reaches(String from, String to) {
    return broadcast(from).contains(to);
  }

  /** The switches and hosts that pass on or get a host's broadcast, once for each copy. */
  private List<String> broadcast(String from) {
    HostNode host = network.host(from);
    byte[] frame = Udp.frame(MacAddress.BROADCAST, host.mac(), host.ipv4(), -1, 9, 9, new byte[1]);
    return new PathWalk(network, host, frame, null)
        .send(frame, "sent").path().hops().stream()
            .filter(hop -> !hop.results().getFirst().startsWith("dropped"))
            .map(PacketPath.Hop::node)
            .toList();
  }

  @Test
  void aChangedConfigurationClosesBeforeItOpens() {
    switches("A", "B").forEach(each -> each.delayController(200 * MS));
    network.channels().reconfigure(parse(RING.replace("[A, B]}", "[A, B], backup: yes}")));
    runWithoutLoop(600 * MS);
    assertAllReached();
  }

  @Tag("slow")
  @Test
  void noOrderOfFlapsDelaysAndCutsMakesALoop() {
    String mesh =
        RING.replace("D]\nhosts", "D, E, F]\nhosts")
            .replace(
                "links: [", "links: [{between: [A, E]}, {between: [E, F]}, {between: [F, C]}, ");
    for (int seed = 1; seed <= Rounds.of(3); seed++) {
      network = started(mesh);
      SeededRandom random = new SeededRandom(seed);
      List<SwitchNode> nodes = switches("A", "B", "C", "D", "E", "F");
      List<Link> links = network.fabric().description().switchLinks();
      nodes.forEach(each -> each.delayController(random.nextInt(2) * 200L * MS));
      for (int step = 0; step < 20; step++) {
        SwitchNode node = nodes.get(random.nextInt(nodes.size()));
        switch (random.nextInt(4)) {
          case 0 -> node.wipeFlows();
          case 1 -> {
            node.cutController(true);
            network
                .simulator()
                .at(network.simulator().nowNs() + 400 * MS, () -> node.cutController(false));
          }
          default -> flap(links.get(random.nextInt(links.size())).name());
        }
        runWithoutLoop(200 * MS);
      }
      runWithoutLoop(1_500 * MS);
      assertThat(Campus.differences(network)).as("seed " + seed).isEmpty();
    }
  }
}
