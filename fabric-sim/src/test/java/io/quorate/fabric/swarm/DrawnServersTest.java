package io.quorate.fabric.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.FabricScenarios;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.random.SeededRandom;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class DrawnServersTest {

  private static final long MS = 1_000_000;
  private static final Fabric WAN_THREE = TestFabrics.shipped("wan-three");

  private static List<FaultSchedule> drawn(Fabric fabric, TimedFault... faults) {
    FaultSchedule given = new FaultSchedule(List.of(faults));
    return LongStream.range(0, 200)
        .mapToObj(
            seed ->
                DrawnServers.add(
                    given,
                    fabric,
                    seed % 4 == 0 ? Protocol.DNS : Protocol.KEY_VALUE,
                    seed,
                    1_000 * MS))
        .toList();
  }

  private static List<TimedFault> ofHosts(FaultSchedule schedule) {
    return schedule.faults().stream().filter(each -> each.fault() instanceof Fault.OfHost).toList();
  }

  @Test
  void everyHabitIsDrawnAndAboutHalfOfTheRunsHaveNone() {
    List<FaultSchedule> drawn = drawn(WAN_THREE);
    FabricScenarios campaign =
        new FabricScenarios(WAN_THREE, Workload.DEFAULT, 1_000_000_000, Protocol.KEY_VALUE);
    SeededRandom seeds = new SeededRandom(1);

    assertThat(drawn)
        .map(each -> DrawnServers.ofStreams(each, drawn.indexOf(each)))
        .flatMap(each -> List.of(each, campaign.lasting(seeds.nextLong()).faults()))
        .flatMap(ServerHabit::in)
        .containsOnly(ServerHabit.values());
    assertThat(drawn).filteredOn(FaultSchedule.NONE::equals).hasSizeBetween(70, 120);
  }

  @Test
  void aStateMachineHasNoServers() {
    assertThat(drawn(TestFabrics.shipped("wan-three-kv"))).containsOnly(FaultSchedule.NONE);
  }

  @Test
  void onlyOneHostWithHabitsReboots() {
    TimedFault first = new TimedFault(500 * MS, 0, new Fault.HostReboot("h1"));
    TimedFault other = new TimedFault(600 * MS, 0, new Fault.HostReboot("h2"));

    for (FaultSchedule each : drawn(WAN_THREE, first, other)) {
      int reboots =
          EnumSet.of(ServerHabit.DETERMINISTIC).containsAll(ServerHabit.in(each))
              ? 2
              : ServerHabit.in(each).contains(ServerHabit.RANDOM) ? 0 : 1;
      assertThat(ofHosts(each)).isEqualTo(List.of(first, other).subList(0, reboots));
    }
  }

  @Test
  void aCrashLastsUntilSlowLooksHaveSeenItOrIsLeftOut() {
    TimedFault early = new TimedFault(MS, 120 * MS, new Fault.HostCrash("h1"));
    TimedFault late = new TimedFault(800 * MS, 120 * MS, new Fault.HostCrash("h2"));

    for (FaultSchedule each : drawn(WAN_THREE, early, late)) {
      assertThat(ofHosts(each))
          .isEqualTo(
              ServerHabit.in(each).contains(ServerHabit.SLOW_LOOKS)
                  ? List.of(early.lasting(DrawnServers.SLOWLY_SEEN_NS))
                  : List.of(early, late));
    }
  }
}
