package io.quorate.fabric.run;

import static io.quorate.fabric.run.Measured.MS;
import static io.quorate.fabric.run.Measured.latenciesUs;
import static io.quorate.fabric.run.Measured.pod;
import static io.quorate.fabric.run.Measured.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests take the shortest way to the leader, and another way if that one fails. */
final class WayToLeaderStoriesTest {
  private static final String VOLATILE = "members: [T1, T2, T3], durability: volatile";

  @ParameterizedTest
  @ValueSource(strings = {"A, B, C", "B, A, C", "C, A, B"})
  void aLeaderNextDoorIsReachedWhateverTheOrderOfTheMembers(String members) {
    Fabric fabric =
        TestFabrics.parse(
            "fabric: two-cities",
            "service: {delivery: state machine}",
            "switches: [E, A, B, C]",
            "hosts: [{client: c1, on: E, latency: 10us, bandwidth: unlimited}]",
            "links:",
            "  - {between: [E, A], latency: 40ms}",
            "  - {between: [E, B], latency: 1ms}",
            "  - {between: [A, B], latency: 40ms}",
            "  - {between: [A, C], latency: 40ms}",
            "  - {between: [B, C], latency: 1ms}",
            "paxos: {members: [" + members + "], leader: B, durability: volatile,",
            "  election: 600..1200 ticks, retransmit: 200 ticks}");

    RunResult result = run(fabric, "clients=1,think=20ms,timeout=1s", "", 1_000 * MS);

    assertThat(latenciesUs(result, 0, 1_000 * MS)).containsOnly(4_020);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rate=100,timeout=1s", "clients=1,think=0,timeout=50ms"})
  void aRoundTripOfSeveralElectionTimeoutsCausesNoDetour(String workload) {
    Fabric fabric =
        TestFabrics.parse(
            "fabric: far-clients",
            "service: {delivery: state machine}",
            "switches: [E, A, B, C]",
            "hosts: [{client: c1, on: E, latency: 10us, bandwidth: unlimited}]",
            "links:",
            "  - {between: [E, A], latency: 250ms}",
            "  - {between: [E, B], latency: 249ms}",
            "  - {between: [A, B], latency: 5ms}",
            "  - {between: [A, C], latency: 5ms}",
            "  - {between: [B, C], latency: 5ms}",
            "paxos: {members: [A, B, C], durability: volatile, batch: 1}");

    RunResult result = run(fabric, workload, "", 1_500 * MS);

    assertThat(latenciesUs(result, 0, 1_500 * MS)).containsOnly(510_020);
  }

  @Test
  void twoShortLinksBeatOneLongLink() {
    Fabric fabric =
        TestFabrics.parse(
            "fabric: shortcut",
            "service: {delivery: state machine}",
            "switches: [E, X, A, B, C]",
            "hosts: [{client: c1, on: E, latency: 10us, bandwidth: unlimited}]",
            "links:",
            "  - {between: [E, A], latency: 40ms}",
            "  - {between: [A, B], latency: 40ms}",
            "  - {between: [A, C], latency: 40ms}",
            "  - {between: [E, X], latency: 1ms}",
            "  - {between: [X, A], latency: 1ms}",
            "  - {between: [X, B], latency: 1ms}",
            "paxos: {members: [A, B, C], durability: volatile, election: 600..1200 ticks}");

    RunResult result = run(fabric, "clients=1,think=20ms,timeout=1s", "", 1_000 * MS);

    assertThat(latenciesUs(result, 200 * MS, 1_000 * MS)).containsOnly(8_020);
  }

  @ParameterizedTest
  @CsvSource({
    "state machine, T1, 820",
    "state machine, T2, 820",
    "packets, T1, 720",
    "packets, T3, 720"
  })
  void everyLeaderOfAPodIsEquallyNear(String delivery, String leader, long expectedUs) {
    RunResult result =
        run(pod(delivery, VOLATILE + ", leader: " + leader), "clients=1,think=0", "", 50 * MS);

    assertThat(latenciesUs(result, 10 * MS, 50 * MS)).containsOnly(expectedUs);
  }

  @Test
  void theRateReturnsAfterAFailOverAndStaysWhenTheFormerLeaderIsBack() {
    RunResult result =
        run(
            pod("state machine", "members: [T1, T2, T3], disk: {sync: 0us}"),
            "clients=4,think=0",
            "{at: 100ms, crash: T1, for: 500ms}",
            900 * MS);

    for (long fromMs : new long[] {0, 450, 750}) {
      long answers = latenciesUs(result, (fromMs + 20) * MS, (fromMs + 100) * MS).length;
      assertThat(answers / 0.08).as("from %d ms", fromMs).isCloseTo(4_878, withinPercentage(2));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"state machine", "packets"})
  void anEdgeThatMissesAFailOverIsStillServed(String delivery) {
    RunResult result =
        run(
            pod(delivery, VOLATILE + ", leader: T3"),
            "clients=2,think=2ms",
            "{at: 50ms, controller-cut: E}, {at: 100ms, crash: T3}",
            1_200 * MS);

    assertThat(latenciesUs(result, 900 * MS, 1_100 * MS)).hasSizeGreaterThan(100);
  }

  @ParameterizedTest
  @CsvSource({"state machine, yes", "packets, no"})
  void anEdgeThatIsCutOffFromTheLeaderIsServedThroughAnotherMember(String delivery, String oneWay) {
    Fabric fabric =
        TestFabrics.parse(
            "fabric: mesh",
            "service: {delivery: " + delivery + "}",
            "switches: [E, A, B, C]",
            "hosts: [{client: c1, on: E}"
                + (delivery.equals("packets")
                    ? ", {service-host: h1, on: A}, {service-host: h2, on: B}, {service-host: h3, on: C}]"
                    : "]"),
            "links: [{between: [E, A]}, {between: [E, B]}, {between: [E, C]},",
            "  {between: [A, B]}, {between: [A, C]}, {between: [B, C]}]",
            "paxos: {members: [A, B, C], leader: B}");

    RunResult result =
        run(
            fabric,
            "clients=2,think=2ms",
            "{at: 100ms, partition: {from: [E], to: [B], one-way: " + oneWay + "}}",
            1_200 * MS);

    assertThat(latenciesUs(result, 900 * MS, 1_100 * MS)).hasSizeGreaterThan(100);
  }
}
