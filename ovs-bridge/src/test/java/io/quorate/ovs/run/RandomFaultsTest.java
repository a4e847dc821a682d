package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultKinds;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.ovs.topology.LinkMode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
  void mostFaultsStrikeWhatCarriesTheService() {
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

    assertThat(FaultFile.write(drawn)).contains("near-S3", ": near,");
    assertThat(drawn.faults())
        .filteredOn(
            each -> !(each.fault() instanceof Fault.Partition) && each.describe().contains("far"))
        .hasSizeBetween(1, drawn.faults().size() / 8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"wan-three-standby", "wan-three-volatile", "wan-three-kv-leases"})
  void faultsOfSwitchesOverlapAndEveryScheduleReadsBack(String name) {
    Fabric fabric = FabricFile.read(TestFabric.SHIPPED.resolve(name + ".yaml"));
    FaultSchedule drawn = RandomFaults.draw(fabric, LinkMode.EMULATED, 1, DURATION_NS);
    List<TimedFault> ofSwitches =
        drawn.faults().stream().filter(each -> each.fault() instanceof Fault.OfSwitch).toList();

    assertThat(ofSwitches).map(each -> each.fault().kind()).contains("crash", "reboot");
    assertThat(IntStream.range(1, ofSwitches.size()))
        .anyMatch(i -> ofSwitches.get(i).atNs() < ofSwitches.get(i - 1).endNs());
    assertThat(FaultFile.parse(new TextFile("faults.yaml", FaultFile.write(drawn)), fabric))
        .isEqualTo(drawn);
  }

  @Test
  void everyKindThatALiveFabricPlaysIsDrawn() {
    Set<String> missing = new TreeSet<>();
    FaultKinds.ALL.forEach(each -> missing.add(each.word()));
    for (long seed = 0; seed < 20; seed++) {
      RandomRepairs.addTo(
              RandomFaults.draw(FABRIC, LinkMode.EMULATED, seed, DURATION_NS / 10),
              FABRIC,
              seed,
              DURATION_NS / 10)
          .faults()
          .forEach(each -> missing.remove(each.fault().kind()));
    }

    assertThat(missing)
        .as("those of the simulator or of plain networks, and special cases of drawn kinds")
        .containsOnly(
            "messages",
            "disk-foreign",
            "servers",
            "disturb",
            "reload",
            "controller-delay",
            "frames",
            "isolate");
  }

  @Test
  void directLinksAreSpared() {
    assertThat(RandomFaults.draw(FABRIC, LinkMode.DIRECT, 1, DURATION_NS).faults())
        .isNotEmpty()
        .noneMatch(each -> each.fault() instanceof Fault.OfLink);
  }
}
