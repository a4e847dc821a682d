package io.quorate.sim.network;

import static io.quorate.sim.network.Campus.MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricBuilder;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.link.Impairment;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.pipeline.PipelineDesign;
import io.quorate.sim.Cable;
import io.quorate.sim.HostCount;
import io.quorate.sim.HostNode;
import io.quorate.sim.Lane;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parallel links, hosts with two links, equal-cost paths and silent failures. */
final class PathsTest {
  private static final int CONNECTIONS = 200;

  private static Network started(Fabric fabric) {
    Network network = new Network(fabric, 1);
    network.powerOn();
    network.settle();
    assertThat(Campus.differences(network)).isEmpty();
    return network;
  }

  private static Network leafSpine(String... edits) {
    return started(Campus.shipped("leaf-spine-plain", edits));
  }

  /** Sends a datagram from each of many ports, and returns how many arrive. */
  private static long stream(Network network, String from, String to) {
    HostNode receiver = network.host(to);
    if (!receiver.isOpen(9)) {
      receiver.listen(9, (_, _, _) -> {});
    }
    long before = receiver.count(HostCount.DATAGRAMS_IN);
    for (int port = 1; port <= CONNECTIONS; port++) {
      network.host(from).send(1000 + port, receiver.ipv4(), 9, new byte[0]);
      network.runFor(MS / 10);
    }
    network.runFor(5 * MS);
    return receiver.count(HostCount.DATAGRAMS_IN) - before;
  }

  /** The frames that a stream adds to each of these links. */
  private static List<Long> load(Network network, String from, String to, String... links) {
    List<Cable> cables = Stream.of(links).map(network::cable).toList();
    List<Long> before = cables.stream().map(PathsTest::frames).toList();
    assertThat(stream(network, from, to)).isEqualTo(CONNECTIONS);
    return IntStream.range(0, links.length)
        .mapToObj(i -> frames(cables.get(i)) - before.get(i))
        .toList();
  }

  private static long frames(Cable cable) {
    return cable.forth().sent() + cable.back().sent();
  }

  @Test
  void parallelLinksAndAHostsTwoLinksShareTheTraffic() {
    Network network = leafSpine("shortest-paths: yes", "shortest-paths: no");

    String[] links = {"L1-P1", "L1-P1.2", "db-L1", "db-L1.2"};
    assertThat(load(network, "b", "db", links)).allMatch(frames -> frames > 70 && frames < 130);
    assertThat(load(network, "db", "b", links)).allMatch(frames -> frames > 70 && frames < 130);
    assertThat(load(network, "b", "db", "L2-P2")).singleElement().matches(frames -> frames < 5);
  }

  @Test
  void everyTierOfEqualPathsIsUsed() {
    FabricBuilder tiers =
        Fabric.builder("tiers")
            .switches("A", "B1", "B2", "C1", "C2", "C3", "C4", "D")
            .hosts("A", "from")
            .hosts("D", "to");
    for (String ends :
        "A-B1 A-B2 B1-C1 B1-C2 B2-C3 B2-C4 C1-D C1-D C2-D C3-D C4-D".split(" ", -1)) {
      tiers.link(ends.split("-", -1)[0], ends.split("-", -1)[1]);
    }
    tiers.pipeline(PipelineDesign.builder().app("L2", app -> app.set("shortest-paths", "yes")));

    assertThat(load(started(tiers.build()), "from", "to", "C1-D", "C1-D.2", "C2-D", "C3-D", "C4-D"))
        .allMatch(frames -> frames > 10 && frames < 75);
  }

  @Test
  void parallelLinksOutsideTheTreeCarryShortestPaths() {
    Network network =
        leafSpine("- between: [L3, P2]", "- between: [L3, P2]\n  - between: [L3, P2]");

    assertThat(load(network, "b", "c", "L3-P2", "L3-P2.2")).allMatch(frames -> frames > 25);
  }

