package io.quorate.fabric.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs without faults on the {@link StarNetwork}, in which some hosts have slow links. */
final class DistantHostStoriesTest {

  private static final long MS = 1_000_000;

  /** {@code switches} matches the switches whose hosts get this latency. */
  private static Scenario scenario(
      String switches, String latency, String load, long durationMs, long seed) {
    Fabric fabric =
        StarNetwork.parse(
            StarNetwork.text(3, StarNetwork.VOLATILE, StarNetwork.PACKETS)
                .replaceAll("(on: " + switches + ", latency: )50us", "$1" + latency));
    Workload workload = Workload.parse("kv:reads=0," + load);
    return new Scenario(fabric, workload, FaultSchedule.NONE, seed, durationMs * MS);
  }

  private static RunResult passes(Scenario scenario) {
    RunResult result = Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.unlimitedTime());
    assertThat(SimulatedReport.of(scenario, result).text())
        .contains("all held", "each was handed the same")
        .doesNotContain("out of step", "otherwise");
    return result;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void lateRepliesAccuseNoHost(long seed) {
    passes(scenario("T.", "1ms..80ms", "clients=1,timeout=20ms", 5_000, seed));
  }

  @Test
  void aDistantHostKeepsUpWithOneClient() {
    passes(scenario("T3", "5ms", "clients=1", 1_000, 1));
  }

  @Test
  void retriesDoNotSlowADistantMajorityDown() {
    Scenario scenario = scenario("T[23]", "20ms", "clients=16,timeout=20ms", 1_000, 1);

    assertThat(passes(scenario).measurement(scenario).latencyNs(50)).isLessThan(2 * 40 * MS);
  }

  @Tag("slow")
  @Test
  void aHostThatItsDistanceHoldsBackGetsTheTimeToCatchUp() {
    passes(scenario("T3", "45ms", "clients=16,think=0us", 600, 1));
  }
}
