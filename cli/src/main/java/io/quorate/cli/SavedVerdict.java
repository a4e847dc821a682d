package io.quorate.cli;

import io.quorate.check.command.CheckResult;
import io.quorate.check.command.CheckResult.Status;
import io.quorate.check.report.Findings;
import io.quorate.check.report.HistoryPart;
import io.quorate.fabric.cause.SavedRun;
import io.quorate.testkit.origin.TrialOrigin;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What {@code check} reports for a run's history that no built-in model can check. */
final class SavedVerdict {

  static final String ENGINE = "saved";

  private SavedVerdict() {}

  /**
   * Returns the verdict that a run has saved for this history file; null if the file belongs to no
   * run.
   */
  static @Nullable CheckResult of(Path file) {
    Path directory = HistoryFiles.directoryOf(file);
    if (!HistoryFiles.isRun(directory)) {
      return null;
    }
    String name = String.valueOf(file.getFileName()).replaceFirst("\\.jsonl$", ".edn");
    String option = TrialOrigin.of(directory) == null ? "--model PATH:CLASS" : TrialClasses.OPTION;
    return SavedRun.open(directory).histories().stream()
        .filter(each -> each.file().equals(name))
        .map(each -> result(each, option))
        .findFirst()
        .orElse(null);
  }

  private static CheckResult result(SavedRun.CheckedHistory saved, String option) {
    Findings findings = saved.findings();
    Status status =
        findings.isInvalid()
            ? Status.INVALID
            : findings.verdict().equals("valid") ? Status.VALID : Status.UNKNOWN;
    return new CheckResult(
        findings.isInvalid()
            ? "not-linearizable"
            : status == Status.VALID ? "linearizable" : "unknown",
        "-",
        saved.history().size(),
        ENGINE,
        "%s\nThis verdict comes from the run's files; pass %s to check the history again."
            .formatted(findings.explanation(), option),
        status,
        false,
        Map.of(),
        (page, title) -> HistoryPart.writePage(page, saved.history(), title, findings));
  }
}
