package io.quorate.fabric.run;

import static io.quorate.fabric.run.StarNetwork.VOLATILE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.base.file.TextFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.report.Report;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that wait for their answers keep the highest rate, even if they wait past timeouts. */
final class ManyClientsTest {

  private static final long MS = 1_000_000;

  private record Ran(Scenario scenario, RunResult result) {
    double rate() {
      return result.measurement(scenario).answersPerSecond();
    }

    long repeats() {
      return result.count(Figure.ACCEPTS_REPEATED) + result.count(Figure.REPAIRS);
    }
  }

  private static Fabric star(int members, int batch, String delivery, String cost) {
    return StarNetwork.of(
        members,
        VOLATILE + ", batch: " + batch,
        "service: {delivery: %s}\ncost: {%s}".formatted(delivery, cost));
  }

  private static Ran run(Fabric fabric, int clients, long durationMs, String faults) {
    FaultSchedule schedule =
        faults.isEmpty()
            ? FaultSchedule.NONE
            : FaultFile.parse(new TextFile("faults.yaml", "faults: [" + faults + "]"), fabric);
    Workload workload = Workload.parse("kv:reads=0,think=0us,keys=1000,clients=" + clients);
    Scenario scenario = new Scenario(fabric, workload, schedule, 1, durationMs * MS);
    RunResult result = Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.unlimitedTime());
    assertThat(result.outcome()).isEqualTo(RunResult.Outcome.FINE);
    return new Ran(scenario, result);
  }

  /** The leader receives three messages for a request, and two for each heartbeat. */
  @Test
  void requestsThatAreOnlyQueuedAreNotRepeated() {
    Ran ran = run(star(3, 1, "state machine", "member: 200us"), 64, 2000, "");

    assertThat(ran.rate()).isCloseTo(1_600, withinPercentage(1));
    assertThat(ran.repeats()).isZero();
    assertThat(ran.result.count(Figure.RETRIES)).isZero();
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "3, 1, state machine, member: 200us, 16, 256",
    "3, 1, state machine, member: 200us, 16, 400",
    "3, 64, state machine, member: 200us, 64, 512",
    "7, 1, state machine, member: 200us, 4, 256",
    "3, 1, packets, member: 200us, 16, 256",
    "3, 64, packets, host: 500us, 16, 256"
  })
  void manyMoreClientsKeepTheRate(
      int members, int batch, String delivery, String cost, int few, int many) {
    Fabric fabric = star(members, batch, delivery, cost);

    assertThat(run(fabric, many, 2000, "").rate())
        .isGreaterThan(0.95 * run(fabric, few, 500, "").rate());
  }

  @Test
  void theSummaryCountsWhatMembersRepeat() {
    String loss = "{at: 0ms, loss: {link: C-T1, probability: 20%}, for: 300ms}";
    Ran ran = run(star(3, 1, "state machine", "member: 10us"), 4, 300, loss);

    Report report = SimulatedReport.of(ran.scenario, ran.result);
    assertThat(ran.repeats()).isGreaterThan(1);
    assertThat(report.text()).containsPattern("repeated +" + ran.repeats() + " messages");
    assertThat(report.json()).containsPattern("\"messages-repeated\" *: " + ran.repeats() + "\\b");
  }

  /** They probe for the new leader, and all retry as soon as one has its answer. */
  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"9", "64", "256"})
  void manyClientsWaitLittleLongerThanTheElection(int clients) {
    Fabric fabric = star(3, 1, "state machine", "member: 10us");
    Ran ran = run(fabric, clients, 400, "{at: 50ms, crash: leader, for: 300ms}");

    assertThat(ran.result.measurement(ran.scenario).longestWaitNs()).isLessThan(200 * MS);
  }
}
