package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.trace.TimelineWriter;
import io.quorate.fixture.Rounds;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What becomes of a durable group whose disks fill up, are slow, or are torn away while writing.
 */
final class DiskStoriesTest {

  private static final String DURABLE = "wan-three-kv";
  private static final long MS = 1_000_000;

  @Tag("slow")
  @Test
  void whatWasAnsweredOutlivesPowerCutsSlowAndFullDisks() {
    Path shipped = TestFabrics.root().resolve("faults/power-cut.yaml");
    FaultSchedule faults = FaultFile.read(shipped, TestFabrics.shipped(DURABLE));

    RunResult run = scenario(DURABLE).following(faults).lasting("6s").isFine();

    assertThat(run.count(Figure.FAULTS)).isEqualTo(faults.faults().size());
    assertThat(run.count(Figure.ELECTIONS)).isGreaterThan(2);
    assertThat(run.count(Figure.CHECKPOINTS)).isPositive();
    assertThat(run.count(Figure.DRAIN_NS)).as("no healing was needed").isLessThan(100 * MS);
  }

  /** The file that live runs use. */
  @Tag("long")
  @Test
  void everythingThatCanBeBrokenForRealIsBrokenHereAsWell() {
    Path shipped = TestFabrics.root().resolve("faults/everything-live.yaml");
    FaultSchedule faults = FaultFile.read(shipped, TestFabrics.shipped(DURABLE));

    RunResult run =
        scenario(DURABLE).asking("clients=1,think=20ms").following(faults).lasting("24s").isFine();

    assertThat(run.count(Figure.FAULTS)).isEqualTo(faults.faults().size());
    assertThat(run.count(Figure.DRAIN_NS)).as("no healing was needed").isLessThan(100 * MS);
  }

  @Tag("slow")
  @Test
  void aLeaderThatLosesItsDiskLosesItsVoteAndNothingElseIsLost() {
    RunResult run = scenario(DURABLE).at("300ms", "disk-lost: S1").isFine();

    assertThat(run.count(Figure.ELECTIONS)).isPositive();
    assertThat(run.troubles()).singleElement().asString().startsWith("S1: it has lost its disk");
  }

  @ParameterizedTest
  @ValueSource(strings = {"wan-three", DURABLE})
  void aLeaderWithAForeignDiskStaysOutUntilItHasItsOwnAgain(String fabric) {
    RunResult run =
        scenario(fabric)
            .asking("think=10ms")
            .at("50ms", "disk-foreign: S1", "for: 200ms")
            .at("300ms", "crash: S3")
            .lasting("0.6s")
            .isFine();

    assertThat(run.count(Figure.ELECTIONS)).isPositive();
    assertThat(run.count(Figure.DRAIN_NS)).as("S1 votes again").isLessThan(50 * MS);
    assertThat(run.troubles()).isEmpty();
  }

