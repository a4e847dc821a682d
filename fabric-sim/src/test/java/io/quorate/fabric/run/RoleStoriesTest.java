package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.Moment;
import io.quorate.fabric.fault.PlayedFaults;
import io.quorate.fabric.fault.TimedMoment;
import io.quorate.sim.shrink.Shrinker;
import io.quorate.sim.shrink.Shrunk;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs whose faults name roles. */
@Tag("slow")
final class RoleStoriesTest {
  private static final String FEW_REQUESTS = "clients=1,think=50ms";

  private static FaultSchedule played(Story story, RunResult result) {
    return PlayedFaults.of(story.scenario().faults(), result.moments()).schedule();
  }

  /** Requires that each fault has hit the member that was elected last. */
  private static void assertLeadersWereHit(RunResult result, int count) {
    String leader = "";
    for (TimedMoment each : result.moments()) {
      if (each.moment() instanceof Moment.Leads(int _, String member, int _)) {
        leader = member;
      } else if (each.moment() instanceof Moment.Begins(String fault, int _)) {
        assertThat(fault).endsWith(" " + leader);
      }
    }
    assertThat(result.count(Figure.FAULTS)).isEqualTo(count);
  }

  @Test
  void clientsAreServedWhileEachOfThreeLeadersIsDown() {
    Fabric fabric = TestFabrics.shipped("leaf-spine-five");
    FaultSchedule faults =
        FaultFile.read(TestFabrics.root().resolve("faults/fail-over.yaml"), fabric);
    RunResult result =
        scenario(fabric).asking(FEW_REQUESTS).lasting("5s").following(faults).isFine();
    assertLeadersWereHit(result, 3);
    assertThat(result.count(Figure.ELECTIONS)).isGreaterThanOrEqualTo(3);
    assertThat(result.latency().maxNs()).isLessThan(faults.faults().getFirst().durationNs() / 2);
  }

  @Test
  void aLeaderIsStillTheLeaderAfterAShortPause() {
    assertLeadersWereHit(
        scenario("wan-three")
            .asking(FEW_REQUESTS)
            .at("100ms", "pause: leader", "for: 5ms")
            .at("200ms", "crash: leader")
            .isFine(),
        2);
  }

  @Test
  void aFaultWaitsForTheElectionAndTheSavedRunNamesTheWinner(@TempDir Path temp) {
    Story story =
        scenario("wan-three")
            .asking(FEW_REQUESTS)
            .at("100ms", "crash: leader", "for: 400ms")
            .at("100ms", "crash: leader", "for: 50ms");
    Path place = temp.resolve("run");
    try (RunDirectory directory = RunDirectory.create(place, story.scenario())) {
      RunResult result = story.run(directory.outputs());
      assertLeadersWereHit(result, 2);
      directory.finish(result);
    }
    assertThat(place.resolve("faults.yaml"))
        .content()
        .contains("crash: S1")
        .doesNotContain("leader");
    assertThat(place.resolve("summary.txt"))
        .content()
        .containsPattern("leader at 100ms: crash S[23], after waiting");
    RunDirectory.Recorded saved = RunDirectory.read(place);
    assertThat(story.following(saved.scenario().faults()).run().digestText())
        .isEqualTo(saved.digest());
  }

  @Test
  void aFaultThatFindsNobodyIsReported() {
    Story story =
        scenario("wan-three")
            .asking(FEW_REQUESTS)
            .at("100ms", "crash: leader")
            .at("100ms", "crash: follower")
            .at("200ms", "pause: leader");
    RunResult run = story.run();

    assertThat(run.checked()).isEqualTo(RunResult.Outcome.FINE);
    assertThat(run.outcome()).isEqualTo(RunResult.Outcome.UNKNOWN);
    assertThat(SimulatedReport.of(story.scenario(), run).text())
        .contains("the pause never began", "1 of 3 faults");
  }

  @Test
  void aRoleCanBeOfAnotherGroup() {
    Story story =
        scenario("two-groups").asking(FEW_REQUESTS).at("300ms", "reboot: leader in group 2");
    Fabric fabric = story.scenario().fabric();
    assertThat(played(story, story.isFine()).faults().getLast().fault().target())
        .isEqualTo(fabric.services().getLast().group().leader())
        .isNotEqualTo(fabric.group().leader());
  }

  @Test
  void aFailedRunShrinksToFaultsWithNames() {
    Story story =
        scenario("wan-three-kv")
            .asking(FEW_REQUESTS)
            .lasting("0.3s")
            .at("50ms", "pause: follower", "for: 1ms")
            .at("100ms", "disk-lost: previous")
            .at("100ms", "disk-lost: leader");
    RunResult result = story.run();
    Shrunk shrunk =
        Shrinker.shrink(
            story.scenario(),
            result,
            Shrinker.simulator(story.scenario(), result, Budget.unlimitedTime()),
            100,
            Budget.unlimitedTime());
    assertThat(Disturbances.others(shrunk.scenario().faults()))
        .isNotEmpty()
        .allMatch(each -> each.fault().describe().matches("disk-lost S[123]"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"wan-three", "wan-three-volatile", "leaf-spine-five-kv", "two-groups"})
  void theSavedScheduleGivesTheSameRun(String fabric) {
    long first = Long.getLong("first", 1);
    for (long seed = first; seed < first + Integer.getInteger("seeds", 4); seed++) {
      Story story = withRandomRoles(fabric, seed);
      String command = story.toString();
      RunResult result = story.run();
      String saved = FaultFile.write(played(story, result));
      RunResult again = story.following(TestFabrics.faults(saved, story.scenario().fabric())).run();
      assertThat(again.digest()).as("%s%s", command, saved).isEqualTo(result.digest());
      assertThat(again.counts()).as("%s%s", command, saved).isEqualTo(result.counts());
      assertThat(result.violations()).as("%s", command).isEmpty();
    }
  }

  private static Story withRandomRoles(String fabric, long seed) {
    SeededRandom random = new SeededRandom(seed);
    Story story =
        scenario(fabric)
            .seed(seed)
            .asking(FEW_REQUESTS)
            .lasting("0.6s")
            .at("50ms", "pause: leader", "for: 150ms");
    for (int left = 6; left > 0; left--) {
      String time = 10 * random.nextInt(50) + "ms";
      String role = any(random, "leader", "leader", "follower", "previous");
      story.at(
          any(
              random,
              time,
              time,
              "when pause leader begins",
              "when pause begins",
              "when pause leader ends + " + time),
          any(random, "crash: ", "pause: ", "isolate: ", "link-down: follower-") + role,
          any(random, "for: 10ms", "for: 200ms", "for: 9s", "until: pause leader ends"));
    }
    return story;
  }

  private static String any(SeededRandom random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
