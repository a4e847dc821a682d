package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.fault.Moment;
import io.quorate.fabric.fault.TimedMoment;
import io.quorate.fabric.run.RunResult.Outcome;
import io.quorate.fixture.Seeds;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Faults that wait for what happens. */
class MomentStoriesTest {

  private static final long MS = 1_000_000;

  private static long timeNs(RunResult run, String moment) {
    List<Long> times =
        run.moments().stream()
            .filter(each -> each.moment().describe().equals(moment))
            .map(TimedMoment::timeNs)
            .toList();
    assertThat(times).as(moment).hasSize(1);
    return times.getFirst();
  }

  private static Story crashUntilS2Leads(long seed) {
    return scenario("wan-three")
        .seed(seed)
        .at("when slot 40 is decided + 1ms", "crash: S1", "until: S2 first leads + 3ms")
        .at("when crash S1 ends", "pause: S3", "for: 2ms");
  }

  @Tag("long")
  @Test
  void aFaultBeginsWhenASlotIsDecidedAndEndsWhenTheNextLeaderLeads() {
    RunResult run =
        crashUntilS2Leads(
                Seeds.first(
                    "S2 is the next leader",
                    seed ->
                        crashUntilS2Leads(seed).run().moments().stream()
                            .anyMatch(each -> each.moment().describe().equals("S2 first leads"))))
            .isFine();

    long crashNs = timeNs(run, "slot 40 is decided") + MS;
    assertThat(timeNs(run, "crash S1 begins")).isEqualTo(crashNs);
    long backNs = timeNs(run, "S2 first leads") + 3 * MS;
    assertThat(timeNs(run, "crash S1 ends")).isEqualTo(backNs).isGreaterThan(crashNs);
    assertThat(timeNs(run, "pause S3 begins")).isEqualTo(backNs);
    assertThat(run.count(Figure.FAULTS)).isEqualTo(2);
  }

  @Tag("long")
  @Test
  void whatHappenedBeforeIsNotWaitedForAgain() {
    RunResult run =
        scenario("wan-three")
            .at("when S1 first leads + 100ms", "pause: S3", "until: slot 1 is decided")
            .at("300ms", "pause: S3", "until: slot 1 is decided + 310ms")
            .isFine();

    long pauseNs = timeNs(run, "S1 first leads") + 100 * MS;
    assertThat(timeNs(run, "pause S3 begins")).isEqualTo(pauseNs);
    assertThat(timeNs(run, "pause S3 ends")).as("the slot was decided").isEqualTo(pauseNs);
    assertThat(timeNs(run, "pause S3 ends for the 2nd time"))
        .isEqualTo(timeNs(run, "slot 1 is decided") + 310 * MS);
  }

  @Test
  void aFaultWhoseMomentNeverComesDoesNotHoldTheRunUp() {
    RunResult run =
        scenario("wan-three")
            .asking("requests=5")
            .lasting("5s")
            .at("when S3 leads for the 9th time", "crash: S3")
            .run();

    assertThat(run.checked()).isEqualTo(Outcome.FINE);
    assertThat(run.outcome()).as("the fault was left out").isEqualTo(Outcome.UNKNOWN);
    assertThat(run.count(Figure.FAULTS)).isZero();
    assertThat(run.count(Figure.END_NS)).isLessThan(1_000 * MS);
    assertThat(run.moments().getFirst().moment())
        .isEqualTo(new Moment.Leads(Moment.FIRST_GROUP, "S1", 1));
  }

  @Tag("slow")
  @Test
  void eachGroupHasItsOwnSlotsAndLeaders() {
    RunResult run =
        scenario("two-groups")
            .at("when slot 20 is decided in group 2", "pause: S3", "for: 1ms")
            .isFine();

    assertThat(timeNs(run, "pause S3 begins"))
        .isEqualTo(timeNs(run, "slot 20 is decided in group 2"))
        .isNotEqualTo(timeNs(run, "slot 20 is decided"));
  }
}
