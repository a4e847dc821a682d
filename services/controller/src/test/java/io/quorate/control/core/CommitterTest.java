package io.quorate.control.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.control.core.CoreRig.Member;
import io.quorate.control.records.Index;
import io.quorate.control.store.ControlStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Several controllers, one store. */
final class CommitterTest {

  private final CoreRig rig = new CoreRig();
  private final Member one = rig.start("one");

  private static CompletableFuture<Long> takeNumber(Member member) {
    return member.core.transact(edit -> Counter.raise(edit, "counters/test", 0));
  }

  @Test
  void controllersThatRestartGiveOutNoNumberTwice() {
    List<Member> members = new ArrayList<>(List.of(one, rig.start("two"), rig.start("three")));
    List<CompletableFuture<Long>> taken = new ArrayList<>();
    SeededRandom random = new SeededRandom(7);
    for (int i = 0; i < 600; i++) {
      int which = random.nextInt(3);
      taken.add(takeNumber(members.get(which)));
      members.get(which).losesAnswers = random.chance(0.2);
      rig.run(Duration.ofNanos(random.nextInt(2_000_000)));
      if (i % 100 == 99) {
        members.get(which).isDead = true;
        members.set(which, rig.start(List.of("one", "two", "three").get(which)));
      }
    }
    members.forEach(member -> member.losesAnswers = false);
    rig.runSeconds(5);

    assertThat(taken.stream().filter(CompletableFuture::isDone).map(CompletableFuture::join))
        .hasSizeGreaterThan(550)
        .doesNotHaveDuplicates();
  }

  @Test
  void aCommitWhoseAnswerIsLostHappensOnce() {
    one.losesAnswers = true;
    CompletableFuture<Long> taken = takeNumber(one);
    rig.runSeconds(3);

    assertThat(taken).isCompletedWithValue(1L);
    assertThat(rig.values).containsEntry("counters/test", "{\"value\":1}");
  }

  @Test
  void aReadSeesWhatAnotherControllerHasAcknowledged() {
    Member two = rig.start("two");
    two.isWatchSilent = true;
    var written = one.put("things/a", "n", 1);
    rig.settle();
    assertThat(written).isCompleted();

    var read = two.core.transact(edit -> edit.get("things/a") != null);
    rig.runSeconds(5);

    assertThat(read).isCompletedWithValue(true);
  }

  @Test
  void anExceptionUndoesOnlyItsOwnTransaction() {
    var before = one.put("ports/a", "name", "x");
    var failing =
        one.core.transact(edit -> {
          edit.put("ports/a", Map.of("name", "y"));
          edit.put("ports/b", Map.of("name", "x"));
          throw new IllegalStateException("no");
        });
    var after = one.core.transact(edit -> edit.ids(Index.of("ports", "name"), "x"));
    rig.settle();

    assertThat(before).isCompleted();
    assertThat(failing.exceptionNow()).hasMessage("no");
    assertThat(after).isCompletedWithValue(List.of("a"));
    assertThat(rig.values)
        .containsEntry("ports/a", "{\"name\":\"x\"}")
        .doesNotContainKey("ports/b");
  }

  private CompletableFuture<Integer> putMany(String collection, int count) {
    return one.core.transact(edit -> {
      IntStream.range(0, count).forEach(i -> edit.put(collection + "/" + i, Map.of()));
      return count;
    });
  }

  @Test
  void transactionsThatFitOnlyAloneAreCommittedApart() {
    var results = List.of(putMany("a", 3_000), putMany("b", 3_000), putMany("c", 4_000));
    rig.settle();

    assertThat(results.subList(0, 2)).allSatisfy(each -> assertThat(each).isCompleted());
    assertThat(results.getLast().exceptionNow()).isInstanceOf(TooLargeException.class);
    assertThat(rig.commits).allMatch(each -> each.writes().size() <= ControlStore.WRITES_MAX);
    assertThat(rig.values).containsKeys("a/2999", "b/2999").doesNotContainKey("c/0");
  }

  @Test
  void aCommitThatTheStoreNeverTakesDoesNotBlockLaterOnes() {
    one.writesMax = 10;
    var refused = putMany("a", 20);
    rig.runSeconds(12);
    var later = putMany("b", 2);
    rig.settle();
    assertThat(refused).isCompletedExceptionally();
    assertThat(later).isCompletedWithValue(2);
  }

