package io.quorate.fabric.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.random.SeededRandom;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An older copy of a disk is safe only while a witness answers, so draws must leave it able to. */
final class OldDiskDrawsTest {

  @Test
  void noSwitchLosesItsControllerInARunWithAnOldCopy() {
    var campus = TestFabrics.shipped("campus-paxos");

    List<List<Fault>> withOldCopy =
        IntStream.range(0, 1_000)
            .mapToObj(seed -> Swarm.draw(campus, new SeededRandom(seed), 0, 1_000_000_000))
            .map(schedule -> schedule.faults().stream().map(TimedFault::fault).toList())
            .filter(faults -> faults.stream().anyMatch(Fault.DiskSetBack.class::isInstance))
            .toList();

    assertThat(withOldCopy).hasSizeGreaterThanOrEqualTo(5);
    assertThat(withOldCopy.stream().flatMap(List::stream))
        .doesNotHaveAnyElementsOfTypes(Fault.ControllerCut.class, Fault.ControllerDelay.class);
  }
}