  /** The crash falls between records on the new disk and the deliveries that wait for them. */
  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"wan-three", DURABLE})
  void aMemberThatCrashesWhileItRefillsALostDiskSkipsAndRepeatsNothing(String fabric) {
    for (int crashMs = 152; crashMs <= 172; crashMs += 2) {
      RunResult run =
          scenario(fabric)
              .seed(crashMs)
              .at("150ms", "disk-lost: S3")
              .at("150ms", "slow-disk: {on: S3, times: 20}", "for: 40ms")
              .at(crashMs + "ms", "crash: S3", "for: 5ms")
              .lasting("0.2s")
              .isFine();

      assertThat(run.count(Figure.HOSTS_GIVEN_UP)).isZero();
    }
  }

  @Tag("slow")
  @Test
  void aMemberThatIsGivenAnOlderCopyOfItsDiskIsRecognised() {
    RunResult run = scenario(DURABLE).at("300ms", "disk-set-back: S3", "for: 200ms").isFine();

    assertThat(run.troubles()).singleElement().asString().startsWith("S3: it has lost its disk");
  }

  @Tag("slow")
  @Test
  void aMemberThatRestartsHasItsTicksAlthoughItsClockWasSetBack() {
    RunResult run =
        scenario(DURABLE)
            .asking("clients=1,think=20ms")
            .at("10ms", "clock-jump: {on: S2, back: 5000 ticks}")
            .at("10ms", "clock-jump: {on: S3, back: 5000 ticks}")
            .at("20ms", "reboot: S2")
            .at("20ms", "reboot: S3")
            .at("50ms", "pause: S1", "for: 700ms")
            .lasting("0.7s")
            .isFine();

    assertThat(run.count(Figure.ELECTIONS)).isPositive();
  }

  /**
   * Only P1 and L1 hold what the copy lacks. They answer L3, and fail before it gets a snapshot,
   * for it first asks the two silent members for the values.
   */
  @Test
  void anOlderCopyThatHasHeardOfAHigherWatermarkHelpsNobodyToLead() {
    Fabric fabric = TestFabrics.changed("leaf-spine-five", "paxos:\n", "paxos:\n  window: 4\n");

    scenario(fabric)
        .asking("clients=1,think=4ms")
        .at("100ms", "disk-set-back: L3", "for: 30ms")
        .at("100ms", "partition: {from: [P1, P2, L1, L3], to: [L2], one-way: yes}", "for: 70ms")
        .at("100ms", "partition: {from: [P1, L1, L2, L3], to: [P2], one-way: yes}", "for: 70ms")
        .at("129ms", "crash: P1", "for: 3ms")
        .at("129ms", "crash: L1", "for: 3ms")
        .at("170ms", "crash: P1", "for: 600ms")
        .at("170ms", "crash: L1", "for: 600ms")
        .lasting("0.8s")
        .isFine();
  }

  @Test
  void manyRecordsShareASync() {
    RunResult run = scenario(DURABLE).at("10ms", "slow-disk: {on: S1, times: 20}").isFine();

    assertThat(run.count(Figure.RECORDS_STORED)).isGreaterThan(run.count(Figure.SYNCS) * 3 / 2);
    assertThat(run.count(Figure.SYNCS)).isGreaterThan(100);
  }

  @Tag("slow")
  @Test
  void aSlowLeaderMakesAnswersSlowAndNothingWorse() {
    long usual = scenario(DURABLE).isFine().latency().p50Ns();

    RunResult run = scenario(DURABLE).at("0s", "slow-disk: {on: S1, times: 100}").isFine();

    assertThat(run.latency().p50Ns()).isGreaterThan(usual + 5 * MS);
  }

  @Test
  void aLeaderWhoseDiskIsFullFallsSilentAndAnotherLeads() {
    RunResult run = scenario(DURABLE).at("200ms", "disk-full: S1", "for: 500ms").isFine();

    assertThat(run.count(Figure.ELECTIONS)).isPositive();
  }

  @Test
  void aFollowerWhoseDiskIsFullIsNotMissedAndCatchesUpWhenThereIsRoomAgain() {
    RunResult run = scenario(DURABLE).at("200ms", "disk-full: S3", "for: 500ms").isFine();

    assertThat(run.count(Figure.ELECTIONS)).isZero();
    assertThat(run.latency().maxNs()).isLessThan(10 * MS);
  }

  /**
   * Two of three have no room: the leader cannot get a majority, and is not deposed for nothing.
   */
  @Tag("slow")
  @Test
  void withoutRoomAtAMajorityNothingIsChosenUntilThereIsRoom() {
    RunResult run =
        scenario(DURABLE)
            .at("200ms", "disk-full: S2", "for: 300ms")
            .at("200ms", "disk-full: S3", "for: 400ms")
            .isFine();

    assertThat(run.latency().maxNs()).isGreaterThan(250 * MS);
  }

  @Tag("slow")
  @Test
  void theLeaderCrashesWhileItsLastVoteIsOnItsWayToTheDisk() {
    long torn = 0;
    for (long seed = 1; seed <= (torn == 0 ? 50 : Rounds.of(10)); seed++) {
      RunResult run =
          scenario(DURABLE)
              .seed(seed)
              .at("190ms", "slow-disk: {on: S1, times: 20}", "for: 20ms")
              .at("200ms", "crash: S1", "for: 150ms")
              .isFine();
      torn += run.count(Figure.TORN_BYTES);
      assertThat(run.count(Figure.ELECTIONS)).isPositive();
    }

    assertThat(torn).isPositive();
  }

  /**
   * S1 chooses alone. It crashes when its disk has a checkpoint of what it has not told anybody
   * yet, comes back with that, and the others, which were cut off, are given it as a whole. So it
   * is in one of some fifteen of these runs.
   */
  @Tag("slow")
  @Test
  void slotsOfWhichOnlyACheckpointTellsAreCaughtUpWithToo() {
    Fabric fabric =
        TestFabrics.changed(DURABLE, "leader: S1", "leader: S1\n  phase1: 3\n  phase2: 1");
    for (long seed = 1; seed <= Rounds.of(40); seed++) {
      scenario(fabric)
          .seed(seed)
          .asking("clients=1,think=0ms")
          .at("150ms", "partition: {from: [S1], to: [S2, S3]}", "for: 100ms")
          .at("150ms", "slow-disk: {on: S1, times: 100}", "for: 80ms")
          .at("212ms", "crash: S1", "for: 80ms")
          .lasting("0.3s")
          .isFine();
    }
  }

  @Tag("slow")
  @Test
  void aLogWhoseEndIsTornIsGoneOnWith() {
    long torn = 0;
    for (long seed = 1; seed <= (torn == 0 ? 50 : Rounds.of(10)); seed++) {
      RunResult run =
          scenario(DURABLE)
              .seed(seed)
              .at("190ms", "slow-disk: {on: S1, times: 20}", "for: 20ms")
              .at("200ms", "log-torn: S1")
              .isFine();
      torn += run.count(Figure.TORN_BYTES);
    }

    assertThat(torn).isPositive();
  }

  @Tag("slow")
  @Test
  void aMemberWhoseLogHasLostWhatWasSyncedTakesNoPartUntilItIsPutBack() {
    RunResult run = scenario(DURABLE).at("200ms", "log-lost: S1", "for: 400ms").isFine();

    assertThat(run.count(Figure.ELECTIONS)).isPositive();
  }

  /** If one of them spoke as if nothing had happened, something would be chosen. */
  @Test
  void withoutTheLogsOfAMajorityNothingIsChosenUntilOneIsBack() {
    RunResult run =
        scenario(DURABLE)
            .at("200ms", "log-lost: S2", "for: 300ms")
            .at("200ms", "log-lost: S3", "for: 400ms")
            .isFine();

    assertThat(run.latency().maxNs()).isGreaterThan(250 * MS);
  }

  @Test
  void aMemberWhoseFullLogIsLostDoesNotRestartWithoutEnd() {
    StringWriter timeline = new StringWriter();

    RunResult run =
        scenario(DURABLE)
            .at("100ms", "disk-full: S2", "for: 150ms")
            .at("200ms", "log-lost: S2", "for: 100ms")
            .lasting("0.4s")
            .run(new Outputs(null, new TimelineWriter(timeline)));

    assertThat(run.violations()).isEmpty();
    assertThat(timeline.toString()).contains("disk full").containsOnlyOnce("cannot start");
  }

  @Test
  void aLogIsLostWhileItsSwitchIsDownOrStandsStill() {
    scenario(DURABLE)
        .at("200ms", "crash: S1", "for: 200ms")
        .at("300ms", "log-lost: S1", "for: 200ms")
        .at("300ms", "reboot: S1")
        .at("450ms", "crash: S1", "for: 100ms")
        .at("600ms", "pause: S2", "for: 100ms")
        .at("650ms", "log-lost: S2", "for: 100ms")
        .isFine();
  }

  @Test
  void everyMembersProgramIsStartedAnewAtOnceAndAllIsThere() {
    RunResult run =
        scenario(DURABLE)
            .at("300ms", "reboot: S1")
            .at("300ms", "reboot: S2")
            .at("300ms", "reboot: S3")
            .isFine();

    assertThat(run.count(Figure.REBOOTS)).as("none without memory").isZero();
    assertThat(run.count(Figure.ELECTIONS)).isPositive();
  }

  /**
   * What each switch had ordered, its service hosts get, though all switches were without power.
   */
  @Tag("slow")
  @Test
  void noServiceHostMissesAPacketWhenAllSwitchesLosePower() {
    Story story = scenario("wan-three").lasting("1.5s");
    for (String member : TestFabrics.shipped("wan-three").group().members()) {
      story.at("300ms", "crash: " + member, "for: 100ms");
      story.at("700ms", "crash: " + member, "for: 200ms");
    }

    RunResult run = story.isFine();

    assertThat(run.count(Figure.HOSTS_GIVEN_UP)).isZero();
    assertThat(run.count(Figure.HOST_PACKETS)).isPositive();
  }

  @Test
  void nothingIsAnsweredWhileAllDisksAreFullAndEverythingAfterwards() {
    Story story = scenario(DURABLE);
    for (String member : TestFabrics.shipped(DURABLE).group().members()) {
      story.at("200ms", "disk-full: " + member, "for: 400ms");
    }

    RunResult run = story.isFine();

    assertThat(run.latency().maxNs()).isGreaterThan(400 * MS);
  }

  @Tag("slow")
  @Test
  void powerFailsForTheWholeGroupOverAndOverAndNothingThatWasAnsweredIsLost() {
    long torn = 0;
    long checkpoints = 0;
    for (long seed = 1; seed <= (torn == 0 ? 50 : Rounds.of(5)); seed++) {
      Story story = scenario(DURABLE).seed(seed).lasting("2s");
      for (int times = 1; times <= 4; times++) {
        for (String member : TestFabrics.shipped(DURABLE).group().members()) {
          story.at(times * 400 + "ms", "crash: " + member, "for: 30ms");
        }
      }
      RunResult run = story.isFine();
      torn += run.count(Figure.TORN_BYTES);
      checkpoints += run.count(Figure.CHECKPOINTS);
    }

    assertThat(torn).isPositive();
    assertThat(checkpoints).isPositive();
  }

  /** Its own vote is the quorum, and it answers before the delivery is recorded. */
  @Test
  void aSingleMemberLosesNothingThatItHasAnswered() {
    Story story =
        scenario(TestFabrics.changed("wan-three-kv", "members: [S1, S2, S3]", "members: [S1]"));
    for (int ms = 50; ms < 1_000; ms += 190) {
      story.at(ms + "ms", "crash: S1", "for: 5ms");
    }

    story.asking("clients=2,think=0,keys=8").isFine();
  }
}
