package io.quorate.fabric.run;

import static io.quorate.fabric.run.StarNetwork.PACKETS;
import static io.quorate.fabric.run.StarNetwork.STATE_MACHINE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.base.file.TextFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Baseline;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.measure.MeasureOptions;
import io.quorate.fabric.measure.Measurement;
import java.util.List;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The simulator's figures equal those that follow from the {@link StarNetwork} by counting. Clients
 * only write, never pause, and share no slots. T1 leads unless a test says otherwise.
 */
final class RightAnswersByHandTest {

  private static final long US = 1_000;
  private static final long MS = 1_000_000;
  private static final Percentage CLOSE = withinPercentage(2);
  private static final String VOLATILE = StarNetwork.VOLATILE + ", batch: 1";
  private static final String COST = STATE_MACHINE + "cost: {member: 10us}";

  private static final Fabric THREE = StarNetwork.of(3, VOLATILE, STATE_MACHINE);

  // ---------------------------------------------------------------- the links alone

  @Test
  void oneCopyInTheSwitchTakesTheWayThereAndBack() {
    assertThat(p50Ns(Baseline.UNREPLICATED_SWITCH.of(THREE))).isEqualTo(2 * 210 * US);
  }

  @Test
  void oneCopyOnTheHostAddsTheHostsLinkTwice() {
    assertThat(p50Ns(Baseline.UNREPLICATED.of(THREE))).isEqualTo(2 * 260 * US);
  }

