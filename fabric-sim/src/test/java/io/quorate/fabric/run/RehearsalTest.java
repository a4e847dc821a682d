package io.quorate.fabric.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.ProvidedStore;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.FabricScenarios;
import io.quorate.fabric.campaign.SeedRun;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.sim.Excuse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rehearsal that goes on gives the result of its scenario. */
final class RehearsalTest {
  private static final long MS = 1_000_000;
  private static final Budget BUDGET = Budget.of(Duration.ofMinutes(1));
  private static final Fault PAUSE = new Fault.Pause("S2");
  private static final String FEW = "kv:clients=1,think=8ms";

  private static Rehearsal rehearsed(String workload, TimedFault... faults) {
    Rehearsal rehearsal =
        new Rehearsal(
            new Scenario(
                TestFabrics.shipped("wan-three-kv"),
                Workload.parse(workload),
                new FaultSchedule(List.of(faults)),
                2,
                1_000 * MS));
    pass(rehearsal, 50 * MS + 1);
    return rehearsal;
  }

  private static void pass(Rehearsal rehearsal, long untilNs) {
    while (rehearsal.next(untilNs) != null) {
      // Only the time matters.
    }
  }

  private static void assertEndsAsItsScenario(Rehearsal rehearsal, boolean goesOn) {
    RunResult whole = Run.execute(rehearsal.result(), Outputs.NONE, Progress.NONE, BUDGET);
    assertThat(rehearsal.canGoOn()).isEqualTo(goesOn);

    RunResult result = goesOn ? rehearsal.goOn(BUDGET) : rehearsal.finish(BUDGET);

    assertThat(result.digest()).isEqualTo(whole.digest());
    assertThat(result.counts()).isEqualTo(whole.counts());
    assertThat(result.moments()).isEqualTo(whole.moments());
    assertThat(result.violations()).isEqualTo(whole.violations());
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"wan-three", "wan-three-kv-leases", "wan-three-volatile"})
  void withTheFaultsOfACampaign(String name) {
    Fabric fabric = TestFabrics.shipped(name);
    FabricScenarios campaign =
        new FabricScenarios(
            fabric,
            Workload.DEFAULT,
            4_000 * MS,
            ProvidedStore.orProtocol(fabric, Workload.DEFAULT));
    int goneOn = 0;
    for (long seed = 0; seed < 3; seed++) {
      Rehearsal rehearsal = Objects.requireNonNull(SeedRun.of(campaign, seed).rehearsal());
      goneOn += rehearsal.canGoOn() ? 1 : 0;
      assertEndsAsItsScenario(rehearsal, rehearsal.canGoOn());
    }

    assertThat(goneOn).isPositive();
  }

  @Test
  void faultsHealInTheOrderOfTheirTimesAndLaterOnesAreLeftOut() {
    Rehearsal rehearsal =
        rehearsed(
            FEW,
            new TimedFault(60 * MS, TimedFault.UNTIL_HEALED, new Fault.Pause("S3")),
            new TimedFault(71 * MS, MS, new Fault.Crash("S1")));
    rehearsal.begin(PAUSE);
    pass(rehearsal, 70 * MS);

    assertThat(rehearsal.result().durationNs()).isEqualTo(71 * MS);
    assertEndsAsItsScenario(rehearsal, true);
  }

  @Test
  void aFaultThatWouldTieWithAnEventComesJustAfterIt() {
    Rehearsal rehearsal = rehearsed(FEW, new TimedFault(MS, 59 * MS, PAUSE));
    rehearsal.add(new TimedFault(60 * MS, MS, new Fault.Pause("S3")));
    pass(rehearsal, 70 * MS);

    assertThat(rehearsal.result().faults().faults().getLast().atNs()).isEqualTo(60 * MS + 1);
    assertEndsAsItsScenario(rehearsal, true);
  }

  @Test
  void aRehearsalWithoutFaultsIsRunFromTheStart() {
    assertEndsAsItsScenario(rehearsed(FEW), false);
  }

  @Test
  void soIsOneWhoseClientsHaveFinished() {
    assertEndsAsItsScenario(rehearsed("kv:requests=1", new TimedFault(MS, MS, PAUSE)), false);
  }

  @Test
  void anExcuseHoldsFromItsFaultOn() {
    Scenario scenario = rehearsed(FEW, new TimedFault(10 * MS, MS, PAUSE)).result();
    RunContext run = new RunContext(scenario, Outputs.NONE);
    Excuse paused = new Excuse(() -> run.faults, PAUSE::equals);
    run.start();

    run.simulator.runUntil(10 * MS - 1);
    assertThat(paused.holds()).isFalse();
    run.simulator.runUntil(20 * MS);
    assertThat(paused.holds()).isTrue();
    assertThat(new Excuse(() -> run.faults, Fault.Crash.class::isInstance).holds()).isFalse();
  }
}
