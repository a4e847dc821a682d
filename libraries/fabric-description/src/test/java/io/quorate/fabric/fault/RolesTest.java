package io.quorate.fabric.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.TestFabrics;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Roles in fault files, and the members that they stand for. */
final class RolesTest {
  private Fabric fabric = TestFabrics.shipped("wan-three");
  private GroupRoles now = new GroupRoles("S2", List.of("S1", "S3"));
  private RoleResolver resolver = new RoleResolver(fabric, 0, _ -> now);

  /** Follows a fault that gives `previous` a meaning. */
  private Fault read(String fault) {
    FaultSchedule schedule =
        TestFabrics.faults("faults: [{at: 0s, crash: S1}, {at: 1s, " + fault + "}]", fabric);
    assertThat(TestFabrics.faults(FaultFile.write(schedule), fabric)).isEqualTo(schedule);
    return schedule.faults().getLast().fault();
  }

  private @Nullable Fault begin(int place, String fault) {
    return resolver.begin(place, read(fault));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "crash: @",
        "pause: @",
        "reboot: @",
        "isolate: @",
        "flow-wipe: @",
        "controller-cut: @",
        "disk-full: @",
        "log-torn: @",
        "log-lost: @",
        "disk-lost: @",
        "disk-set-back: @",
        "disk-foreign: @",
        "slow-disk: {on: @, times: 7}",
        "clock-rate: {on: @, rate: 2}",
        "clock-jump: {on: @, back: 3 ticks}",
        "hand-over: {to: @}",
        "partition: {from: [@, WAN0], one-way: yes}",
        "messages: {hold: 2, from: S1, to: @}",
        "reconfigure: {remove: @}",
        "reconfigure: {acceptors: [S1, @]}",
        "reconfigure: {acceptors: [@], learners: [@, S3]}",
        "link-down: @-S1",
        "delay: {link: S3-@, extra: 1ms}",
        "reordering: {link: S3-@, probability: 5%, hold: 1ms}",
        "frames: {link: @-S1, drop: [@/2, S1/1]}",
        "loss: {link: @-S3, probability: 5%}",
        "duplication: {link: @-S3, probability: 5%}",
        "corruption: {link: @-S3, probability: 5%}"
      })
  void everyKindTakesARole(String fault) {
    Fault named = read(fault.replace("@", "S2"));
    assertThat(begin(0, fault.replace("@", "leader"))).isEqualTo(named);
    now = GroupRoles.NONE;
    assertThat(begin(1, fault.replace("@", "previous"))).isEqualTo(named);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '~',
      value = {
        "partition: {from: leader, to: [follower, follower]} # partition: {from: S2, to: [S1, S3]}",
        "partition: {from: follower, to: S1} # partition: {from: S3, to: S1}",
        "link-down: follower-follower # link-down: S1-S3",
        "link-down: h7-follower # link-down: h7-S3",
      })
  void followersAreChosenToFit(String written, String played) {
    assertThat(begin(0, written)).isEqualTo(read(played));
  }

  @Test
  void aFollowerThatAnotherFaultHasHitComesLast() {
    assertThat(begin(0, "isolate: follower")).isEqualTo(read("isolate: S1"));
    assertThat(begin(1, "reboot: follower")).isEqualTo(read("reboot: S3"));
    resolver.end(0);
    assertThat(begin(2, "reboot: follower")).isEqualTo(read("reboot: S1"));
  }

  @Test
  void previousWaitsForAFaultThatWaits() {
    assertThat(begin(0, "reboot: S1")).isNotNull();
    now = GroupRoles.NONE;
    assertThat(begin(1, "pause: leader")).isNull();
    assertThat(begin(2, "crash: previous")).isNull();
    now = new GroupRoles("S3", List.of());
    assertThat(begin(1, "pause: leader")).isEqualTo(new Fault.Pause("S3"));
    assertThat(begin(2, "crash: previous")).isEqualTo(new Fault.Crash("S3"));
  }

  @Test
  void aSwitchThatIsCalledLeaderKeepsItsMeaning() {
    fabric =
        FabricFile.parse(new TextFile("renamed", FabricFile.write(fabric).replace("S3", "leader")));
    resolver = new RoleResolver(fabric, 0, _ -> now);
    assertThat(begin(0, "crash: leader")).isEqualTo(new Fault.Crash("leader"));
    assertThat(begin(1, "link-down: leader-S1")).isEqualTo(new Fault.LinkDown("S1-leader"));
    assertThat(begin(2, "crash: leader in group 1")).isEqualTo(new Fault.Crash("S2"));
  }

  @Test
  void aDeposedLeaderThatStillClaimsToLeadHasNoRole() {
    assertThat(GroupRoles.reported(fabric.group(), Map.of(1, 1, 2, 2, 3, 2), 2))
        .isEqualTo(new GroupRoles("S2", List.of("S3")));
    assertThat(GroupRoles.reported(fabric.group(), Map.of(1, 1, 3, 2), 2).leader()).isNull();
    assertThat(GroupRoles.reported(fabric.group(), Map.of(1, 1), 2).leader()).isEqualTo("S1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '~',
      value = {
        "wan-three # crash: Leader # did you mean",
        "wan-three # crash: the leader # the roles are leader, follower, previous",
        "wan-three # crash: leader in group 9 # the groups are [1]",
        "wan-three # crash: previous # no other fault hits a member",
        "wan-three # link-down: leader-c1 # no members fit",
        "wan-three # partition: {from: leader, to: [follower, follower, follower]} # no members fit",
        "wan-three # partition: {from: leader, to: leader} # on both sides",
        "wan-three # disk-lost: leader}, {at: 0s, servers: bad-disk # must know before the run",
        "wan-three-volatile # disk-full: leader # has no disk",
        "campus # crash: leader # a plain network has no roles",
      })
  void anImpossibleRoleIsRefused(String name, String fault, String message) {
    assertThatThrownBy(() ->
            TestFabrics.faults("faults: [{at: 1s, " + fault + "}]", TestFabrics.shipped(name)))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining(message);
  }
}
