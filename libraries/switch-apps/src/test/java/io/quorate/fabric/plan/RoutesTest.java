package io.quorate.fabric.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.FixedRouting;
import io.quorate.fabric.TestFabrics;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Ways through fabrics that are larger than the shipped ones. */
class RoutesTest {

  @Test
  void eachLinkIsLookedAtOnceHoweverManyThereAre() {
    Fabric fabric = everybodyLinked(60);
    List<String> asked = new ArrayList<>();

    Routes routes = new Routes(fabric, link -> asked.add(link.name()));

    assertThat(asked).hasSameSizeAs(fabric.links()).doesNotHaveDuplicates();
    assertThat(routes.distance("S7", "S59")).isEqualTo(1);
    assertThat(routes.ports("S7", "S59")).hasSize(59);
  }

  @Test
  void machinesThatMayRunEarlierReleasesCountLinksAndDoNotSteer() {
    Fabric ring =
        TestFabrics.parse(
            "fabric: ring",
            "switches: [E, A, B, C]",
            "hosts: [{client: c1, on: E}, {service-host: h1, on: A}]",
            "links: [{between: [E, A]}, {between: [A, B]}, {between: [B, C]},",
            "        {between: [E, C], latency: 10ms}]",
            "paxos: {members: [A, B, C]}");
    Fabric onMachines = FixedRouting.of(ring).perService().getFirst();

    assertThat(new Routes(ring, _ -> true).distance("E", "C")).isEqualTo(3);
    assertThat(SteeringEdges.of(ring)).containsExactly("E");
    assertThat(new Routes(onMachines, _ -> true).distance("E", "C")).isEqualTo(1);
    assertThat(SteeringEdges.of(onMachines)).isEmpty();
    assertThat(FabricFile.write(onMachines)).isEqualTo(FabricFile.write(ring));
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
