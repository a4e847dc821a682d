package io.quorate.check.command;

import io.quorate.check.Answer;
import io.quorate.check.history.History;
import io.quorate.check.model.Model;
import io.quorate.check.report.FailingStretch;
import io.quorate.check.report.HtmlReport;
import io.quorate.check.txn.Judgement;
import io.quorate.check.txn.Level;
import io.quorate.check.txn.Ruling;
import io.quorate.check.verdict.Effort;
import io.quorate.check.verdict.Exhaustion;
import io.quorate.check.verdict.Verdict;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking one file.
 *
 * @param model the model's name, or {@code -} if unknown
 * @param details extra fields for JSON output
 */
public record CheckResult(
    String verdict,
    String model,
    int operations,
    String engine,
    String explanation,
    Status status,
    boolean outOfBudget,
    Map<String, Object> details,
    Page page) {

  /**
   * The result of checking a history. It is {@code UNUSABLE} if nothing was checked, and {@code
   * DISPUTED} if two checkers, such as Quorate's and Knossos, disagree.
   */
  public enum Status {
    VALID,
    INVALID,
    UNKNOWN,
    UNUSABLE,
    DISPUTED
  }

  /** Writes the HTML report. */
  public interface Page {
    void write(Path file, String title);
  }

  public static CheckResult unusable(String reason) {
    return new CheckResult(
        "unusable", "-", 0, "-", reason, Status.UNUSABLE, false, Map.of(), (file, title) -> {});
  }

  /** The result for a history that was read, but is too ambiguous to be checked. */
  public static CheckResult unchecked(History history, String reason) {
    return new CheckResult(
        "unknown",
        "-",
        history.size(),
        "-",
        "unknown: " + reason,
        Status.UNKNOWN,
        false,
        Map.of(),
        (file, title) -> {});
  }

  /** Whether an engine has looked at the history. */
  public boolean isChecked() {
    return !engine.equals("-");
  }

  /**
   * Returns a copy of this check result with the given status. The copy has one more line in its
   * explanation, and one more key in its JSON output.
   */
  public CheckResult with(Status other, String line, String key, String value) {
    Map<String, Object> more = new LinkedHashMap<>(details);
    more.put(key, value);
    return new CheckResult(
        verdict,
        model,
        operations,
        engine,
        lines(explanation, line),
        other,
        outOfBudget,
        more,
        page);
  }

  public boolean isUnusable() {
    return status == Status.UNUSABLE;
  }

  /** A linearizability result; {@code hint} names options that would make the history valid. */
  static CheckResult ofModel(
      History history,
      String name,
      Model<?> model,
      Answer answer,
      @Nullable FailingStretch stretch,
      @Nullable String hint) {
    Verdict verdict = answer.verdict();
    return new CheckResult(
        switch (verdict) {
          case Verdict.Valid _ -> "linearizable";
          case Verdict.Invalid _ -> "not-linearizable";
          case Verdict.Unknown _ -> "unknown";
        },
        name,
        history.size(),
        answer.engine().name().toLowerCase(Locale.ROOT),
        lines(
            verdict.explanation(),
            stretch == null ? null : stretch.explanation(),
            hint,
            answer.remark()),
        switch (verdict) {
          case Verdict.Valid _ -> Status.VALID;
          case Verdict.Invalid _ -> Status.INVALID;
          case Verdict.Unknown _ -> Status.UNKNOWN;
        },
        verdict instanceof Verdict.Unknown unknown && unknown.why() != Exhaustion.UNSUITED,
        details(verdict.effort(), stretch),
        (file, title) -> HtmlReport.write(file, history, title, verdict, stretch, model));
  }

  static CheckResult ofWorkload(History history, Judgement judgement, @Nullable String hint) {
    return new CheckResult(
        judgement.ruling().name().toLowerCase(Locale.ROOT),
        judgement.workload().word(),
        history.size(),
        "txn",
        lines(judgement.explanation(), hint),
        switch (judgement.ruling()) {
          case VALID -> Status.VALID;
          case INVALID -> Status.INVALID;
          case UNKNOWN -> Status.UNKNOWN;
        },
        judgement.ruling() == Ruling.UNKNOWN
            && judgement.why() != null
            && judgement.why() != Exhaustion.UNSUITED,
        details(judgement),
        (file, title) -> HtmlReport.write(file, history, title, judgement));
  }

  private static Map<String, Object> details(Effort effort, @Nullable FailingStretch stretch) {
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("partitions", effort.partitions());
    details.put("configurations", effort.configurations());
    if (stretch != null) {
      details.put("failing-events", List.of(stretch.firstEvent(), stretch.lastEvent()));
    }
    return details;
  }

  private static Map<String, Object> details(Judgement judgement) {
    Map<String, Object> details = new LinkedHashMap<>();
    Level level = judgement.level();
    if (level != null) {
      details.put("level", level.word());
      details.put("proven", judgement.proven());
    }
    Map<String, Object> anomalies = new LinkedHashMap<>();
    judgement.counts().forEach((kind, count) -> anomalies.put(kind.word(), count));
    details.put("anomalies", anomalies);
    return details;
  }

  private static String lines(@Nullable String... lines) {
    return Stream.of(lines).filter(Objects::nonNull).collect(Collectors.joining("\n"));
  }
}
