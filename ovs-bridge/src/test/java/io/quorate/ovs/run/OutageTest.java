package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Machines;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.machines.Part;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OutageTest {

  private final TextFile file = TextFile.read(TestFabric.SHIPPED.resolve("three-machines.yaml"));
  private final Fabric fabric = FabricFile.parse(file);
  private final Machines machines = Machines.parse(file);

  private List<TimedFault> seenFromFirst(Outage... seen) {
    return Outage.asFaults(List.of(seen), fabric, new Part(machines, "m1"), 100);
  }

  private Outage of(String machine, long fromNs, long untilNs, boolean isRestart) {
    return new Outage(machines.named(machine), fromNs, untilNs, isRestart);
  }

  @Test
  void aRestartCrashesSwitchesAndServersAndASilenceCutsThemOff() {
    assertThat(
            seenFromFirst(
                of("m2", 10, 20, true), of("m3", 50, 300, true), of("m2", 200, 400, false)))
        .containsExactly(
            new TimedFault(0, 200, new Fault.Crash("S3")),
            new TimedFault(0, 200, new Fault.HostCrash("h3")),
            new TimedFault(
                100, 200, new Fault.Partition(List.of("S2"), List.of("S1", "S3"), false)));
  }

  @Test
  void ifAllOthersAreSilentTheObserverIsCutOff() {
    assertThat(seenFromFirst(of("m2", 200, 400, false), of("m3", 210, 390, false)))
        .map(TimedFault::fault)
        .containsExactly(new Fault.Partition(List.of("S1"), List.of("S2", "S3"), false));
  }
}