  @Test
  void withoutAShortestPathTheTreeTakesOver() {
    Network network = leafSpine();
    Stream.of("L2-P1", "L3-P2").forEach(link -> network.cable(link).takeDown());
    network.settle();

    assertThat(load(network, "b", "c", "L1-P2"))
        .singleElement()
        .matches(frames -> frames >= CONNECTIONS);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "db", "web"})
  void aBroadcastReachesEveryOtherHostOnceAndNeverItsSender(String sender) {
    Network network = leafSpine();
    Map<String, Long> taken = new TreeMap<>();
    for (HostNode host : network.fabric().hosts().values()) {
      host.addHandler((_, _) -> taken.merge(host.name(), 1L, Long::sum) > 0);
    }

    HostNode from = network.host(sender);
    for (int port = 1; port <= 20; port++) {
      from.transmit(
          Udp.frame(MacAddress.BROADCAST, from.mac(), from.ipv4(), -1, port, 9, new byte[0]));
    }
    network.runFor(5 * MS);

    assertThat(taken).hasSize(4).doesNotContainKey(sender);
    assertThat(taken.values()).containsOnly(20L);
  }

  @Test
  void aParallelLinkFailsOverWithoutTheController() {
    Network network = leafSpine();
    network.fabric().switches().values().forEach(node -> node.cutController(true));

    network.cable("L1-P1").takeDown();
    network.cable("db-L1.2").takeDown();

    assertThat(stream(network, "b", "db")).isEqualTo(CONNECTIONS);
    assertThat(stream(network, "db", "b")).isEqualTo(CONNECTIONS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"yes", "no"})
  void aSilentHostIsFoundOnItsStandbyLinkAndBackAgain(String shortestPaths) {
    Network network = leafSpine("shortest-paths: yes", "shortest-paths: " + shortestPaths);

    network.cable("web-L2").takeDown();
    network.settle();
    assertThat(stream(network, "a", "web")).isEqualTo(CONNECTIONS);
    assertThat(stream(network, "web", "c")).isEqualTo(CONNECTIONS);

    network.cable("web-L2").bringUp();
    network.settle();
    assertThat(stream(network, "c", "web")).isEqualTo(CONNECTIONS);
  }

  @ParameterizedTest
  @CsvSource({"L2-P1, yes", "L2-P1, no", "L1-P1.2, yes"})
  void aLinkThatDiesInOneDirectionIsBypassedUntilItWorksAgain(String link, String shortestPaths) {
    Network network = leafSpine("shortest-paths: yes", "shortest-paths: " + shortestPaths);
    Lane dead = network.cable(link).back();
    Impairment silence = new Impairment.Loss(1);

    dead.impose(silence);
    assertThat(stream(network, "a", "b") + stream(network, "b", "a")).isLessThan(2 * CONNECTIONS);
    network.runFor(500 * MS);
    assertThat(stream(network, "a", "b") + stream(network, "b", "a")).isEqualTo(2 * CONNECTIONS);
    assertThat(network.switchNode("P1").isLive(dead.fromPort())).isFalse();

    dead.lift(silence);
    network.runFor(300 * MS);
    assertThat(network.switchNode("P1").isLive(dead.fromPort())).isTrue();
    assertThat(Campus.differences(network)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"db-L1, db", "web-L2, web"})
  void aHostBypassesItsSilentLink(String link, String host) {
    Network network = leafSpine();

    network.cable(link).forth().impose(new Impairment.Loss(1));
    network.runFor(600 * MS);

    assertThat(stream(network, "a", host)).isEqualTo(CONNECTIONS);
    assertThat(stream(network, host, "c")).isEqualTo(CONNECTIONS);
  }

  @Test
  void aHungSwitchIsBypassedOnlyWithBfd() {
    for (String bfd : List.of("100ms", "no")) {
      Network network = leafSpine("bfd: 100ms", "bfd: " + bfd);
      network.switchNode("P1").pause();
      network.runFor(500 * MS);

      assertThat(stream(network, "a", "b") == CONNECTIONS).isEqualTo(!bfd.equals("no"));
    }
  }

  @Test
  void theShippedFabricIsWrittenAsItWasRead() {
    String text = FabricFile.write(Campus.shipped("leaf-spine-plain"));

    assertThat(text).contains("on: [L2, L3]", "2: {to: P1, name: P1.2}", "bfd: 100ms");
    assertThat(FabricFile.write(FabricFile.parse(new TextFile("copy", text)))).isEqualTo(text);
  }
}
