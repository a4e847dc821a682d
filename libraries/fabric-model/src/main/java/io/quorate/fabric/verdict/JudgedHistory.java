package io.quorate.fabric.verdict;

import io.quorate.check.history.Declaration;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryWriter;
import io.quorate.check.history.Outcome;
import io.quorate.check.judge.HistoryJudge;
import io.quorate.check.model.Model;
import io.quorate.check.model.Models;
import io.quorate.check.report.Findings;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Effort;
import io.quorate.check.verdict.Exhaustion;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.report.RunOutcome;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The history of one service in a run, with the verdict on whether it is linearizable.
 *
 * @param history the clients' requests and replies, with the name of the model that checks them
 * @param model null if no model can check the history; the verdict is then unknown
 */
public record JudgedHistory(History history, @Nullable Model<?> model, Verdict verdict) {

  public static JudgedHistory of(History recorded, Application application, Budget budget) {
    return application.hasModel()
        ? of(recorded, application.model(), budget)
        : withoutModel(recorded);
  }

  public static JudgedHistory of(History recorded, Model<?> model, Budget budget) {
    History history = DeclaredModels.declare(recorded, model);
    return new JudgedHistory(history, model, HistoryJudge.verdict(history, model, budget));
  }

  public static JudgedHistory withoutModel(History recorded) {
    Effort none = new Effort(0, recorded.size(), 0, 0, 0);
    return new JudgedHistory(
        DeclaredModels.declare(recorded, null),
        null,
        new Verdict.Unknown(Exhaustion.UNSUITED, null, none));
  }

  /**
   * True if at least one reply was checked. Without a model, every successful reply is taken as
   * checked, because the run has compared the replies of several replicas.
   */
  public static boolean hasCheckedReplies(History history, Verdict verdict) {
    return lacksModel(history)
        ? history.calls().stream().anyMatch(call -> call.outcome() == Outcome.OK)
        : !HistoryJudge.hasCheckedNothing(verdict);
  }

  public boolean hasCheckedReplies() {
    return hasCheckedReplies(history, verdict);
  }

  private static boolean lacksModel(History history) {
    return Declaration.NO_MODEL.equals(Declaration.modelOf(history));
  }

  public RunOutcome outcome() {
    return outcome(history, verdict);
  }

  /** Maps the verdict on a history to a run's outcome: fine, violation or unknown. */
  public static RunOutcome outcome(History history, Verdict verdict) {
    return switch (verdict) {
      case Verdict.Valid _ -> RunOutcome.FINE;
      case Verdict.Invalid _ -> RunOutcome.VIOLATION;
      case Verdict.Unknown _ ->
          lacksModel(history) && hasCheckedReplies(history, verdict)
              ? RunOutcome.FINE
              : RunOutcome.UNKNOWN;
    };
  }

  /** Saves the history as EDN and as JSON. If the model is not built in, also saves the verdict. */
  public void save(Path directory, String suffix) {
    Path file = directory.resolve("history" + suffix + ".edn");
    HistoryWriter.writeEdn(history, file);
    HistoryWriter.writeJsonLines(history, directory.resolve("history" + suffix + ".jsonl"));
    // Save the verdict only if the model is not built in. With a built-in model, the history can
    // simply be checked again when the saved run is opened.
    if (model != null && model.getClass().getPackage() != Models.class.getPackage()) {
      VerdictFile.write(file, Findings.of(verdict, null, model));
    }
  }
}
