package io.quorate.control.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.core.CoreRig.Member;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store that is full, slow, or restored from a backup. */
final class StoreTroubleTest {

  private static final String LARGE = "x".repeat(300);

  private final CoreRig rig = new CoreRig();
  private final Member one = rig.start("one");

  private void put(Member member, String key) {
    var done = member.put(key, "name", LARGE);
    rig.settle();
    assertThat(done).isCompleted();
  }

  @Test
  void aFullStoreRefusesOnlyTheRequestsThatNeedRoom() {
    Member two = rig.start("two");
    put(one, "things/old");
    rig.isFull = true;

    var created = one.put("things/new", "name", LARGE);
    var read = one.core.transact(edit -> List.copyOf(edit.under("things/").keySet()));
    var removed = one.remove("things/old");
    rig.runSeconds(20);

    assertThat(created.exceptionNow()).hasMessageContaining("nothing was changed");
    assertThat(read).isCompletedWithValue(List.of("things/old"));
    assertThat(removed).isCompletedWithValue(true);
    assertThat(two.core.records().under("things/")).isEmpty();
    assertThat(rig.values).containsKeys("controllers/one", "controllers/two");

    rig.isFull = false;
    rig.runSeconds(2);
    put(one, "things/new");
    assertThat(one.log)
        .containsExactly("the store refuses changes: no space", "the store takes changes again");
  }

  @Test
  void aCommitThatIsRefusedAndYetMadeCountsOnce() {
    rig.isFull = true;
    rig.makesRefusedCommit = true;
    one.isWatchSilent = true;

    var taken = one.core.transact(edit -> Counter.raise(edit, "counters/test", 0));
    rig.runSeconds(5);

    assertThat(taken).isCompletedWithValue(1L);
  }

  @Test
  void aControllerThatStartsOnAFullStoreDrivesSwitchesFromTheReserve() {
    put(one, "ports/p");
    one.isDead = true;
    rig.isFull = true;
    rig.hasReserve = true;

    Member later = rig.start("one");
    RigSwitch s1 = new RigSwitch("s1");
    s1.plug("tap1", 1, "p");
    s1.connect(later);
    var created = later.put("things/new", "name", LARGE);
    rig.runSeconds(3);

    assertThat(later.status("p")).isEqualTo("ACTIVE");
    assertThat(created).isCompletedExceptionally();
  }

  @Test
  void withoutAReserveItServesReadsAndRemovalsAndTakesItsSwitchesLater() {
    put(one, "ports/p");
    put(one, "things/old");
    one.isDead = true;
    rig.isFull = true;

    Member later = rig.start("one");
    RigSwitch s1 = new RigSwitch("s1");
    s1.plug("tap1", 1, "p");
    s1.connect(later);
    var removed = later.remove("things/old");
    rig.runSeconds(3);
    assertThat(removed).isCompletedWithValue(true);
    assertThat(later.core.status().problem()).isNull();
    assertThat(later.core.status().isRefusing()).isTrue();

    rig.isFull = false;
    rig.runSeconds(3);
    assertThat(later.status("p")).isEqualTo("ACTIVE");
  }

  @Test
  void aReadOfAnyLengthComesToItsEnd() {
    one.readTime = Duration.ofSeconds(50);
    one.isWatchSilent = true;
    put(rig.start("two"), "things/a");

    rig.runSeconds(30);
    assertThat(one.core.status().problem()).isEqualTo("the store is being read");
    rig.runSeconds(30);

    assertThat(one.core.records().get("things/a")).isNotNull();
  }

