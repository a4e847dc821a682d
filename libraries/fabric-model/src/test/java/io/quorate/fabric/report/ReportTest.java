package io.quorate.fabric.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The two forms of a report. */
final class ReportTest {

  private static final Report REPORT =
      Report.compact(
          RunOutcome.UNKNOWN,
          RunLines.outcome(RunOutcome.UNKNOWN),
          Line.of(Label.HOSTS, Line.counted(1, "packet")).with("packets", 1).with("absent", null),
          Line.of(Label.HOST, "hidden").with("hidden", true).when(false),
          new Line("a label that is long", List.of("one", "two"), Map.of()),
          RunLines.explanation(List.of("because")),
          RunLines.violations(List.of()).with("violations", List.of()),
          Line.of(Label.LATENCY, "p50 1.50 ms").with("latency-ns", Line.object("p50", 1_500_000)));

  @Test
  void textHasALabelBeforeEachLine() {
    assertThat(REPORT.text())
        .isEqualTo(
            """
            hosts          1 packet
            a label that is long one
            a label that is long two
              because
            latency        p50 1.50 ms
            """);
  }

  @Test
  void jsonHasTheFieldsOfAllLinesEvenOfThoseWithoutText() {
    assertThat(REPORT.json())
        .isEqualTo(
            """
            {"outcome":"unknown","packets":1,"violations":[],\
            "latency-ns":{"p50":1500000}}
            """);
  }
}
