package io.quorate.fabric.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScenarioTest {

  private static Scenario with(Fault... faults) {
    List<TimedFault> timed =
        List.of(faults).stream().map(fault -> new TimedFault(5, 0, fault)).toList();
    return new Scenario(
        TestFabrics.shipped("wan-three"),
        Workload.DEFAULT,
        FaultSchedule.inOrder(timed),
        1,
        1_000_000_000);
  }

  @Test
  void patienceCoversElectionsRetriesWaitsForTheHostsAndBfd() {
    assertThat(with().patienceNs())
        .isEqualTo(20 * 120_000_000L + 10 * 160_000_000L + 15 * 100_000_000L + 3 * 100_000_000L);
  }

  @Test
  void clientsThatDoNotFitTheWindowAreGivenARoundForEachWindowAheadOfThem() {
    Fabric narrow =
        TestFabrics.changed("wan-three", "paxos:\n", "paxos:\n  window: 4\n  batch: 1\n");
    long usualNs = with().patienceNs();

    long roundNs = patienceNs(narrow, 2) - usualNs;

    assertThat(patienceNs(narrow, 1)).isEqualTo(usualNs);
    assertThat(roundNs).as("a heartbeat and round trips").isBetween(10_000_000L, 20_000_000L);
    assertThat(patienceNs(narrow, 40) - usualNs).isEqualTo(29 * roundNs);
  }

  /** With so many processes on each of three client hosts. */
  private static long patienceNs(Fabric fabric, int processes) {
    Workload workload = Workload.parse("kv:clients=" + processes);
    return new Scenario(fabric, workload, new FaultSchedule(List.of()), 1, 1).patienceNs();
  }

  @Test
  void aClockThatIsSetBackIsGivenThatTime() {
    Scenario back = with(new Fault.ClockJump("S2", -2000), new Fault.ClockJump("S1", 300));

    assertThat(back.patienceNs()).isEqualTo(with().patienceNs() + 2_000_000_000L);
  }
}