  @Test
  void withoutTheStoreARequestSaysWhetherItMayHaveHappened() {
    one.isCutOff = true;
    var sent = one.put("things/a", "n", 1);
    rig.settle();
    var queued = one.put("things/b", "n", 1);
    rig.runSeconds(12);
    one.isCutOff = false;
    rig.runSeconds(2);

    assertThat(sent.exceptionNow()).hasMessageContaining("may or may not");
    assertThat(queued.exceptionNow()).hasMessageContaining("nothing was changed");
    assertThat(rig.values).doesNotContainKey("things/b");
    assertThat(one.log)
        .containsExactly("the store does not answer: no route", "the store answers again");
  }

  @Test
  void theStoreCompactsPastAWatch() {
    Member two = rig.start("two");
    var _ = one.put("things/old", "n", 1);
    rig.settle();
    two.isCutOff = true;
    var _ = one.remove("things/old");
    var _ = one.put("things/new", "n", 1);
    rig.settle();
    rig.compacted = rig.commits.size();
    two.isCutOff = false;
    rig.runSeconds(10);

    assertThat(two.core.records().under("things/")).containsOnlyKeys("things/new");
    assertThat(two.reads).isEqualTo(2);
  }

  @Test
  void aBusyControllerLetsASlowerOneCommit() {
    Member two = rig.start("two");
    keepBusy();
    var taken = takeNumber(two);
    rig.settle();

    assertThat(taken).isCompleted();
  }

  private void keepBusy() {
    var _ = takeNumber(one).thenRun(this::keepBusy);
  }

  @Test
  void aControllerAloneWritesNothingWhileItIsIdle() {
    int before = rig.commits.size();
    rig.runSeconds(30);

    assertThat(rig.commits).hasSize(before);
  }

  @Test
  void theEarlierOfTwoControllersWithOneNameStops() {
    Member later = rig.start("one");
    rig.runSeconds(3);

    assertThat(one.core.failure().getNow("")).contains("another controller called one");
    assertThat(later.core.failure()).isNotDone();
  }

  @Test
  void aControllerThatHasStoppedLeavesTheStoreAlone() {
    one.isWatchSilent = true;
    var _ = rig.start("one").put("things/a", "n", 1);
    rig.settle();
    one.isWatchSilent = false;
    rig.runSeconds(3);
    assertThat(one.core.failure()).isDone();
    assertThat(one.reads).isOne();
  }

  @Test
  void damagedRecordsAreNamedAndIgnored() {
    one.isDead = true;
    Map<String, String> damaged =
        Map.of(
            "bindings/p", "{\"installed\":1}",
            "controllers/two", "{}",
            "counters/wait", "{\"value\":\"1\"}",
            "interfaces/s1/tap1", "[]",
            "owners/s1", "{\"controller\":\"two\"}",
            "switches/s1", "{\"lost\":false}",
            "things/a", "{");
    rig.values.putAll(damaged);
    Member two = rig.start("two");
    RigSwitch s1 = new RigSwitch("s1");
    s1.plug("tap1", 1, "p");
    s1.connect(two);
    var _ = two.put("ports/p", "name", "");
    rig.runSeconds(3);
    assertThat(two.status("p")).isEqualTo("ACTIVE");
    assertThat(damaged.keySet())
        .allMatch(key -> two.log.stream().anyMatch(line -> line.startsWith("ignoring " + key)));
  }

  @Test
  void recordsOfALaterFormatAreLeftAlone() {
    one.isDead = true;
    rig.values.put("counters/format", "{\"value\":3}");
    int before = rig.commits.size();

    assertThat(rig.start("two").core.failure().getNow("")).contains("format 3");
    assertThat(rig.commits).hasSize(before);
  }

  @Test
  void aStoreThatWasRestoredFromABackupIsReadAgain() {
    Map<String, String> backup = new TreeMap<>(rig.values);
    var _ = one.put("things/a", "n", 1);
    rig.settle();
    rig.values.clear();
    rig.values.putAll(backup);
    rig.commits.removeLast();
    rig.runSeconds(3);

    assertThat(one.core.records().get("things/a")).isNull();
    assertThat(one.log).anyMatch(line -> line.contains("has gone back"));
  }
}
