package io.quorate.simulations.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.history.Declaration;
import io.quorate.check.history.EventType;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryBuilder;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.verdict.JudgedHistory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every word and every number in the store's answers is checked. */
@Tag("slow")
final class FalsifiedAnswersTest {

  private static final Budget BUDGET = Budget.unlimitedTime();
  private static final Scenario SCENARIO =
      new Scenario(
          TestFabrics.shipped("wan-three-store"),
          Workload.DEFAULT,
          FaultSchedule.NONE,
          1,
          500_000_000,
          new StoreApplication());
  private static final RunResult HONEST =
      Run.execute(SCENARIO, Outputs.NONE, Progress.NONE, BUDGET);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rev \\d",
        "\\d(?= found)",
        "[a-z](?==)",
        "=\\d",
        "\\(c",
        " m\\d",
        " v\\d",
        " l\\d",
        "and more",
        "ok",
        "replaced",
        "\\d(?= deleted)",
        "then",
        "else",
        "ttl ",
        "compacted at ",
        "\\d(?= events)",
        "progress ",
        "del ",
        "was ",
        "error: "
      })
  void aHistoryWithOneFalsifiedFieldFails(String field) {
    History falsified =
        HistoryBuilder.rewriting(
            HONEST.history(),
            event ->
                event.type() == EventType.OK && event.value() instanceof String answer
                    ? Declaration.withContent(event, null, answer.replaceFirst(field, "$0\\9"))
                    : event);

    assertThat(HONEST.verdict()).isInstanceOf(Verdict.Valid.class);
    assertThat(JudgedHistory.of(falsified, SCENARIO.application(), BUDGET).outcome())
        .isEqualTo(RunOutcome.VIOLATION);
  }
}
