package io.quorate.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.campaign.NodeScenarios;
import io.quorate.fabric.fault.Moment;
import io.quorate.fabric.fault.TimedMoment;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceLog;
import io.quorate.testkit.example.Stock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each fault really acts on the nodes, and the group survives it. */
class FaultEffectsTest {

  private static final OwnMachine STOCK =
      new OwnMachine(Stock::new, _ -> "1".getBytes(UTF_8), _ -> new byte[0], null, false, _ -> {});
  private static final NodeScenarios SCENARIOS = new NodeScenarios(STOCK, 3, 400_000_000);
  private static final String NEW_LEADER = "S[23]: leader [23],";

  @TempDir Path folder;

  /**
   * The timeline without frames, from the earliest time of a fault, which is 0 here, to healing.
   */
  private String untilHealed(String faults) throws IOException {
    Path file = Files.writeString(folder.resolve("faults.yaml"), "faults: [" + faults + "]");
    Scenario scenario = SCENARIOS.following(file).apply(1);
    StringBuilder text = new StringBuilder();
    TraceLog timeline =
        new TraceLog() {
          @Override
          public boolean isOn() {
            return true;
          }

          @Override
          public void log(TraceEvent event) {
            long timeNs = event.timeNs() - NodeScenarios.START_NS;
            if (!event.kind().isFrame() && timeNs >= 0) {
              text.append("%dus %s: %s\n".formatted(timeNs / 1_000, event.node(), event.text()));
            }
          }
        };
    RunResult result =
        Run.execute(scenario, new Outputs(null, timeline), Progress.NONE, Budget.unlimitedTime());
    assertThat(result.problems()).isEmpty();
    return text.toString().split("us : healed", 2)[0];
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "{at: 9ms, crash: S1} # " + NEW_LEADER,
        "{at: 9ms, pause: S1} # " + NEW_LEADER,
        "{at: 9ms, isolate: S1} # " + NEW_LEADER,
        "{at: 9ms, controller-cut: S1}, {at: 9ms, flow-wipe: S1} # " + NEW_LEADER,
        "{at: 9ms, link-down: S1-S2}, {at: 9ms, link-down: S3-S1} # " + NEW_LEADER,
        "{at: 9ms, hand-over: {to: S3}} # S1: leader 3,",
        "{at: 9ms, reboot: S2} # 9000us S2: starts",
        "{at: 9ms, log-torn: S2} # 9000us S2: starts",
        "{at: 9ms, disk-full: S2} # S2: .*no room for the log",
        "{at: 9ms, disk-lost: S2} # S1: leader 1, voters .1, 3., learners .2.",
        "{at: 9ms, log-lost: S2} # S2: cannot start: .*the log is damaged",
        "{at: 9ms, disk-set-back: S2, for: 50ms} # S2: .*an older copy(?s).*which is erased",
        "{at: 9ms, disk-foreign: S1} # S2: .*belongs to another group",
        "{at: 9ms, reconfigure: {remove: S1, add: S5}} # voters .2, 3, 5.",
        "{at: 9ms, reconfigure: {learn: [S3, S4]}} # S1: leader 1, voters .1, 2., learners .3, 4.",
        "{at: 9ms, reconfigure: {learn: S4}}, {at: 99ms, reconfigure: {add: S4}} # promotes S4(?s).*voters .1, 2, 3, 4.",
        "{at: when slot 90 is decided, crash: S1, until: S2 first leads}, {at: when crash S1 begins + 1ms, hand-over: {to: S2}} # S1: starts\\n.*ends: crash S1",
      })
  void theTimelineShowsTheEffect(String faults, String effect) throws IOException {
    assertThat(untilHealed("")).doesNotContainPattern(effect);
    assertThat(untilHealed(faults)).containsPattern(effect);
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "slow-disk: {on: S%d, times: 500}",
        "loss: {link: S1-S%d, probability: 90%%}",
        "corruption: {link: S1-S%d, probability: 90%%}",
        "delay: {link: S1-S%d, extra: 30ms}",
        "reordering: {link: S1-S%d, probability: 100%%, hold: 80ms}"
      })
  void aFaultAtBothFollowersSlowsTheClients(String fault) throws IOException {
    String both = ("{at: 0s, " + fault + "}, {at: 0s, " + fault + "}").formatted(2, 3);

    assertThat(answers(both)).isLessThan(answers("") / 2);
  }

  private long answers(String faults) throws IOException {
    return untilHealed(faults).lines().filter(line -> line.contains(" gets ")).count();
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {"clock-jump: {on: S%d, ahead: 999 ticks}", "clock-rate: {on: S%d, rate: 100}"})
  void aClockThatIsAheadEndsRequestsEarly(String fault) throws IOException {
    String stalled =
        "{at: 0s, slow-disk: {on: S2, times: 9999}}, {at: 0s, slow-disk: {on: S3, times: 9999}}";
    String ahead = (", {at: 20ms, " + fault + "}").repeat(3).formatted(1, 2, 3);
    String early = "\n2[0-3]\\d{3}us .*by the deadline";

    assertThat(untilHealed(stalled)).doesNotContainPattern(early);
    assertThat(untilHealed(stalled + ahead)).containsPattern(early);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {1, 3, 9})
  void theFirstNodeLeadsBeforeFaultsBegin(int nodes) {
    NodeScenarios scenarios = new NodeScenarios(STOCK, nodes, 400_000_000);
    for (int seed = 1; seed <= 7; seed++) {
      RunResult result =
          Run.execute(
              scenarios.withoutFaults(seed),
              Outputs.NONE,
              Progress.NONE,
              Budget.unlimitedTime(),
              NodeScenarios.START_NS);
      assertThat(result.moments())
          .as("seed %d", seed)
          .map(TimedMoment::moment)
          .contains(new Moment.Leads(Moment.FIRST_GROUP, "S1", 1));
    }
  }

  @Tag("slow")
  @Test
  void drawnSchedulesHaveEveryKindThatTheManualPromises() {
    Set<String> promised =
        Set.of(
            "crash reboot pause hand-over reconfigure link-down partition loss duplication reordering delay corruption clock-rate clock-jump flow-wipe disk-full slow-disk disk-lost disk-set-back disk-foreign log-lost log-torn controller-cut data-plane-down"
                .split(" ", -1));
    Set<String> kinds = new TreeSet<>();
    for (int seed = 1; seed <= (kinds.containsAll(promised) ? 100 : 1_000); seed++) {
      new NodeScenarios(STOCK, 3, 4_000_000_000L)
          .drawn(seed)
          .faults()
          .faults()
          .forEach(each -> kinds.add(each.fault().kind()));
    }

    assertThat(kinds).containsExactlyInAnyOrderElementsOf(promised);
  }
}
