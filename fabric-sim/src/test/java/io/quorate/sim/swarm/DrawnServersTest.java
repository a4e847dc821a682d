package io.quorate.sim.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.FabricScenarios;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.fault.TimedFault;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class DrawnServersTest {

  private static final long MS = 1_000_000;
  private static final Fabric WAN_THREE = TestFabrics.shipped("wan-three");

  private static List<FaultSchedule> drawn(Fabric fabric, TimedFault... faults) {
    FaultSchedule given = new FaultSchedule(List.of(faults));
    return LongStream.range(0, 200)
        .mapToObj(seed ->
            DrawnServers.add(
                given, fabric, seed % 4 == 0 ? Protocol.DNS : Protocol.KEY_VALUE, seed, 1_000 * MS))
        .toList();
  }

  private static List<TimedFault> ofHosts(FaultSchedule schedule) {
    return schedule.faults().stream().filter(each -> each.fault() instanceof Fault.OfHost).toList();
  }

  @Test
  void everyHabitIsDrawnAndAboutHalfOfTheRunsHavePlainServers() {
    List<FaultSchedule> drawn = drawn(WAN_THREE);
    FabricScenarios campaign =
        new FabricScenarios(WAN_THREE, Workload.DEFAULT, 1_000_000_000, Protocol.KEY_VALUE);
    SeededRandom seeds = new SeededRandom(1);

    assertThat(drawn)
        .map(each -> DrawnServers.ofStreams(each, drawn.indexOf(each)))
        .flatMap(each ->
            List.of(
                each,
                campaign.lasting(seeds.nextLong()).faults(),
                campaign.refusing(seeds.nextLong()).faults()))
        .flatMap(ServerHabit::in)
        .containsOnly(ServerHabit.values());
    Set<ServerHabit> ofMachine = EnumSet.of(ServerHabit.FULL_DISK, ServerHabit.SMALL_SOCKET);
    assertThat(drawn)
        .filteredOn(each -> ofMachine.containsAll(ServerHabit.in(each)))
        .hasSizeBetween(70, 120);
  }

  @Test
  void aStateMachineHasNoServers() {
    assertThat(drawn(TestFabrics.shipped("wan-three-kv"))).containsOnly(FaultSchedule.NONE);
  }

  @Test
  void noHabitRemovesTheFaultsOfHosts() {
    TimedFault[] faults = {
      new TimedFault(MS, MS, new Fault.HostCrash("h1")),
      new TimedFault(2 * MS, 0, new Fault.HostReboot("h2")),
      new TimedFault(3 * MS, 0, new Fault.HostReboot("h3"))
    };

    assertThat(drawn(WAN_THREE, faults))
        .allMatch(each ->
            ServerHabit.in(each).contains(ServerHabit.WRONG_REPLAY)
                ? ofHosts(each).containsAll(List.of(faults))
                : ofHosts(each).equals(List.of(faults)));
  }

  @Test
  void linksOfHostsAreOutOfOrderOnlyInDeterministicMode() {
    assertThat(drawn(WAN_THREE))
        .filteredOn(
            run -> run.faults().stream().anyMatch(each -> each.fault() instanceof Fault.OfFrames))
        .isNotEmpty()
        .allMatch(run -> ServerHabit.in(run).contains(ServerHabit.DETERMINISTIC));
  }
}
