package io.quorate.simulations.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.SeedRange;
import io.quorate.fabric.campaign.Soak;
import io.quorate.fabric.campaign.SoakReport;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fixture.Recorded;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs of the shipped controller pass, repeat, and exercise what they claim to check. */
final class SimulatedControllerTest {
  private static final int SEEDS = Integer.getInteger("seeds", 3);

  /**
   * For the first seed: what so few drawn schedules may miss. The crash leaves a request
   * unanswered.
   */
  private static final String LONG_FAULTS =
      """
      faults:
        - {at: 4s, controller-cut: S3, for: 25s}
        - {at: 5s, link-down: C1-back, for: 8s}
        - {at: 13s, pause: C2, for: 8s}
        - {at: 21s, link-down: C3-back, for: 8s}
        - {at: 2s, crash: C3, for: 2s}
      """;

  /** Updates wait in a link that is down, and reach the switches when these have another owner. */
  private static final String LATE_UPDATES =
      """
      faults:
        - {at: 3s, link-down: C1-underlay, for: 9s}
        - {at: 5s, link-down: C1-back, for: 8s}
        - {at: 3s, link-down: C2-underlay, for: 9s}
        - {at: 5s, link-down: C2-back, for: 8s}
        - {at: 16s, link-down: C3-underlay, for: 9s}
        - {at: 18s, link-down: C3-back, for: 8s}
      """;

  private static final int FURTHER_SEEDS_MAX = 30;

  private static Scenario scenario(long seed) {
    Scenario drawn = ControllerTrial.drawn(seed);
    String faults = seed == 0 ? LONG_FAULTS : LATE_UPDATES;
    return seed <= 1 || seed >= SEEDS
        ? drawn.with(TestFabrics.faults(faults, drawn.fabric()))
        : drawn;
  }

  @Tag("long")
  @Test
  void aCampaignPassesAndReachesEverythingThatItCounts() {
    Set<Figure> missing = EnumSet.range(Figure.API_REQUESTS, Figure.PATHS_CLOSED);
    missing.remove(Figure.GATEWAY_MOVES); // It needs a calm run, as in aGatewayMovesInTime.
    missing.removeAll(reached(new SeedRange(0, SEEDS - 1)));
    for (int seed = SEEDS; seed < SEEDS + FURTHER_SEEDS_MAX && !missing.isEmpty(); seed++) {
      missing.removeAll(reached(new SeedRange(seed, seed)));
    }

    assertThat(missing).isEmpty();
  }

  private static List<Figure> reached(SeedRange seeds) {
    SoakReport soak =
        Soak.run(
            SimulatedControllerTest::scenario,
            seeds,
            2,
            ControllerTrial.BUDGET,
            Soak.UNLIMITED,
            _ -> {});
    assertThat(soak.failure()).isNull();
    return Stream.of(Figure.values()).filter(figure -> soak.total(figure) > 0).toList();
  }

  /**
   * When this seed was chosen, a switch reconnected while a commit with an interface that had gone
   * was on its way. {@code SwitchOwnersTest} brings that about without a seed.
   */
  @Tag("slow")
  @Test
  void anInterfaceThatAnEarlierSessionCommitsLateIsRemoved() {
    assertThat(ControllerTrial.run(ControllerTrial.drawn(261_600_740)).violations()).isEmpty();
  }

  /** Tries seeds until the switch that crashes is a gateway. */
  @Tag("long")
  @Test
  void aGatewayMovesInTime() {
    FaultSchedule crash =
        TestFabrics.faults("faults: [{at: 8s, crash: S1, for: 6s}]", ControllerTrial.FABRIC);
    long moves = 0;
    for (long seed = 0; moves == 0; seed++) {
      assertThat(seed).isLessThan(FURTHER_SEEDS_MAX);
      RunResult result =
          ControllerTrial.run(
              Scenario.drawn(ControllerTrial.FABRIC, Workload.DEFAULT, seed, 14 * RunScope.SECOND)
                  .with(crash));
      assertThat(result.violations()).isEmpty();
      moves = result.count(Figure.GATEWAY_MOVES);
    }
  }

  /** A change to the controller, the nodes or this module may change it; nothing else may. */
  @Tag("slow")
  @Test
  @Tag("recorded")
  void aSeedHasItsDigest() {
    RunResult result = ControllerTrial.run(ControllerTrial.drawn(2));

    Recorded.file(
        TestFabrics.root().resolve("services/simulations/src/test/resources/digest.txt"),
        result.digestText() + "\n");
  }

  @Test
  void drawnFaultsCanBeWrittenAndReadAgain() {
    for (long seed = 0; seed < 30; seed++) {
      FaultSchedule drawn = ControllerTrial.drawn(seed).faults();

      assertThat(TestFabrics.faults(FaultFile.write(drawn), ControllerTrial.FABRIC))
          .isEqualTo(drawn);
    }
  }

  @Test
  void aFaultThatDoesNotApplyIsRefused() {
    FaultSchedule faults =
        TestFabrics.faults("faults: [{at: 1s, log-lost: D1, for: 1s}]", ControllerTrial.FABRIC);

    assertThatThrownBy(() -> ControllerTrial.run(ControllerTrial.drawn(1).with(faults)))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("log-lost D1")
        .hasMessageContaining("is not supported");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{host: ovs2, on: S2} | {host: ovs2, on: S1} | S1 has more than one host",
        "{service-host: store3, on: D3} | {host: ovs4, on: D3} | a service host on each member",
        "{host: ovs | {client: ovs | no host runs Open vSwitch",
        "{machine: controller} | {machine: controller, delivery: state machine} | runs on hosts"
      })
  void aFabricThatDoesNotFitIsRefused(String right, String wrong, String complaint) {
    assertThatThrownBy(() -> MachineRoles.of(TestFabrics.changed("controller", right, wrong)))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining(complaint);
  }
}
