package io.quorate.sim.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An older copy of a disk is safe only while a witness answers, so draws must leave it able to. */
final class OldDiskDrawsTest {

  @Test
  void noSwitchLosesItsControllerWhileAnOldCopyReturns() {
    var campus = TestFabrics.shipped("campus-paxos");

    int pairs = 0;
    for (int seed = 0; seed < 500; seed++) {
      List<TimedFault> faults =
          Swarm.draw(campus, new SeededRandom(seed), 0, 1_000_000_000).faults();
      for (TimedFault copy : faults) {
        for (TimedFault cut : faults) {
          if (copy.fault() instanceof Fault.DiskSetBack
              && cut.fault() instanceof Fault.ControllerCut) {
            assertThat(cut.endNs() < copy.endNs() || cut.atNs() > copy.endNs())
                .as("seed %d", seed)
                .isTrue();
            pairs++;
          }
        }
      }
    }

    assertThat(pairs).as("runs have both faults, at different times").isPositive();
  }
}
