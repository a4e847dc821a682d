package io.quorate.sim.network;

import static io.quorate.sim.network.Campus.MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.pipeline.PipelineDesign;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fixture.Rounds;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class NetworkRunTest {

  static RunResult run(Fabric fabric, long seed) {
    return run(Scenario.drawn(fabric, Workload.parse("kv"), seed, 2_000 * MS));
  }

  static RunResult run(Scenario scenario) {
    return Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.of(Duration.ofMinutes(1)));
  }

  @Tag("long")
  @Test
  void theCampusRecoversFromRandomFaults() {
    long lost = 0;
    for (int seed = 1; seed <= (lost == 0 ? 10 : Rounds.of(10)); seed++) {
      RunResult result = run(Campus.edited(), seed);
      assertThat(result.problems())
          .as("./quorate run campus --faults random --duration 2s --seed " + seed)
          .isEmpty();
      lost += result.count(Figure.RECONNECTS);
    }
    assertThat(lost).as("connections lost and made again").isPositive();
  }

  @Tag("slow")
  @Test
  void samplersCountTheirFlowsAndChangeNothing() {
    Fabric sampled =
        Campus.edited(
            "fabric: campus",
            """
            fabric: campus
            sampling:
              flows:
                - {name: all, match: "udp,tp_dst=53", one-in: 1}
                - {name: some, match: icmp, one-in: 4}
                - {name: lost, match: dropped, one-in: 1}\
            """);
    RunResult result = run(sampled, 1);

    assertThat(result.digest()).isEqualTo(run(Campus.edited(), 1).digest());
    assertThat(result.samplers())
        .hasSize(3)
        .allSatisfy(each -> {
          assertThat(each.samples()).isPositive();
          assertThat(each.packets().contains((double) each.counted())).as(each.text()).isTrue();
        });
  }

  @Test
  void aForbiddenAnswerEndsTheRunAtOnce() {
    RunResult result = run(Campus.edited("g1: 30", "g1: 10"), 1);

    assertThat(result.problems()).singleElement().asString().matches("expect: .*g1.*");
    assertThat(result.count(Figure.END_NS)).isLessThan(2_000 * MS);
  }

  @Tag("slow")
  @Test
  void aFullPoolIsAWarningAndLeavesAHostWithoutALease() {
    RunResult result =
        run(Campus.edited("10.0.3.199", "10.0.3.100", "- {from: [g1, g2], to: [g1, g2]}", ""), 1);

    assertThat(result.problems()).isEmpty();
    assertThat(result.count(Figure.LEASES)).isEqualTo(3);
    assertThat(result.troubles()).singleElement().asString().contains("DHCP");
  }

  @Test
  void aPaxosFabricRunsAnAppThatNeedsPacketIns() {
    Fabric fabric = withGate("no");
    FaultSchedule faults =
        FaultFile.parse(
            new TextFile(
                "faults",
                """
                faults:
                  - {at: 0, controller-delay: {on: WAN0, extra: 20ms}, for: 10ms}
                  - {at: 60ms, flow-wipe: WAN0}
                  - {at: 120ms, crash: S1, for: 10ms}
                """),
            fabric);
    RunResult result = run(new Scenario(fabric, Workload.parse("kv"), faults, 1, 200 * MS));

    assertThat(result.problems()).isEmpty();
    assertThat(result.count(Figure.ANSWERED)).isPositive();
  }

  @Test
  void anAppThatThrowsFailsTheRun() {
    Fabric plain = Campus.edited("classifier:", "Gate:\n    config: {broken: yes}");

    assertThat(run(plain, 1).problems())
        .singleElement()
        .asString()
        .contains("no app fails", "stuck");
    assertThat(run(withGate("yes"), 1).problems()).singleElement().asString().contains("stuck");
  }

  private static Fabric withGate(String broken) {
    return Fabric.builder("gated")
        .switches("WAN0", "S1")
        .link("WAN0", "S1")
        .clients("WAN0", "c1")
        .serviceHosts("S1", "h1")
        .group("S1")
        .pipeline(
            PipelineDesign.builder()
                .app("Gate", app -> app.goTo("admission").set("broken", broken))
                .app("admission", app -> app.goTo("ordering", "forwarding"))
                .app("ordering", app -> app.goTo("forwarding"))
                .app("forwarding"))
        .build();
  }

  @Tag("slow")
  @Test
  void aMissingAnswerIsAViolationAfterHealing() {
    assertThat(run(Campus.edited("web: 20", "web: 21"), 1).problems())
        .contains("expect after healing: web does not reach h1");
  }
}
