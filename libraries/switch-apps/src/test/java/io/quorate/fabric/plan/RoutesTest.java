package io.quorate.fabric.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.TopologyChange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ways through fabrics that are larger than the shipped ones. */
class RoutesTest {

  private static final String MACHINES =
      "machines: [{name: m1, address: 192.0.2.1, runs: [E, A]},"
          + " {name: m2, address: 192.0.2.2, runs: [B, C]}]";

  @Test
  void eachLinkIsLookedAtOnceHoweverManyThereAre() {
    Fabric fabric = everybodyLinked(60);
    List<String> asked = new ArrayList<>();

    Routes routes = new Routes(fabric, link -> asked.add(link.name()));

    assertThat(asked).hasSameSizeAs(fabric.links()).doesNotHaveDuplicates();
    assertThat(routes.distance("S7", "S59")).isEqualTo(1);
    assertThat(routes.ports("S7", "S59")).hasSize(59);
  }

  private static Fabric ring(String more) {
    return TestFabrics.parse(
        "fabric: ring",
        "switches: [E, A, B, C]",
        "hosts: [{client: c1, on: E}, {service-host: h1, on: A}]",
        "links: [{between: [E, A]}, {between: [A, B]}, {between: [B, C]},",
        "        {between: [E, C], latency: 10ms}]",
        "paxos: {members: [A, B, C]}",
        more);
  }

  @ParameterizedTest
  @ValueSource(strings = {MACHINES, "paths: fewest-links"})
  void machinesThatMayRunEarlierReleasesCountLinksAndDoNotSteer(String key) {
    Fabric quickest = ring("paths: quickest");
    Fabric saved = TestFabrics.parse(FabricFile.write(ring(key))).perService().getFirst();

    assertThat(new Routes(quickest, _ -> true).distance("E", "C")).isEqualTo(3);
    assertThat(SteeringEdges.of(quickest)).containsExactly("E");
    assertThat(saved).isEqualTo(ring(key)).isNotEqualTo(ring("bfd: 100ms"));
    assertThat(new Routes(saved, _ -> true).distance("E", "C")).isEqualTo(1);
    assertThat(SteeringEdges.of(saved)).isEmpty();
  }

  @Test
  void otherPathsAreRefused() {
    assertThatThrownBy(() -> ring("paths: fewest-link")).hasMessageContaining("fewest-links");
    assertThatThrownBy(() -> ring(MACHINES + "\npaths: quickest"))
        .hasMessageContaining("several machines");
    assertThatThrownBy(() -> TopologyChange.between(ring(""), ring("paths: fewest-links")))
        .hasMessageContaining("cannot change");
  }

  private static Fabric everybodyLinked(int switches) {
    String names =
        IntStream.range(0, switches).mapToObj(i -> "S" + i).collect(Collectors.joining(", "));
    String links =
        IntStream.range(0, switches * switches)
            .filter(pair -> pair / switches < pair % switches)
            .mapToObj(pair -> "{between: [S%d, S%d]}".formatted(pair / switches, pair % switches))
            .collect(Collectors.joining(", "));
    return TestFabrics.parse(
        "fabric: dense",
        "switches: [" + names + "]",
        "hosts: [{client: c1, on: S0}, {service-host: h1, on: S1}]",
        "links: [" + links + "]",
        "paxos: {members: [S1]}");
  }
}
