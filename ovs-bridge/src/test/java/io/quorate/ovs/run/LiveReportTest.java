package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.scenario.ProgramVersion;
import io.quorate.ovs.replay.ReplayReport;
import io.quorate.ovs.replay.ReplayedRun;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The report of a live run's replay, for differences that a healthy fabric never has. */
final class LiveReportTest {

  private static final List<ReplayReport> DIFFERING =
      List.of(new ReplayReport("S1-0-1", 12, 1, 0xab, 3, 0xcd, "input 7 differs", true, true));

  @Test
  void aDifferenceIsAViolationInTextAndJson() {
    Report report =
        LiveReport.ofReplay(new ReplayedRun(DIFFERING, List.of()), ProgramVersion.current());

    assertThat(report.outcome()).isEqualTo(RunOutcome.VIOLATION);
    assertThat(report.text())
        .endsWith(
            """
            state 00000000000000cd  DIFFERS
            replay         1 log, 12 inputs, 1 digest, DIFFERS
            VIOLATION      S1-0-1: input 7 differs
            """);
    assertThat(report.json())
        .isEqualTo(
            """
            {"replay":"different","violations":[],"logs":[{"log":"S1-0-1","inputs":12,\
            "digest":"00000000000000ab","next-slot":3,"difference":"input 7 differs",\
            "state-digest":"00000000000000cd"}]}
            """);
  }

  @Test
  void anotherVersionMayDifferButMustKeepTheInvariants() {
    assertThat(LiveReport.ofReplay(new ReplayedRun(DIFFERING, List.of()), "0.0.1").outcome())
        .isEqualTo(RunOutcome.UNKNOWN);
    assertThat(
            LiveReport.ofReplay(new ReplayedRun(DIFFERING, List.of("agreement")), "0.0.1")
                .outcome())
        .isEqualTo(RunOutcome.VIOLATION);
  }
}
