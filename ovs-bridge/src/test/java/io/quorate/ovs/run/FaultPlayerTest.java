package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.GroupRoles;
import io.quorate.fabric.fault.RoleResolver;
import io.quorate.fabric.fault.TimedFault;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real")
final class FaultPlayerTest {
  private static final Fabric FABRIC =
      FabricFile.read(Path.of(System.getProperty("quorate.root"), "fabrics/wan-three.yaml"));
  private static final FaultSchedule CRASH_OF_THE_LEADER =
      new FaultSchedule(List.of(new TimedFault(0, 1, new Fault.Crash("leader"))));

  @Test
  void aFaultWaitsForItsRoleAndEndsAtTheMemberThatItHit() {
    Iterator<GroupRoles> seen =
        List.of(GroupRoles.NONE, new GroupRoles("S3", List.of())).iterator();
    List<String> injected = new ArrayList<>();
    FaultPlayer player =
        new FaultPlayer(
            new RoleResolver(FABRIC, 1, _ -> seen.next()),
            (fault, on) -> injected.add(fault.describe() + " " + on),
            _ -> {});
    player.play(CRASH_OF_THE_LEADER, System.nanoTime(), Long.MAX_VALUE, healed -> healed);
    assertThat(injected).containsExactly("crash S3 true", "crash S3 false");
    assertThat(player.figures(FABRIC).get("roles"))
        .startsWith("leader at 0s: crash S3, after waiting");
  }

  @Test
  void aRunEndsAndSaysSoIfNobodyGetsTheRole() {
    FaultPlayer player =
        new FaultPlayer(new RoleResolver(FABRIC, 1, _ -> GroupRoles.NONE), (_, _) -> {}, _ -> {});
    player.play(CRASH_OF_THE_LEADER, System.nanoTime(), 50_000_000, _ -> false);
    assertThat(player.injected()).isZero();
    assertThat(player.figures(FABRIC).get("roles")).endsWith("the crash never began");
  }

  @Test
  void faultsOfTheSameTimeBeginInTheOrderOfTheSchedule() {
    List<Fault> faults = Stream.of("S1", "S2", "S3", "S4").<Fault>map(Fault.HandOver::new).toList();
    FaultSchedule schedule =
        new FaultSchedule(faults.stream().map(each -> new TimedFault(0, 0, each)).toList());
    List<Fault> begun = new ArrayList<>();

    new FaultPlayer(
            new RoleResolver(FABRIC, 1, _ -> GroupRoles.NONE),
            (fault, _) -> begun.add(fault),
            _ -> {})
        .play(schedule, System.nanoTime(), 1, _ -> true);

    assertThat(begun).isEqualTo(faults);
  }
}
