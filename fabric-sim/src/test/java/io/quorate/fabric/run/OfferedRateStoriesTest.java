package io.quorate.fabric.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.measure.Measurement;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Measured runs on a star in which a request takes 820 µs, or more with a longer first link. */
class OfferedRateStoriesTest {

  private static final long US = 1_000;
  private static final long MS = 1_000_000;

  /** The timers are long, so that a queue causes no retransmission and no election. */
  private static Fabric star(String firstLink, String cost) {
    String link = "  - {between: [%s], latency: %s, bandwidth: unlimited}";
    return TestFabrics.parse(
        "fabric: star",
        "service: {delivery: state machine}",
        "switches: [E, C, T1, T2, T3]",
        "hosts: [{client: c1, on: E, latency: 10us, bandwidth: unlimited}]",
        "links:",
        link.formatted("E, C", firstLink),
        link.formatted("C, T1", "100us"),
        link.formatted("C, T2", "100us"),
        link.formatted("C, T3", "100us"),
        "paxos: {members: [T1, T2, T3], durability: volatile, batch: 1,",
        "  retransmit: 500 ticks, election: 2000..4000 ticks}",
        "cost: {member: %s}".formatted(cost));
  }

  private static Scenario scenario(Fabric fabric, String workload, long durationMs) {
    return new Scenario(fabric, Workload.parse(workload), FaultSchedule.NONE, 1, durationMs * MS);
  }

  private static RunResult run(Scenario scenario) {
    RunResult result = Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.unlimitedTime());
    assertThat(result.problems()).isEmpty();
    return result;
  }

  private static Measurement measured(Scenario scenario) {
    return run(scenario).measurement(scenario);
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 5, 6})
  void aFewRoundsOfClientsInStepGiveTheirRate(int durationMs) {
    Measurement of =
        measured(scenario(star("100us", "0us"), "kv:clients=20,think=0,reads=0", durationMs));

    assertThat(of.latencyNs(50)).isEqualTo(820 * US);
    assertThat(of.answersPerSecond()).isCloseTo(20 / 820e-6, withinPercentage(2));
  }

  @Test
  void theWindowEndsWithTheLastOfALimitedNumberOfRequests() {
    Measurement of =
        measured(scenario(star("100us", "0us"), "kv:clients=1,think=0,reads=0,requests=50", 8_000));

    assertThat(of.answersPerSecond()).isCloseTo(1 / 820e-6, withinPercentage(2));
  }

  @Test
  void aDistantServiceGetsTheWholeRate() {
    Scenario scenario = scenario(star("40ms", "0us"), "kv:rate=15000,reads=0", 200);

    Measurement of = measured(scenario);

    assertThat(of.latencyNs(100)).isEqualTo(80_620 * US);
    assertThat(of.offeredPerSecond()).isCloseTo(15_000, withinPercentage(5));
    assertThat(of.answersPerSecond()).isCloseTo(15_000, withinPercentage(5));
    assertThat(of.isOverloaded()).isFalse();
  }

  @Test
  void requestsAreCountedOverAllClientsOfARate() {
    Scenario scenario =
        scenario(TestFabrics.shipped("wan-three-kv"), "kv:rate=2000,requests=100", 8_000);

    RunResult result = run(scenario);

    assertThat(result.count(Figure.ANSWERED)).isEqualTo(100);
    assertThat(result.measurement(scenario).offeredPerSecond())
        .isCloseTo(2_000, withinPercentage(30));
  }

  @Test
  void aFrozenServiceDelaysAllThatWasPlannedMeanwhile() {
    Fabric fabric = star("100us", "0us");
    Scenario scenario =
        scenario(fabric, "kv:rate=1000,clients=2,timeout-max=20ms", 1_000)
            .with(TestFabrics.faults("faults: [{at: 200ms, link-down: E-C, for: 200ms}]", fabric));

    RunResult result = run(scenario).withWarmUp(scenario, Duration.ZERO);
    Measurement of = result.measurement(scenario);

    assertThat(of.latencyNs(90)).as("only two requests were under way").isGreaterThan(100 * MS);
    assertThat(result.latency().p90Ns()).isEqualTo(of.latencyNs(90));
    assertThat(of.isOverloaded()).as("the backlog is gone at the end").isFalse();
    assertThat(SimulatedReport.of(scenario, result).text())
        .contains("waited for a process, of which a host has at most 2");
  }

  @Test
  void aStalledServiceIsNotFloodedWithRetries() {
    Fabric fabric = star("100us", "0us");
    Scenario scenario =
        scenario(fabric, "kv:rate=2000,reads=0", 500)
            .with(TestFabrics.faults("faults: [{at: 200ms, link-down: E-C, for: 300ms}]", fabric));

    RunResult result = run(scenario);

    assertThat(result.count(Figure.ANSWERED)).isEqualTo(result.count(Figure.OPERATIONS));
    assertThat(result.count(Figure.RETRIES))
        .as("about one for each lost request")
        .isBetween(500L, 750L);
  }

  @Test
  void tooFewProcessesAreNotASlowService() {
    Scenario scenario = scenario(star("100us", "0us"), "kv:rate=20000,clients=4", 50);

    assertThat(SimulatedReport.of(scenario, run(scenario)).text())
        .containsPattern(
            "overload +the clients ran out of processes.*; \\d{3} requests never sent");
  }

  @Tag("slow")
  @Test
  void anOverloadBeginsAtTheServicesHighestRate() {
    Fabric fabric = star("100us", "100us");
    Scenario above = scenario(fabric, "kv:rate=3700,reads=0", 1_000);

    RunResult result = run(above);

    assertThat(measured(scenario(fabric, "kv:rate=3000,reads=0", 1_000)).isOverloaded()).isFalse();
    assertThat(SimulatedReport.of(above, result).text())
        .contains("the service's answers fell behind the offer");
    // The leader reads 10,000 messages a second: each request, and two votes for each answer.
    assertThat(result.measurement(above).answersPerSecond())
        .isCloseTo((10_000 - 3_700) / 2.0, withinPercentage(3));
  }

  @Tag("slow")
  @Test
  void aBacklogBeyondEveryBoundIsNoViolation() {
    Scenario scenario =
        scenario(
            star("100us", "1ms"), "kv:rate=100000,clients=2000,timeout=1s,timeout-max=1s", 3_000);

    assertThat(measured(scenario).isOverloaded()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv", "memcached", "memcached-retry", "dns", "redis"})
  void everyProtocolOffersARate(String protocol) {
    Measurement of =
        measured(scenario(TestFabrics.shipped("wan-three"), protocol + ":rate=2000", 100));

    assertThat(of.unanswered()).isZero();
    assertThat(of.answersPerSecond()).isCloseTo(2_000, withinPercentage(20));
  }

  @Test
  void theListOfARatesRequestsRepeatsThem() {
    Scenario scenario = scenario(TestFabrics.shipped("wan-three-kv"), "kv:rate=3000", 20);
    RunResult result = run(scenario);

    RunResult listed =
        run(scenario.with(scenario.workload().listing(RequestList.of(scenario, result))));

    assertThat(listed.history().events()).isNotEmpty().isEqualTo(result.history().events());
  }

  @Test
  void tooManyPlannedRequestsAreRefused() {
    assertThatThrownBy(() -> scenario(star("100us", "0us"), "kv:rate=10000000", 11_000))
        .hasMessageContaining("plans more than 100,000,000 requests");
  }
}
