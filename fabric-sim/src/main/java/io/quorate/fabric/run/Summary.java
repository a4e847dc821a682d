package io.quorate.fabric.run;

import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.report.Line;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Formats a run's result as text or JSON. */
public final class Summary {

  private Summary() {}

  /** Lines of text, each ending with a newline. */
  public static String text(Scenario scenario, RunResult result) {
    return SimulatedReport.of(scenario, result).text();
  }

  /** One JSON object, followed by a newline. */
  public static String json(Scenario scenario, RunResult result) {
    return SimulatedReport.of(scenario, result).json();
  }

  /**
   * One JSON object, followed by a newline.
   *
   * @param more fields that only the caller knows, put last
   */
  public static String json(Scenario scenario, RunResult result, Map<String, String> more) {
    return SimulatedReport.of(scenario, result).plus(Line.fields(more)).json();
  }

  /** Describes what durable members wrote, in one run or many. */
  public static String disks(ToLongFunction<Figure> count) {
    return FigureLines.disks(count).texts().getFirst();
  }

  /** The word for a verdict in JSON. */
  public static String verdict(Verdict verdict) {
    return HistoryLines.word(verdict);
  }
}