  @ParameterizedTest
  @ValueSource(strings = {STATE_MACHINE, PACKETS})
  void oneCopyWaitsForNoDiskAndNoVote(String delivery) {
    Fabric durable = StarNetwork.of(3, "disk: {sync: 100us}", delivery);

    assertThat(p50Ns(Baseline.UNREPLICATED_SWITCH.of(durable))).isEqualTo(420 * US);
    assertThat(p50Ns(Baseline.UNREPLICATED.of(durable))).isEqualTo(520 * US);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5, 7, 9})
  void paxosInSwitchesAddsOneRoundTripBetweenMembers(int members) {
    assertThat(p50Ns(StarNetwork.of(members, VOLATILE, STATE_MACHINE)))
        .isEqualTo((420 + 2 * 200) * US);
  }

  @Test
  void aOneWayDelayCountsOnceInARoundTrip() {
    Fault slower = new Fault.OneWayDelay("E-C", "C", "E", 300 * US);
    FaultSchedule always = new FaultSchedule(List.of(new TimedFault(0, 20 * MS, slower)));

    assertThat(measure(THREE, 1, 20 * MS, always).latencyNs(50)).isEqualTo((820 + 300) * US);
  }

  @Test
  void anotherLeaderIsAsNear() {
    assertThat(p50Ns(StarNetwork.of(3, VOLATILE + ", leader: T2", STATE_MACHINE)))
        .isEqualTo(820 * US);
  }

  @Test
  void durableMembersAddOneSync() {
    assertThat(p50Ns(StarNetwork.of(3, "disk: {sync: 100us}", STATE_MACHINE)))
        .isEqualTo((820 + 100) * US);
  }

  @Test
  void paxosOnHostsCrossesSixHostLinksMore() {
    assertThat(p50Ns(Baseline.HOSTS.of(THREE))).isEqualTo((520 + 2 * 300) * US);
  }

  /** T2 and T3 learn from the ACCEPT, and the replies of their hosts are a majority. */
  @Test
  void deliveredPacketsDoNotReturnToTheLeader() {
    Fabric packets = StarNetwork.of(3, VOLATILE, PACKETS);

    assertThat(p50Ns(packets)).isEqualTo((210 + 200 + 2 * 50 + 210) * US);
    assertThat(p50Ns(Baseline.HOSTS.of(packets))).isEqualTo((260 + 300 + 260) * US);
  }

  @Tag("slow")
  @Test
  void withoutACostTheRateIsTheClientsOverTheLatency() {
    assertThat(measure(THREE, 200, 50 * MS).answersPerSecond()).isCloseTo(243_900, CLOSE);
  }

  /** A request or its answer is lost in 1 − 0.99² = 1.99 % of the sendings. */
  @Tag("slow")
  @Test
  void onePercentOfLossAddsOneTimeoutToTheSlowestPercent() {
    String text = StarNetwork.text(3, VOLATILE, STATE_MACHINE);
    Fabric lossy = StarNetwork.parse(text.replace("[E, C],", "[E, C], loss: 1%,"));

    Measurement measured = measure(lossy, 10, 1_000 * MS);

    assertThat(measured.latencyNs(50)).isEqualTo(820 * US);
    assertThat(measured.latencyNs(99)).isEqualTo(20 * MS + 820 * US);
  }

  /** The pause is at least the shortest election timeout less one heartbeat: 60 − 10 ms. */
  @Tag("slow")
  @Test
  void theRateIsTheSameAfterAFailOverAndAfterTheFormerLeaderIsBack() {
    String crash = "faults: [{at: 200ms, crash: leader, for: 500ms}]";
    FaultSchedule faults = FaultFile.parse(new TextFile("crash.yaml", crash), THREE);

    List<Long> eachMs = measure(THREE, 4, 1_000 * MS, faults).answersOverTime();

    assertThat(perSecond(eachMs.subList(20, 200))).isCloseTo(4_878, CLOSE);
    assertThat(eachMs.subList(201, 251)).containsOnly(0L);
    assertThat(perSecond(eachMs.subList(520, 700))).isCloseTo(4_878, CLOSE);
    assertThat(perSecond(eachMs.subList(800, 1_000))).isCloseTo(4_878, CLOSE);
  }

  /** Larsen's thesis: client, WAN0, S1, S2 and back are eight links of 5 ms. */
  @Test
  void theNetworkOfTheThesisTakesFortyMilliseconds() {
    Fabric thesis =
        StarNetwork.parse(
            """
            fabric: thesis
            switches: [WAN0, S1, S2, S3]
            paxos: {members: [S1, S2, S3], durability: volatile, retransmit: 50 ticks}
            hosts:
              - {clients: [c1], on: WAN0, latency: 5ms, bandwidth: unlimited}
              - {service-hosts: [h1, h2, h3], on: S1, latency: 5ms, bandwidth: unlimited}
              - {service-hosts: [h4, h5, h6], on: S2, latency: 5ms, bandwidth: unlimited}
              - {service-hosts: [h7, h8, h9], on: S3, latency: 5ms, bandwidth: unlimited}
            links:
              - {between: [WAN0, S1], latency: 5ms, bandwidth: unlimited}
              - {between: [S1, S2], latency: 5ms, bandwidth: unlimited}
              - {between: [S2, S3], latency: 5ms, bandwidth: unlimited}
            """);

    assertThat(measure(thesis, 1, 500 * MS).latencyNs(50)).isEqualTo(40 * MS);
  }

  // ---------------------------------------------------------------- 10 µs for each message

  /** One client waits for CLIENT, ACCEPT and the LEARNs that complete the quorum. */
  @ParameterizedTest
  @CsvSource({"1, 430", "3, 850", "5, 860", "7, 870"})
  void oneClientWaitsForEachMessageOnItsWay(int members, long p50Us) {
    assertThat(p50Ns(costly(members))).isEqualTo(p50Us * US);
  }

  /** The leader receives one CLIENT and n − 1 LEARNs for a request. The mean is clients / rate. */
  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"1, 100000, 2", "3, 33333, 6", "5, 20000, 10", "7, 14286, 14"})
  void theLeaderLimitsTheRate(int members, double perSecond, long meanMs) {
    Measurement measured = measure(costly(members), 200, 150 * meanMs / 2 * MS);

    assertThat(measured.answersPerSecond()).isCloseTo(perSecond, CLOSE);
    assertThat(measured.meanLatencyNs()).isCloseTo(meanMs * MS, CLOSE);
  }

  private static Fabric costly(int members) {
    return members == 1
        ? Baseline.UNREPLICATED_SWITCH.of(StarNetwork.of(3, VOLATILE, COST))
        : StarNetwork.of(members, VOLATILE, COST);
  }

  // ---------------------------------------------------------------- measuring

  private static long p50Ns(Fabric fabric) {
    return measure(fabric, 1, 30 * MS).latencyNs(50);
  }

  private static double perSecond(List<Long> answersEachMs) {
    return answersEachMs.stream().mapToLong(each -> each).average().orElseThrow() * 1_000;
  }

  private static Measurement measure(Fabric fabric, int clients, long durationNs) {
    return measure(fabric, clients, durationNs, FaultSchedule.NONE);
  }

  private static Measurement measure(
      Fabric fabric, int clients, long durationNs, FaultSchedule faults) {
    Workload writes = Workload.parse("kv:reads=0,think=0us,keys=1000,clients=" + clients);
    Scenario scenario = new Scenario(fabric, writes, faults, 1, durationNs);
    RunResult result = Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.unlimitedTime());
    assertThat(result.problems()).isEmpty();
    return MeasuredRuns.with(new MeasureOptions(null, MS), scenario, result).measurement(scenario);
  }
}
