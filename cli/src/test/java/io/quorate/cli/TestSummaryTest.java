package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last lines of {@code ./test}, on which the gate's count relies. */
final class TestSummaryTest {

  private static final String REPORT =
      """
      <testsuite>
        <testcase name="passes" classname="io.quorate.ATest"><system-out>skipped</system-out></testcase>
        <testcase name="fails" classname="io.quorate.ATest"><failure message="no">AssertionError: no
      \tat io.quorate.ATest.fails(ATest.java:2)</failure></testcase>
        <testcase name="" classname="io.quorate.BTest"><error message="no fixture"/></testcase>
        <testcase name="disabled" classname="io.quorate.ATest"><skipped message="mn is missing"/></testcase>
        <testcase name="aborted" classname="io.quorate.CTest">
          <skipped>org.opentest4j.TestAbortedException: Assumption failed: mn is missing
      \tat io.quorate.CTest.aborted(CTest.java:1)</skipped>
        </testcase>
      </testsuite>
      """;

  @Test
  void failuresLogsAndReasonsComeBeforeTheTotals(@TempDir Path root)
      throws IOException, InterruptedException {
    Path reports = Files.createDirectories(root.resolve("module/target/surefire-reports"));
    Files.writeString(reports.resolve("TEST-a.xml"), REPORT);
    Files.createDirectories(root.resolve("module/target/failed-logs/ATest.fails"));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String source = Invocation.ROOT.resolve("build/TestSummary.java").toString();

    Invocation summary =
        Invocation.of(root, List.of(java, "-XX:TieredStopAtLevel=1", source, "1", "module"));

    assertThat(summary.exitCode()).isEqualTo(1);
    assertThat(summary.out().strip().lines())
        .containsExactly(
            "failed: ATest.fails",
            "    no",
            "    at io.quorate.ATest.fails(ATest.java:2)",
            "failed: BTest",
            "    no fixture",
            "logs kept in module/target/failed-logs/ATest.fails",
            "the build failed, see above; tests that it did not reach are not counted",
            "skipped 2: mn is missing (ATest, CTest)",
            "1 passed, 2 failed, 2 skipped");
  }
}
