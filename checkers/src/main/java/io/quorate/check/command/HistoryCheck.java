package io.quorate.check.command;

import io.quorate.check.command.CheckResult.Status;
import io.quorate.check.history.CompletionCheck;
import io.quorate.check.history.History;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.history.TimeOrder;
import io.quorate.check.model.ModelMismatch;
import io.quorate.check.model.Models;
import io.quorate.check.txn.Workload;
import io.quorate.check.txn.WorkloadMismatch;
import io.quorate.check.verdict.Budget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks histories against a model. If a history file can be interpreted in several plausible ways
 * that give different verdicts, the file is rejected.
 */
public final class HistoryCheck {
  private final CheckSettings settings;
  private final ModelChoice models;
  private final ModelCheck modelCheck;

  /** Throws {@link CannotCheck} if the settings do not fit the model that they name. */
  public HistoryCheck(CheckSettings settings) {
    this.settings = settings;
    this.models = new ModelChoice(settings);
    this.modelCheck = new ModelCheck(settings, models);
  }

  /** The names of all built-in models and workloads. */
  public static List<String> names() {
    return Stream.of(Models.names(), Workload.names(), Maelstrom.workloads())
        .flatMap(List::stream)
        .toList();
  }

  /**
   * Checks the history of a file.
   *
   * @throws CannotCheck if the settings do not fit the history, or do not suffice for a verdict
   */
  public CheckResult check(String file, History history) {
    try {
      List<String> names = models.namesFor(history, file);
      if (names.size() > 1) {
        return CheckResult.unchecked(
            history,
            "its calls fit several models: "
                + String.join(", ", names)
                + "; choose one with --model");
      }
      String model = names.getFirst();
      CheckResult result = checkInBothOrders(file, history, model);
      if (model.equals("mutex") && result.status() == Status.INVALID) {
        requireOneLock(file, history);
      }
      if (result.status() == Status.VALID) {
        CompletionCheck.requireReads(history, settings.answers(), file);
      }
      return result;
    } catch (MalformedHistory e) {
      return CheckResult.unusable(String.valueOf(e.getMessage()));
    } catch (ModelMismatch | WorkloadMismatch e) {
      return CheckResult.unusable(file + ": " + e.getMessage());
    }
  }

  /** Rejects a history whose verdict differs between line order and timestamp order. */
  private CheckResult checkInBothOrders(String file, History history, String model) {
    CheckResult result = modelCheck.check(history, model);
    TimeOrder order = TimeOrder.of(history);
    if (order == null || result.status() == Status.UNKNOWN) {
      return result;
    }
    CheckResult other = modelCheck.check(order.history(), model);
    if (other.status() != result.status() && !other.outOfBudget()) {
      throw new CannotCheck(
          file,
          String.format(
              "event %s is earlier than the one before it, and the verdict depends on that: %s in"
                  + " file order, %s in time order",
              order.stepBack(), result.verdict(), other.verdict()),
          "number the events by :index as they happened, or remove the times if they are wrong");
    }
    return other.outOfBudget() ? other : result;
  }

  /** Rejects a mutex history whose arguments may name either locks or their holders. */
  private void requireOneLock(String file, History history) {
    if (usesSeveralNames(history) && ModelHint.areLocks(history, Budget.of(settings.budget()))) {
      throw new CannotCheck(
          file,
          "the verdict depends on whether the arguments are names of locks",
          "write the name of a lock as the event's :key, and leave out any other");
    }
  }

  private static boolean usesSeveralNames(History history) {
    Map<Integer, Object> names = new HashMap<>();
    for (int id = 0; id < history.size(); id++) {
      Object name = history.operation(id).call().input();
      Object before = name == null ? null : names.put(history.processOf(id), name);
      if (before != null && !before.equals(name)) {
        return true;
      }
    }
    return false;
  }
}
