package io.quorate.sim.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import java.util.LinkedHashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class NetworkSwarmTest {

  private static final String OFFICE =
      """
      fabric: office
      switches: [S1, S2]
      controller: {latency: 3ms}
      hosts:
        - {host: web, on: S1, ip: 10.0.2.8/25, gateway: 10.0.2.1, listen: [tcp/80]}
        - {hosts: [a, b], on: S2, ip: dhcp}
      links:
        - between: [S1, S2]
      """;

  @Test
  void randomFaultsReadBackAndIncludeThoseOfTheController() {
    Fabric office = TestFabrics.parse(OFFICE);
    Set<String> kinds = new LinkedHashSet<>();
    for (int seed = 0; seed < 20; seed++) {
      FaultSchedule drawn = Swarm.draw(office, new SeededRandom(seed), 0, 3_000_000_000L);
      drawn.faults().forEach(timed -> kinds.add(timed.fault().kind()));
      assertThat(FaultFile.parse(new TextFile("f", FaultFile.write(drawn)), office))
          .as("seed " + seed)
          .isEqualTo(drawn);
    }
    assertThat(kinds).contains("controller-cut", "controller-delay", "flow-wipe", "link-down");
  }
}
