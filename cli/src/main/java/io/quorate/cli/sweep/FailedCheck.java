package io.quorate.cli.sweep;

import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.report.RunOutcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the line of a run's summary that says why the run did not pass. */
public final class FailedCheck {

  private static final int CHARS_MAX = 200;

  private FailedCheck() {}

  /** The report, with that line in its JSON if there is one. */
  public static Report addedTo(Report report) {
    return report.outcome() == RunOutcome.FINE
        ? report
        : report.plus(Line.field(Sample.REASON, shortened(of(report))));
  }

  private static String of(Report report) {
    Optional<String> found =
        report.outcome() == RunOutcome.UNKNOWN
            ? first(report, Label.UNKNOWN)
                .or(() -> labelled(report, Label.HISTORY, text -> text.startsWith("unknown")))
                .or(() -> labelled(report, Label.NOT_CHECKED, _ -> true))
                .or(() -> labelled(report, Label.LEFT_OUT, _ -> true))
            : first(report, Label.VIOLATION)
                .or(() -> first(report, Label.APP_FAILED))
                .or(() -> labelled(report, Label.HISTORY, text -> text.startsWith("NOT")));
    return found
        .or(() -> Optional.of(RunLines.NOTHING_CHECKED).filter(report.text()::contains))
        .or(() -> labelled(report, Label.KNOSSOS, _ -> true))
        .or(() -> labelled(report, Label.REPLAY, _ -> true))
        .orElse("the run's own summary says why");
  }

  private static Optional<String> labelled(Report report, Label label, Predicate<String> says) {
    return texts(report, label).stream()
        .filter(says)
        .findFirst()
        .map(text -> label.word() + ": " + text);
  }

  private static Optional<String> first(Report report, Label label) {
    return texts(report, label).stream().findFirst();
  }

  private static List<String> texts(Report report, Label label) {
    return report.lines().stream()
        .filter(each -> label.word().equals(each.label()))
        .flatMap(each -> each.texts().stream())
        .toList();
  }

  private static String shortened(String text) {
    String line = text.lines().findFirst().orElse("");
    return line.length() <= CHARS_MAX ? line : line.substring(0, CHARS_MAX) + "...";
  }
}
