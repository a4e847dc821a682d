package io.quorate.fabric.run;

import static io.quorate.fabric.run.Measured.MS;
import static io.quorate.fabric.run.Measured.pod;
import static io.quorate.fabric.run.Measured.run;
import static io.quorate.fabric.run.Measured.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.report.LostFrames;
import io.quorate.fabric.report.LostFrames.Cause;
import io.quorate.fabric.trace.KeptTimeline;
import io.quorate.fabric.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every lost frame is counted with its cause and its place. */
final class LostFramesStoriesTest {

  private static final String VOLATILE = "members: [T1, T2, T3], durability: volatile";

  private static Fabric five(String more) {
    return TestFabrics.parse(
        "fabric: pod",
        "service: {delivery: state machine}",
        "switches: [E, C, T1, T2, T3, T4, T5]",
        "hosts: [{client: c1, on: E, latency: 10us, bandwidth: 10Gbit/s}]",
        "paxos: {members: [T1, T2, T3, T4, T5], durability: volatile, batch: 1}",
        "links: [{between: [C, T1]}, {between: [C, T2]}, {between: [C, T3]}, {between: [C, T4]},",
        "  {between: [C, T5]}, {between: [C, E]" + more + "}]");
  }

  @Test
  void theSummaryNamesAFullQueueAndCountsWhatTheTimelineShows() {
    Scenario crowd = scenario(five(""), "clients=200,think=0", "", 3 * MS, 1);
    List<TraceEvent> timeline = new ArrayList<>();

    RunResult result =
        Run.execute(
            crowd,
            new Outputs(null, new KeptTimeline(timeline)),
            Progress.NONE,
            Budget.unlimitedTime());

    long lost = timeline.stream().filter(each -> each.text().contains("queue full")).count();
    assertThat(lost).isPositive();
    assertThat(SimulatedReport.of(crowd, result).text())
        .containsPattern("frames lost +" + lost + " in a full queue of a link: .*T1");
    assertThat(LostFrames.in(result.drops()).line().fields()).containsEntry("frames-lost", lost);
  }

  @Test
  void eachFrameThatALinkLosesCostsARetry() {
    RunResult result = run(five(", loss: 5%"), "clients=4,think=0", "", 100 * MS);

    LostFrames lost = LostFrames.in(result.drops());
    assertThat(lost.by(Cause.LINK_LOSS)).containsOnlyKeys("C->E", "E->C");
    assertThat(lost.total()).isEqualTo(result.count(Figure.RETRIES));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "loss: {link: C-T3, probability: 50%} | FAULT | C->T3",
        "isolate: T3 | FAULT | C->T3",
        "messages: {drop: all, from: [T1], to: [T3]} | FAULT | T3",
        "link-down: C-T3 | LINK_DOWN | C->T3",
        "link-down: C-T3 | TABLES | T1",
        "flow-wipe: C | TABLES | C"
      })
  void aFaultsLossesHaveTheirCauseAndPlace(String fault, Cause cause, String place) {
    String faults = "{at: 10ms, " + fault + "}";

    RunResult result = run(pod("state machine", VOLATILE), "clients=2,think=1ms", faults, 60 * MS);

    assertThat(LostFrames.in(result.drops()).by(cause)).containsKey(place);
  }

  @ParameterizedTest
  @ValueSource(strings = {"wan-three", "wan-three-standby-kv", "leaf-spine-five", "two-groups"})
  void aCalmRunLosesNothing(String name) {
    RunResult result = run(TestFabrics.shipped(name), "clients=2", "", 50 * MS);

    assertThat(LostFrames.in(result.drops()).entries()).isEmpty();
  }
}
