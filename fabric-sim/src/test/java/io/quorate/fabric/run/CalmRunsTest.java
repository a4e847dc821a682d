package io.quorate.fabric.run;

import static io.quorate.fabric.run.Measured.MS;
import static io.quorate.fabric.run.Measured.latenciesUs;
import static io.quorate.fabric.run.Measured.pod;
import static io.quorate.fabric.run.Measured.run;
import static io.quorate.fabric.run.Measured.scenario;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.FabricScenarios;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A run that measures has only the delays of its files, and does not measure the group's start. */
final class CalmRunsTest {

  private static final String VOLATILE = "members: [T1, T2, T3], durability: volatile";
  private static final String HARMLESS = "{at: 0s, delay: {link: C-T3, extra: 1us}}";

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 6})
  void aHarmlessFaultDelaysNoRequest(long seed) {
    Fabric fabric = pod("state machine", VOLATILE);

    RunResult result = run(scenario(fabric, "clients=1,think=0", HARMLESS, 100 * MS, seed));

    assertThat(latenciesUs(result, 0, 100 * MS)).containsOnly(820);
  }

  @Test
  void aRequestForServersTakesItsLinksAndNoMore() {
    RunResult result = run(pod("packets", VOLATILE), "clients=1,think=0", "", 50 * MS);

    assertThat(latenciesUs(result, 10 * MS, 50 * MS)).containsOnly(720);
  }

  @Test
  void theFirstRepliesOfServersAreNotInTheFiguresOfAShortRun() {
    RunResult result = run(pod("packets", VOLATILE), "clients=1,think=0", "", 20 * MS);

    assertThat(result.latency().maxNs()).isEqualTo(720_000);
  }

  @Test
  void aConnectionDeliversEachWriteAtOnce() {
    Workload redis = Workload.parse("redis:clients=1,think=0,reads=0");
    Scenario calm = new Scenario(pod("packets", VOLATILE), redis, FaultSchedule.NONE, 1, 50 * MS);

    assertThat(latenciesUs(run(calm), 10 * MS, 50 * MS)).containsOnly(720);
  }

  @Test
  void aScheduleThatNamesTheDisturbancesHasThem() {
    String faults = "{at: 0s, disturb: all}, " + HARMLESS;

    Fabric fabric = pod("state machine", VOLATILE);

    RunResult result = run(scenario(fabric, "clients=1,think=0", faults, 100 * MS, 2));

    assertThat(Arrays.stream(latenciesUs(result, 10 * MS, 100 * MS)).max().orElseThrow())
        .isGreaterThan(1_000);
    assertThat(result.count(Figure.FAULTS)).isEqualTo(1);
  }

  @Test
  void everyScheduleOfACampaignNamesThemAndReadsBack() {
    Fabric fabric = TestFabrics.shipped("wan-three-volatile");
    Scenario drawn = Scenario.drawn(fabric, Workload.DEFAULT, 1, 200 * MS);
    FabricScenarios campaign =
        new FabricScenarios(fabric, Workload.DEFAULT, 200 * MS, drawn.application());

    assertThat(Disturbances.areIn(drawn.faults())).isTrue();
    for (long seed = 1; seed <= 12; seed++) {
      Scenario each = campaign.apply(seed);
      assertThat(Disturbances.areIn(each.faults())).isTrue();
      assertThat(TestFabrics.faults(FaultFile.write(each.faults()), each.fabric()))
          .isEqualTo(each.faults());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "state machine, 'A, B, C', durable, 100",
    "state machine, 'A, B, C', durable, 10",
    "state machine, 'C, B, A', volatile, 100",
    "state machine, B, durable, 100",
    "packets, 'B, A, C', durable, 100",
    "packets, 'A, B, C', volatile, 100",
    "packets, B, durable, 100"
  })
  void noRequestIsLostWhileTheGroupStarts(
      String delivery, String members, String durability, long durationMs) {
    Fabric fabric = threeCities(delivery, members, durability);

    RunResult result = run(fabric, "clients=4,think=0,timeout=1s", "", durationMs * MS);

    assertThat(result.count(Figure.RETRIES)).isZero();
    assertThat(result.count(Figure.ANSWERED)).isGreaterThanOrEqualTo(4);
    assertThat(latenciesUs(result, 0, Long.MAX_VALUE)).hasSizeGreaterThanOrEqualTo(4);
    assertThat(Arrays.stream(latenciesUs(result, 0, Long.MAX_VALUE)).max().orElseThrow())
        .isLessThan(62_000);
  }

  @Test
  void noRequestIsLostWhileAHostResolvesTheServicesAddress() {
    Scenario scenario =
        scenario(
            pod("packets", VOLATILE + ", batch: 1"),
            "clients=64,think=0,timeout=1s",
            "",
            20 * MS,
            1);

    RunResult result = run(scenario);

    assertThat(result.count(Figure.RETRIES)).isZero();
    assertThat(result.measurement(scenario).answersPerSecond())
        .isCloseTo(64 / 720e-6, withinPercentage(2));
  }

  @Test
  void aLongStartDoesNotShortenTheLoad() {
    Fabric fabric = threeCities("state machine", "A, B, C", "durable");

    RunResult result = run(fabric, "clients=4,think=0,timeout=1s", "", 100 * MS);

    assertThat(result.count(Figure.LOAD_START_NS)).isGreaterThanOrEqualTo(30 * MS);
    assertThat(result.count(Figure.LOAD_END_NS))
        .isEqualTo(result.count(Figure.LOAD_START_NS) + 100 * MS);
    assertThat(result.count(Figure.ANSWERED)).isEqualTo(4 * 4);
  }

  @Test
  void theClientsOfACampaignMeetAGroupThatStarts() {
    Fabric fabric = threeCities("state machine", "A, B, C", "durable");

    RunResult result =
        run(fabric, "clients=4,think=0,timeout=1s", "{at: 0s, disturb: all}", 100 * MS);

    assertThat(result.count(Figure.RETRIES)).isEqualTo(4);
  }

  private static Fabric threeCities(String delivery, String members, String durability) {
    String servers =
        Arrays.stream(members.split(", ", -1))
            .filter(_ -> delivery.equals("packets"))
            .map(each -> ", {service-host: h" + each + ", on: " + each + "}")
            .reduce("", String::concat);
    return TestFabrics.parse(
        "fabric: three-cities",
        "service: {delivery: " + delivery + "}",
        "switches: [A, B, C]",
        "hosts: [{client: c1, on: A}" + servers + "]",
        "links:",
        "  - {between: [A, B], latency: 15ms}",
        "  - {between: [A, C], latency: 15ms}",
        "  - {between: [B, C], latency: 15ms}",
        "paxos: {members: [" + members + "], durability: " + durability + ",",
        "  election: 600..1200 ticks, retransmit: 200 ticks}");
  }
}
