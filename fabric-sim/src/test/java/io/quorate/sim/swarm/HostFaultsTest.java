package io.quorate.sim.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.FabricScenarios;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.Scenario;
import io.quorate.fixture.Seeds;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Service hosts fail in about half of the runs. */
final class HostFaultsTest {

  private static final long SECOND_NS = 1_000_000_000;
  private static final Fabric WAN_THREE = TestFabrics.shipped("wan-three");
  private static final List<List<TimedFault>> SCHEDULES = schedules(WAN_THREE);

  private static List<List<TimedFault>> schedules(Fabric fabric) {
    return IntStream.range(0, 400)
        .mapToObj(seed -> Swarm.draw(fabric, new SeededRandom(seed), 0, 2 * SECOND_NS).faults())
        .toList();
  }

  private static boolean isOfAHost(TimedFault timed) {
    return timed.fault().target().matches("h\\d.*");
  }

  private static List<TimedFault> ofHosts(List<TimedFault> faults, String kind) {
    return faults.stream().filter(e -> isOfAHost(e) && e.fault().kind().equals(kind)).toList();
  }

  @Test
  void hostsFailInAboutHalfOfTheRunsAndNeverGetADatagramTwiceOrOutOfOrder() {
    assertThat(SCHEDULES)
        .filteredOn(faults -> faults.stream().anyMatch(HostFaultsTest::isOfAHost))
        .hasSizeBetween(160, 240);
    assertThat(SCHEDULES.stream().flatMap(List::stream).filter(HostFaultsTest::isOfAHost))
        .map(each -> each.fault().kind())
        .containsOnly("crash", "pause", "reboot", "loss", "corruption", "delay", "link-down");
  }

  @Test
  void crashesMayBeShortAndMayStrikeAllHosts() {
    assertThat(SCHEDULES)
        .flatMap(faults -> ofHosts(faults, "crash"))
        .anyMatch(each -> each.durationNs() < SECOND_NS / 100);
    assertThat(SCHEDULES)
        .anyMatch(faults ->
            ofHosts(faults, "crash").stream().map(TimedFault::fault).distinct().count() == 9);
  }

  @Test
  void aDelayMayExceedTheReplyTimeout() {
    assertThat(SCHEDULES)
        .flatMap(faults -> ofHosts(faults, "delay"))
        .anyMatch(each -> ((Fault.Delay) each.fault()).extraNs() > SECOND_NS / 5);
  }

  @Test
  void allHostsMayRebootAtOnce() {
    assertThat(SCHEDULES)
        .anyMatch(faults ->
            ofHosts(faults, "reboot").stream()
                .collect(Collectors.groupingBy(TimedFault::atNs, Collectors.counting()))
                .containsValue(9L));
  }

  @Test
  void aStateMachineHasNoHostsToFail() {
    assertThat(schedules(TestFabrics.shipped("wan-three-kv")))
        .flatMap(faults -> faults)
        .noneMatch(HostFaultsTest::isOfAHost);
  }

  @Tag("long")
  @Test
  void hostsRebootInAimedRuns() {
    FabricScenarios campaign =
        new FabricScenarios(WAN_THREE, Workload.DEFAULT, 2 * SECOND_NS, Protocol.KEY_VALUE);
    // The first seed of each block of 256 is always aimed.
    LongFunction<Scenario> ofBlock = block -> campaign.apply(256 * (block - 1));
    var _ =
        Seeds.first(
            "a host reboots",
            each -> !ofHosts(ofBlock.apply(each).faults().faults(), "reboot").isEmpty());
  }
}
