package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.file.TextFile;
import io.quorate.ovs.topology.LinkMode;
import org.junit.jupiter.api.Test;

final class RandomFaultsTest {

  private static final Fabric FABRIC =
      FabricFile.read(TestFabric.SHIPPED.resolve("wan-three.yaml"));
  private static final long DURATION_NS = 600_000_000_000L;

  @Test
  void tenMinutesStrikeSwitchesHostsAndLinksAndCanBeRepeatedFromAFile() {
    FaultSchedule drawn = RandomFaults.draw(FABRIC, LinkMode.EMULATED, 1, DURATION_NS);

    assertThat(PlayableFaults.LIVE.require(drawn)).isEqualTo(drawn);
    assertThat(drawn.faults())
        .map(TimedFault::fault)
        .hasAtLeastOneElementOfType(Fault.Crash.class)
        .hasAtLeastOneElementOfType(Fault.HostCrash.class)
        .hasAtLeastOneElementOfType(Fault.HostPause.class)
        .hasAtLeastOneElementOfType(Fault.HostReboot.class)
        .anyMatch(each -> each instanceof Fault.Loss loss && loss.link().startsWith("h"))
        .noneMatch(each -> each instanceof Fault.Duplication twice && twice.link().startsWith("h"));
    assertThat(FaultFile.parse(new TextFile("faults.yaml", FaultFile.write(drawn)), FABRIC))
        .isEqualTo(drawn)
        .isEqualTo(RandomFaults.draw(FABRIC, LinkMode.EMULATED, 1, DURATION_NS))
        .isNotEqualTo(RandomFaults.draw(FABRIC, LinkMode.EMULATED, 2, DURATION_NS));
  }

  @Test
  void whatCarriesNoFrameOfTheServiceIsSpared() {
    String detour =
        """
        fabric: detour
        paxos: {members: [S1, S2, S3], durability: durable}
        switches: [S1, S2, S3, near, far1, far2]
        hosts: [{client: c1, on: S1}, {service-host: h1, on: S2}]
        links:
          - {between: [S1, S2]}
          - {between: [S2, near]}
          - {between: [near, S3]}
          - {between: [S2, far1]}
          - {between: [far1, far2]}
          - {between: [far2, S3]}
        """;
    Fabric fabric = FabricFile.parse(new TextFile("detour.yaml", detour));

    FaultSchedule drawn = RandomFaults.draw(fabric, LinkMode.EMULATED, 1, DURATION_NS);

    assertThat(FaultFile.write(drawn)).contains("near-S3", "pause: near").doesNotContain("far");
  }

  @Test
  void directLinksAreSpared() {
    assertThat(RandomFaults.draw(FABRIC, LinkMode.DIRECT, 1, DURATION_NS).faults())
        .isNotEmpty()
        .noneMatch(each -> each.fault() instanceof Fault.OfLink);
  }
}
