package io.quorate.control.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.core.CoreRig.Member;
import io.quorate.control.records.Edit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who drives a switch, and which interface has a port. */
final class SwitchOwnersTest {

  private final CoreRig rig = new CoreRig();
  private final Member one = rig.start("one");
  private final RigSwitch s1 = new RigSwitch("s1");
  private final RigSwitch s2 = new RigSwitch("s2");

  @BeforeEach
  void plugOnePort() {
    s1.connect(one);
    s2.connect(one);
    s1.plug("tap1", 1, "vm");
    var _ = one.put("ports/p", "name", "vm");
    rig.settle();
    assertThat(s1.ports()).containsExactly(1L);
    assertThat(one.status("p")).isEqualTo("ACTIVE");
  }

  @Test
  void switchesThatConnectedTogetherAreAuditedOneAfterAnother() {
    List<RigSwitch> many = IntStream.range(0, 30).mapToObj(n -> new RigSwitch("m" + n)).toList();
    many.forEach(each -> each.connect(one));
    rig.runSeconds(1);
    many.forEach(each -> each.reads = 0);

    rig.runSeconds(60 + 3 * 10);
    assertThat(many).filteredOn(each -> each.reads > 0).hasSizeBetween(8, 11);
    rig.runSeconds(3 * 22);
    assertThat(many).allMatch(each -> each.reads == 1);
  }

  @Test
  void aRestartSendsNothing() {
    int before = s1.updates;
    one.isDead = true;
    Member again = rig.start("one");
    assertThat(again.status("p")).isEqualTo("DOWN");
    s1.connect(again);
    rig.settle();

    assertThat(again.status("p")).isEqualTo("ACTIVE");
    assertThat(s1.updates).isEqualTo(before);
  }

  @Test
  void whatChangesWhileNoControllerRunsIsRepaired() {
    one.isDead = true;
    s1.unplug("tap1");
    s1.plug("tap2", 2, "vm");
    s1.connect(rig.start("one"));
    rig.settle();

    assertThat(s1.ports()).containsExactly(2L);
    assertThat(rig.values).doesNotContainKey("interfaces/s1/tap1");
  }

  /** The switch reconnects at each moment of the commit's way to the store and back. */
  @Test
  void anInterfaceThatAnEarlierSessionCommitsLateIsRemoved() {
    for (int micros = 0; micros <= 5_000; micros += 250) {
      s1.plug("tap2", 2, "other");
      rig.run(Duration.ofNanos(micros * 1_000L));
      s1.disconnect();
      s1.unplug("tap2");
      s1.connect(one);
      rig.settle();

      assertThat(rig.values).as("after %d µs", micros).doesNotContainKey("interfaces/s1/tap2");
    }
    assertThat(rig.commits).anyMatch(each -> each.writes().get("interfaces/s1/tap2") != null);
  }

  @Test
  void anOwnerThatIsCutOffFromTheStoreIsFenced() {
    Member two = rig.start("two");
    s1.connect(two);
    one.isCutOff = true;
    rig.runSeconds(3);
    assertThat(rig.values.get("owners/s1")).contains("\"one\"");
    rig.runSeconds(5);
    assertThat(rig.values.get("owners/s1")).contains("\"two\"");
    int before = s1.updates;

    s1.plug("tap1", 5, "vm");
    rig.runSeconds(3);

    assertThat(s1.ports()).containsExactly(5L);
    assertThat(s1.updates).isEqualTo(before + 1);
    assertThat(one.log).anyMatch(line -> line.contains("slave"));
    one.isCutOff = false;
    rig.runSeconds(3);
    assertThat(rig.values.get("owners/s1")).contains("\"two\"");
    assertThat(one.status("p")).isEqualTo("ACTIVE");
  }

  @Test
  void aControllerThatComputesLargeTablesKeepsItsLeaseLonger() {
    for (int i = 0; i < 1_000; i++) {
      var _ = one.put("ports/n" + i, "name", "");
    }
    Member two = rig.start("two");
    new RigSwitch("s3").connect(two);
    while (!rig.values.containsKey("owners/s3")) {
      rig.run(Duration.ofNanos(100_000));
    }
    two.isCutOff = true;

    rig.runSeconds(8);
    assertThat(rig.values).containsKey("owners/s3");
    rig.runSeconds(3);
    assertThat(rig.values).doesNotContainKey("owners/s3");
  }

