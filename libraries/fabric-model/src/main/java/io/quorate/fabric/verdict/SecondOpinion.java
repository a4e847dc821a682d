package io.quorate.fabric.verdict;

import io.quorate.base.text.Printable;
import io.quorate.check.Answer;
import io.quorate.check.Engine;
import io.quorate.check.history.History;
import io.quorate.check.judge.HistoryJudge;
import io.quorate.check.model.Model;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.report.RunOutcome;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Knossos's verdict on a history, compared with the verdict of Quorate's own engines.
 *
 * @param own what Quorate's engines have found
 * @param knossos what Knossos has found
 * @param explanation Knossos's verdict in one line
 */
public record SecondOpinion(RunOutcome own, RunOutcome knossos, String explanation) {

  public static SecondOpinion on(JudgedHistory judged, Budget budget) {
    return on(judged.history(), judged.model(), judged.outcome(), budget);
  }

  /**
   * Checks the history with Knossos. The method is synchronized because Knossos has global
   * settings.
   */
  public static synchronized SecondOpinion on(
      History history, @Nullable Model<?> model, RunOutcome own, Budget budget) {
    if (model == null) {
      return new SecondOpinion(own, RunOutcome.UNKNOWN, "the history has no model");
    }
    Answer answer = HistoryJudge.judge(history, model, Engine.KNOSSOS, budget);
    String text = Objects.requireNonNullElse(answer.remark(), answer.verdict().explanation());
    return new SecondOpinion(
        own, JudgedHistory.outcome(history, answer.verdict()), text.lines().findFirst().orElse(""));
  }

  /**
   * Returns {@code FINE} if Knossos and Quorate agree, {@code BUG} if they disagree, and {@code
   * UNKNOWN} if either has no verdict.
   */
  public RunOutcome outcome() {
    if (own == RunOutcome.UNKNOWN || knossos == RunOutcome.UNKNOWN) {
      return RunOutcome.UNKNOWN;
    }
    return own == knossos ? RunOutcome.FINE : RunOutcome.BUG;
  }

  /** Returns "agrees", "disagrees" or "unknown", for the key {@code knossos} of a JSON report. */
  public String word() {
    return switch (outcome()) {
      case FINE -> "agrees";
      case UNKNOWN -> "unknown";
      case VIOLATION, BUG -> "disagrees";
    };
  }

  /**
   * Describes the comparison for the user. The text, such as "agrees", is printed after the word
   * "Knossos".
   */
  public String text() {
    return switch (outcome()) {
      case FINE -> "agrees";
      case UNKNOWN ->
          (knossos == RunOutcome.UNKNOWN ? "has no verdict: " : "alone has a verdict: ")
              + Printable.visible(explanation);
      case VIOLATION, BUG ->
          "DISAGREES, which is a bug in Quorate; please report it with the history. Knossos says: "
              + Printable.visible(explanation);
    };
  }

  /**
   * Adds a line for each of Knossos's verdicts to a report. A disagreement or a missing verdict
   * also worsens the report's outcome.
   */
  public static Report addTo(Report report, List<SecondOpinion> opinions) {
    SecondOpinion worst = Collections.max(opinions, Comparator.comparing(SecondOpinion::outcome));
    RunOutcome outcome = report.outcome().worse(worst.outcome());
    return new Report(outcome, report.indented(), report.lines())
        .plus(
            RunLines.outcome(outcome),
            Line.each(Label.KNOSSOS, opinions.stream().map(SecondOpinion::text).toList())
                .with("knossos", worst.word()));
  }
}
