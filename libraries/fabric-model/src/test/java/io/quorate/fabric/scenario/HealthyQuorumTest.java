package io.quorate.fabric.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FrameHarm;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Clients reach S1; S2 is behind it, S3 behind S2, and a backup link joins S1 and S3. */
final class HealthyQuorumTest {

  private static final Fabric FABRIC = TestFabrics.shipped("wan-three-kv");

  private static boolean serves(Set<String> linksDown, Fault... faults) {
    HealthyQuorum.Conditions now =
        new HealthyQuorum.Conditions(
            List.of(faults), Set.of(), linksDown, FABRIC.group().initial());
    return new HealthyQuorum.Network(FABRIC).under(now).serves(FABRIC.host("c1"));
  }

  private static Fault unheard(String from, String to) {
    Fault.Partition oneWay = new Fault.Partition(List.of(from), List.of(to), true);
    return new Fault.Messages(FrameHarm.DROP, Fault.Messages.EVERY, oneWay);
  }

  @Test
  void aSickMembersSwitchIsAWayUnlessItStopsOrCannotBeChanged() {
    assertThat(serves(Set.of(), new Fault.DiskFull("S1"))).isTrue();
    assertThat(serves(Set.of(), new Fault.Pause("S1"))).isFalse();
    assertThat(serves(Set.of(), new Fault.ControllerCut("S1"))).isFalse();
  }

  @Test
  void aQuorumIsHealthyAndItsMembersHearEachOther() {
    assertThat(serves(Set.of(), new Fault.DiskFull("S1"), new Fault.LogLost("S3"))).isFalse();
    assertThat(serves(Set.of(), new Fault.DiskFull("S1"), unheard("S1", "S2"))).isTrue();
    assertThat(serves(Set.of(), new Fault.DiskFull("S1"), unheard("S3", "S2"))).isFalse();
  }

  @Test
  void flowsAvoidALinkThatIsDownButNotOneThatLosesFrames() {
    assertThat(serves(Set.of("S1-S2"), new Fault.LinkDown("S1-S2"))).isTrue();
    assertThat(serves(Set.of(), new Fault.Loss("S1-S2", 1))).isFalse();
    assertThat(serves(Set.of(), new Fault.Loss("S2-S3", 1))).isTrue();
  }

  @Test
  void theBoundsAreThoseThatTheManualStates() {
    ServiceBound machine = ServiceBound.of(FABRIC, Workload.DEFAULT);
    ServiceBound packets = ServiceBound.of(TestFabrics.shipped("wan-three"), Workload.DEFAULT);

    assertThat(List.of(machine.withLeaderNs(), machine.ns(), packets.withLeaderNs(), packets.ns()))
        .extracting(ns -> Math.round(ns / 1e7) * 10)
        .containsExactly(550L, 1_510L, 750L, 1_710L);
  }
}
