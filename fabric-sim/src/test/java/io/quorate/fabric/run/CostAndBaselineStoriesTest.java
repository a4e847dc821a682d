package io.quorate.fabric.run;

import static io.quorate.fabric.run.StarNetwork.PACKETS;
import static io.quorate.fabric.run.StarNetwork.STATE_MACHINE;
import static io.quorate.fabric.run.StarNetwork.VOLATILE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.base.file.TextFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Baseline;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs on the {@link StarNetwork} in which processing takes time, or the service has moved. */
final class CostAndBaselineStoriesTest {

  private static final long MS = 1_000_000;

  private record Ran(Scenario scenario, RunResult result) {
    String summary() {
      return SimulatedReport.of(scenario, result).text();
    }
  }

  private static Fabric star(String top) {
    return StarNetwork.of(3, VOLATILE, top);
  }

  private static Ran run(Fabric fabric, String settings, long durationMs, String faults) {
    FaultSchedule schedule =
        faults.isEmpty()
            ? FaultSchedule.NONE
            : FaultFile.parse(new TextFile("faults.yaml", "faults: [" + faults + "]"), fabric);
    Workload workload = Workload.parse("kv:reads=0,think=0us,keys=1000," + settings);
    Scenario scenario = new Scenario(fabric, workload, schedule, 1, durationMs * MS);
    return new Ran(
        scenario, Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.unlimitedTime()));
  }

  @Test
  void theSummarySaysWhatProcessingCosts() {
    assertThat(run(star(PACKETS), "clients=1", 5, "").summary())
        .contains("processing takes no time");
    Ran costly = run(star(PACKETS + "cost: {member: 10us, host: 20us}"), "clients=1", 5, "");
    assertThat(costly.summary()).contains("10us to receive in a switch, 20us to receive on a host");
    assertThat(SimulatedReport.of(costly.scenario, costly.result).json())
        .containsIgnoringWhitespaces(
            "\"cost-ns\": {\"member\": 10000, \"member-send\": 0, \"host\": 20000,");
  }

  @ParameterizedTest
  @CsvSource({"SWITCHES, 820", "HOSTS, 1020", "UNREPLICATED, 620", "UNREPLICATED_SWITCH, 420"})
  void aHostsCostIsPaidOnceByEachHost(Baseline baseline, long p50Us) {
    Ran ran = run(baseline.of(star(PACKETS + "cost: {host: 100us}")), "clients=1", 30, "");

    assertThat(ran.result.measurement(ran.scenario).latencyNs(50)).isEqualTo(p50Us * 1_000);
  }

  @Test
  void aMembersHostLosesNothingOfABurstThatASwitchCarries() {
    String text =
        StarNetwork.text(3, VOLATILE, STATE_MACHINE)
            .replace("50us, bandwidth: unlimited", "50us, bandwidth: 10Gbit/s");

    Ran ran = run(Baseline.HOSTS.of(StarNetwork.parse(text)), "clients=200", 5, "");

    assertThat(ran.result.drops()).isEmpty();
  }

  @Test
  void theSummaryNamesTheBusiestNode() {
    String cost = "cost: {member: {receive: 30us, send: 10us}}";
    Fabric fabric = StarNetwork.of(3, VOLATILE + ", batch: 1", STATE_MACHINE + cost);

    assertThat(run(fabric, "clients=20", 200, "").summary())
        .containsPattern(
            "6\\.\\d for a request; the busiest node, T1, receives 3.[01] and sends 3.[01]")
        .contains("busy 100% of the time");
  }

  @Test
  void delaysAddUpAndLimitNoRate() {
    Ran ran = run(star(STATE_MACHINE + "cost: {link: 100us, client: 1ms}"), "clients=1", 50, "");

    assertThat(ran.result.measurement(ran.scenario).latencyNs(50))
        .isEqualTo((820 + 10 * 100 + 1_000) * 1_000);
  }

  @Test
  void aReadWithoutASlotIsExecutedToo() {
    Fabric fabric =
        StarNetwork.of(3, VOLATILE + ", reads: index", STATE_MACHINE + "cost: {execute: 1ms}");
    Workload reads = Workload.parse("kv:reads=100,think=0,clients=4");
    Scenario scenario = new Scenario(fabric, reads, FaultSchedule.NONE, 1, 200 * MS);
    RunResult result = Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.unlimitedTime());

    assertThat(result.measurement(scenario).answersPerSecond()).isBetween(500.0, 1_020.0);
  }

  @ParameterizedTest
  @CsvSource({"crash: h1", "pause: leader", "crash: h2-server", "isolate: h2", "reboot: T3"})
  void aGroupOfSwitchesAndHostsSurvivesAFault(String fault) {
    String cost = "cost: {member: 5us, host: {receive: 10us, send: 10us}, execute: 10us}";
    String text = StarNetwork.text(3, VOLATILE, PACKETS + cost);
    Fabric mixed = StarNetwork.parse(text.replace("members: [T1, T2,", "members: [h1, h2,"));
    String lasting = fault.startsWith("reboot") ? "" : "for: 20ms, ";
    Ran ran = run(mixed, "clients=2", 60, "{at: 20ms, " + lasting + fault + "}");

    assertThat(ran.result.problems()).isEmpty();
    assertThat(ran.result.count(Figure.ANSWERED)).isEqualTo(ran.result.count(Figure.OPERATIONS));
  }

  @Test
  void aServersCostLimitsTheRate() {
    Ran ran = run(star(PACKETS + "cost: {host: 500us}"), "clients=10", 300, "");

    assertThat(ran.result.measurement(ran.scenario).answersPerSecond())
        .isCloseTo(2_000, withinPercentage(2));
  }

  @Tag("slow")
  @Test
  void aFullQueueIsCountedAndASaturatedMemberIsNoViolation() {
    Fabric nine =
        StarNetwork.of(9, VOLATILE + ", batch: 1", STATE_MACHINE + "cost: {member: 50us}");

    Ran ran = run(nine, "clients=1000", 200, "");

    assertThat(ran.result.violations()).isEmpty();
    assertThat(ran.result.drops()).containsKey("messages that found a member's queue full");
    assertThat(ran.result.count(Figure.ANSWERED)).isPositive();
  }

  @Tag("slow")
  @Test
  void aMemberThatNeverCatchesUpLeavesTheOutcomeUnknown() {
    Ran ran = run(star(STATE_MACHINE + "cost: {member: 100ms}"), "clients=2", 100, "");

    assertThat(ran.result.outcome()).isEqualTo(RunResult.Outcome.UNKNOWN);
    assertThat(ran.summary()).contains("saturated after healing");
  }

  @Test
  void aCostDoesNotExcuseAServiceThatIsDown() {
    String drop = "flows: ['add-flow E priority=999,in_port=c1,actions=drop']\n";

    Ran ran = run(star(STATE_MACHINE + drop + "cost: {member: 10us}"), "clients=1", 10, "");

    assertThat(ran.result.outcome()).isEqualTo(RunResult.Outcome.VIOLATION);
  }

  @ParameterizedTest
  @CsvSource({"pause", "crash"})
  void aBusyLeaderGoesOnAfterAFault(String kind) {
    String fault = "{at: 20ms, for: 10ms, " + kind + ": leader}";

    Ran ran = run(star(STATE_MACHINE + "cost: {member: 100us}"), "clients=10", 200, fault);

    assertThat(ran.result.problems()).isEmpty();
    assertThat(ran.result.count(Figure.ANSWERED)).isEqualTo(ran.result.count(Figure.OPERATIONS));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "crash: leader                            | crash T1-host",
        "isolate: leader                          | T1-host",
        "link-down: leader-C                      | link-down C-T1",
        "partition: {from: [leader, C], to: [T2]} | T1"
      })
  void aRoleMeansTheMemberOnItsHostOrElseThatHostsSwitch(String fault, String hit) {
    Fabric hosts = Baseline.HOSTS.of(star(STATE_MACHINE));

    Ran ran = run(hosts, "clients=1", 30, "{at: 10ms, for: 10ms, " + fault + "}");

    assertThat(ran.result.problems()).isEmpty();
    assertThat(ran.summary()).containsPattern("roles .*" + hit);
  }

  @Test
  void aSwitchKeepsItsNameAndStandsForItsMemberOnlyWhereOneIsNeeded() {
    String text =
        """
        faults:
          - {at: 1ms, for: 1ms, crash: T2}
          - {at: 2ms, reboot: T2}
          - {at: 3ms, for: 1ms, link-down: h2-T2}
        """;

    FaultSchedule read =
        FaultFile.parse(new TextFile("f.yaml", text), Baseline.HOSTS.of(star(PACKETS)));

    assertThat(read.faults())
        .map(each -> each.fault().describe())
        .containsExactly("crash T2", "reboot T2-host", "link-down h2-T2");
  }

  @Test
  void theOnlyCopyIsLostInACrashAndTheSummarySaysSo() {
    Fabric alone = Baseline.UNREPLICATED.of(star(STATE_MACHINE));

    Ran ran = run(alone, "clients=1", 30, "{at: 10ms, for: 10ms, crash: leader}");

    assertThat(ran.result.violations()).isEmpty();
    assertThat(ran.summary()).contains("1 open at the end", "the only copy has lost its state");
  }

  @ParameterizedTest
  @EnumSource(names = {"HOSTS", "UNREPLICATED"})
  void aSavedRunReplaysWithItsBaselineAndItsCosts(Baseline baseline, @TempDir Path parent) {
    Ran ran = run(baseline.of(star(PACKETS + "cost: {member: 10us}")), "clients=2", 10, "");
    Path place = parent.resolve("run");
    try (RunDirectory directory = RunDirectory.create(place, ran.scenario)) {
      directory.finish(ran.result);
    }

    Scenario saved = RunDirectory.read(place).scenario();
    RunResult again = Run.execute(saved, Outputs.NONE, Progress.NONE, Budget.unlimitedTime());

    assertThat(again.digest()).isEqualTo(ran.result.digest());
    assertThat(new Ran(saved, again).summary())
        .startsWith("fabric         star, baseline " + baseline.word() + ", seed 1");
  }
}