  /** Returns what brings the store back to its present state. */
  private Runnable backUp() {
    Map<String, String> backup = new TreeMap<>(rig.values);
    int size = rig.commits.size();
    return () -> {
      rig.values.clear();
      rig.values.putAll(backup);
      rig.commits.subList(size, rig.commits.size()).clear();
    };
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 5})
  void aRestoreIsNoticedWhateverRevisionTheStoreHasReachedSince(int commitsSince) {
    Runnable restore = backUp();
    put(one, "things/lost");
    put(one, "things/lost-too");
    one.isCutOff = true;
    rig.runSeconds(2);
    restore.run();
    Member two = rig.start("two");
    for (int i = 0; i < commitsSince; i++) {
      put(two, "others/" + i);
    }
    two.isDead = true;

    one.isCutOff = false;
    var seen =
        one.core.transact(
            edit -> edit.under("things/").size() + " and " + edit.under("others/").size());
    rig.runSeconds(5);

    assertThat(seen).isCompletedWithValue("0 and " + commitsSince);
    assertThat(one.log).filteredOn(line -> line.contains("has gone back")).hasSize(1);
  }

  @Test
  void aControllerIsNotStoppedByTheRecordOfItsPredecessorInABackup() {
    Runnable restore = backUp();
    one.isDead = true;
    Member later = rig.start("one");

    restore.run();
    rig.runSeconds(5);

    assertThat(later.core.failure()).isNotDone();
    put(later, "things/a");
  }

  /** A switch of controller one, with the ports p and q at the numbers 1 and 2. */
  private RigSwitch drivenSwitch() {
    put(one, "ports/p");
    put(one, "ports/q");
    RigSwitch s1 = new RigSwitch("s1");
    s1.plug("tap1", 1, "p");
    s1.plug("tap2", 2, "q");
    s1.connect(one);
    rig.settle();
    return s1;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void afterARestartOnAStoreThatTakesNoWriteSwitchesStillFollowRemovals(boolean hasResigned) {
    RigSwitch s1 = drivenSwitch();
    if (hasResigned) {
      var _ = one.core.resign();
      rig.settle();
    }
    one.isDead = true;
    rig.isFull = true;
    Member later = rig.start("one");
    s1.connect(later);
    rig.runSeconds(2);

    var _ = later.remove("ports/p");
    s1.plug("tap2", 7, "q");
    rig.runSeconds(2);
    assertThat(s1.ports()).containsExactly(7L);

    int updates = s1.updates;
    rig.isFull = false;
    rig.runSeconds(3);
    assertThat(later.status("q")).isEqualTo("ACTIVE");
    assertThat(s1.updates).isEqualTo(updates);
    assertThat(later.log).noneMatch(line -> line.contains("another controller"));
  }

  @Test
  void onAStoreThatTakesNoWriteANewControllerLeavesAnothersSwitchAlone() {
    RigSwitch s1 = drivenSwitch();
    rig.isFull = true;
    Member two = rig.start("two");
    s1.connect(two);
    rig.runSeconds(3);

    s1.plug("tap2", 7, "q");
    rig.runSeconds(3);

    assertThat(s1.ports()).containsExactly(1L, 7L);
    assertThat(two.log).noneMatch(line -> line.contains("s1"));
  }

  @Test
  void aControllerThatStandsInIsFencedByTheNextOwner() {
    RigSwitch s1 = drivenSwitch();
    one.isDead = true;
    rig.isFull = true;
    Member later = rig.start("one");
    s1.connect(later);
    rig.runSeconds(2);
    later.isCutOff = true;
    rig.isFull = false;
    Member two = rig.start("two");
    s1.connect(two);
    rig.runSeconds(10);
    var _ = two.remove("ports/p");

    s1.plug("tap2", 7, "q");
    rig.runSeconds(5);

    assertThat(s1.ports()).containsExactly(7L);
    assertThat(two.log).noneMatch(line -> line.contains("out of date"));
  }

  @Test
  void aStoreThatWasRestoredFromItsOwnBackupStopsNoController() {
    var _ = one.core.identifyStore();
    put(one, "things/kept");
    Runnable restore = backUp();
    put(one, "things/lost");

    restore.run();
    rig.runSeconds(10);

    assertThat(one.core.storeId()).isNotZero();
    assertThat(one.core.failure()).isNotDone();
    assertThat(one.core.records().under("things/")).containsOnlyKeys("things/kept");
  }

  @Test
  void aStoreThatWasEmptiedStopsTheControllerBeforeItRemovesAFlow() {
    var _ = one.core.identifyStore();
    put(one, "ports/p");
    RigSwitch s1 = new RigSwitch("s1");
    s1.plug("tap1", 1, "p");
    s1.connect(one);
    rig.runSeconds(3);
    assertThat(one.status("p")).isEqualTo("ACTIVE");
    int updates = s1.updates;

    rig.values.clear();
    rig.commits.clear();
    rig.runSeconds(10);

    assertThat(s1.updates).isEqualTo(updates);
    assertThat(one.core.failure().getNow("")).contains("emptied or replaced");
    assertThat(rig.values).isEmpty();
  }
}
