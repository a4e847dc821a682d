package io.quorate.sim.shrink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fixture.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run that fails because clocks go beyond what leases rely on, and much else happens in it. */
class ShrinkerTest {

  private static final Fabric LEASES = TestFabrics.shipped("wan-three-kv-leases");
  private static final Budget BUDGET = Budget.of(Duration.ofMinutes(1));
  private static final Scenario FAILED =
      scenario(Seeds.first("a read is stale", seed -> !run(scenario(seed)).violations().isEmpty()));

  private static Scenario scenario(long seed) {
    return new Scenario(
        LEASES,
        Workload.parse("kv:clients=1,reads=98,keys=1"),
        FaultFile.read(TestFabrics.root().resolve("faults/clock-runs-away.yaml"), LEASES),
        seed,
        1_000_000_000);
  }

  private static RunResult run(Scenario scenario) {
    return Run.execute(scenario, Outputs.NONE, Progress.NONE, BUDGET);
  }

  private static Shrunk shrunk(int runs) {
    RunResult result = run(FAILED);
    Runner simulator = Shrinker.simulator(FAILED, result, BUDGET);
    return Shrinker.shrink(FAILED, result, simulator, runs, Budget.unlimitedTime());
  }

  @Test
  @Tag("long")
  void theSameGoesWrongWithLessAndNoFaultCanBeTakenAway() {
    Shrunk shrunk = shrunk(Shrinker.RUNS_MAX);
    Scenario small = shrunk.scenario();

    assertThat(shrunk.isFinished()).isTrue();
    assertThat(shrunk.failure()).isEqualTo(new Failure("fresh reads", ""));
    assertThat(run(small).violations()).isEqualTo(shrunk.result().violations()).isNotEmpty();
    List<TimedFault> faults = small.faults().faults();
    assertThat(faults).hasSizeBetween(1, 3);
    for (TimedFault each : faults) {
      List<TimedFault> others = new ArrayList<>(faults);
      others.remove(each);
      assertThat(run(small.with(new FaultSchedule(others))).violations()).as("%s", each).isEmpty();
    }
    assertThat(small.fabric().hosts().size()).isLessThanOrEqualTo(LEASES.hosts().size());
  }

  @Test
  @Tag("long")
  void theSameRunsGiveTheSameResult() {
    Shrunk once = shrunk(60);

    assertThat(once.runs()).isBetween(1, 60);
    assertThat(once.isFinished()).isFalse();
    assertThat(shrunk(60).scenario()).isEqualTo(once.scenario());
  }

  @Test
  void aRunThatIsFineCannotBeShrunk() {
    Scenario fine = FAILED.with(FaultSchedule.NONE);
    RunResult result = run(fine);

    assertThatThrownBy(() -> Shrinker.shrink(fine, result, ShrinkerTest::run, 1, BUDGET))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("the run did not fail");
  }
}