  @Test
  void noLeaseEndsWhileTheStoreIsDown() {
    Member two = rig.start("two");
    s1.connect(two);
    long generation = s1.generation;
    one.isCutOff = two.isCutOff = true;
    rig.runSeconds(60);
    two.isCutOff = false;
    rig.runSeconds(1);
    one.isCutOff = false;
    rig.runSeconds(10);

    assertThat(s1.generation).isEqualTo(generation);
  }

  @Test
  void aControllerThatResignsHandsOverAtOnce() {
    s1.connect(rig.start("two"));
    var _ = one.core.resign();
    rig.settle();

    assertThat(rig.values.get("owners/s1")).contains("\"two\"");
    assertThat(s1.removedFlows).isZero();
  }

  @Test
  void aSwitchThatHasSeenAnotherStoresGenerationsIsTakenOver() {
    RigSwitch used = new RigSwitch("s3");
    used.generation = 1_000;
    used.plug("tap1", 3, "q");
    used.connect(one);
    var _ = one.put("ports/q", "name", "");
    rig.settle();

    assertThat(used.ports()).containsExactly(3L);
  }

  @Test
  void withoutTheStoreAnInterfaceThatChangesItsPortLosesItsFlows() {
    one.isCutOff = true;
    s1.plug("tap1", 1, "somebody else");
    rig.settle();

    assertThat(s1.ports()).isEmpty();
  }

  @Test
  void ofTwoInterfacesTheFirstKeepsThePortUntilItGoes() {
    s2.plug("tap9", 9, "p");
    rig.runSeconds(5);
    assertThat(List.of(s1.ports(), s2.ports())).containsExactly(List.of(1L), List.of());

    s1.unplug("tap1");
    rig.settle();
    s1.plug("tap1", 1, "vm");
    rig.runSeconds(5);
    assertThat(List.of(s1.ports(), s2.ports())).containsExactly(List.of(), List.of(9L));

    var _ = one.core.transact(edit -> pin(edit, "s1"));
    rig.settle();
    assertThat(List.of(s1.ports(), s2.ports())).containsExactly(List.of(1L), List.of());
  }

  private static boolean pin(Edit edit, String switchName) {
    edit.put("ports/p", Map.of("name", "vm", "binding:host_id", switchName));
    return true;
  }

  @Test
  void aLostSwitchYieldsItsPort() {
    s2.plug("tap9", 9, "vm");
    s1.disconnect();
    rig.runSeconds(10);
    assertThat(one.status("p")).isEqualTo("DOWN");
    assertThat(s2.ports()).isEmpty();
    rig.runSeconds(10);
    assertThat(s2.ports()).containsExactly(9L);

    s1.connect(one);
    rig.settle();
    assertThat(List.of(s1.ports(), s2.ports())).containsExactly(List.of(), List.of(9L));
  }

  @Test
  void aSecondPortOfTheSameNameTakesNoInterface() {
    var _ = one.put("ports/a", "name", "vm");
    rig.settle();
    assertThat(List.of(one.status("p"), one.status("a"))).containsExactly("ACTIVE", "DOWN");

    var _ = one.remove("ports/p");
    rig.settle();
    assertThat(one.status("a")).isEqualTo("DOWN");
  }

  @Test
  void aPortWhoseAppFailsIsNotActiveAndNotInstalled() {
    var _ = one.put("poison/p", "n", 1);
    var behind = one.core.awaitInstalled(Duration.ofSeconds(2));
    rig.runSeconds(3);
    assertThat(one.status("p")).isEqualTo("BUILD");
    assertThat(behind).isCompletedWithValue(List.of("s1"));
    assertThat(one.log).filteredOn(line -> line.contains("poisoned")).hasSize(1);

    var _ = one.remove("poison/p");
    behind = one.core.awaitInstalled(Duration.ofSeconds(2));
    rig.settle();
    assertThat(behind).isCompletedWithValue(List.of());
    assertThat(one.status("p")).isEqualTo("ACTIVE");
  }

  @Tag("long")
  @Test
  void moreInterfacesThanFitIntoOneCommitAllComeUp() {
    RigSwitch large = new RigSwitch("large");
    for (int i = 1; i <= 2_500; i++) {
      large.plug("tap" + i, i, "n" + i);
      var _ = one.put("ports/n" + i, "name", "");
    }
    large.connect(one);
    rig.settle();

    assertThat(large.ports()).hasSize(2_500);
    assertThat(IntStream.rangeClosed(1, 2_500)).allMatch(i -> one.status("n" + i).equals("ACTIVE"));
  }
}
