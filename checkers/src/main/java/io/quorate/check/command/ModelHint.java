package io.quorate.check.command;

import io.quorate.check.Checker;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Outcome;
import io.quorate.check.model.Model;
import io.quorate.check.model.ModelMismatch;
import io.quorate.check.model.Models;
import io.quorate.check.txn.Ruling;
import io.quorate.check.txn.Transactions;
import io.quorate.check.txn.Workload;
import io.quorate.check.txn.WorkloadMismatch;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Suggests another model, or other keys, for a history that is not linearizable. */
final class ModelHint {
  /** Register function names that some programs use for queues. */
  private static final Map<String, String> QUEUE = Map.of("put", "enqueue", "get", "dequeue");

  private ModelHint() {}

  /** Returns a hint or null. Another model is suggested only if this one was {@code detected}. */
  static @Nullable String of(
      History history, String name, Model<?> model, boolean detected, Budget budget) {
    if (name.equals("mutex") && areLocks(history, budget)) {
      return "it is linearizable if each argument is the name of a lock:"
          + " write it as the event's :key";
    }
    if (isKeyed(history, model, budget)) {
      return "it is linearizable if its values are [key value]:"
          + " invoke each read with [key nil], and complete it with [key value]";
    }
    if (name.equals("set") && history.calls().stream().anyMatch(ModelHint::repeatsElement)) {
      return "a read lists an element twice; if that is allowed, pass --model jepsen-set";
    }
    if (!detected) {
      return null;
    }
    if (name.equals("set") && passes(history, Workload.SET_FULL, budget)) {
      return "no element is lost; if the set is eventually consistent, pass --model set-full";
    }
    if (name.equals("counter") && endsWithinBounds(history)) {
      return "the last read fits the sum; if the counter is eventually consistent, pass"
          + " --model pn-counter";
    }
    return isQueue(history, budget)
        ? "it is linearizable as a queue: rename put to enqueue and get to dequeue"
        : null;
  }

  private static boolean repeatsElement(Call call) {
    return call.f().equals("read")
        && call.output() instanceof List<?> elements
        && new HashSet<>(elements).size() < elements.size();
  }

  private static boolean isKeyed(History history, Model<?> model, Budget budget) {
    if (history.calls().stream().anyMatch(call -> call.key() != null)) {
      return false;
    }
    History keyed = history.keyedByPairs();
    try {
      return keyed.calls().stream()
              .allMatch(call -> call.key() != null || call.outcome() != Outcome.OK)
          && Checker.check(keyed, model, budget) instanceof Verdict.Valid;
    } catch (ModelMismatch _) {
      return false;
    }
  }

  private static boolean passes(History history, Workload workload, Budget budget) {
    try {
      return Transactions.check(history, workload, budget).ruling() == Ruling.VALID;
    } catch (WorkloadMismatch _) {
      return false;
    }
  }

  /** Whether a counter has several reads, and each key's last one is a possible sum of all adds. */
  private static boolean endsWithinBounds(History history) {
    Map<@Nullable Object, Long> low = new HashMap<>();
    Map<@Nullable Object, Long> high = new HashMap<>();
    Map<@Nullable Object, Long> last = new HashMap<>();
    boolean rereads = false;
    for (int op = 0; op < history.size(); op++) {
      Call call = history.call(op);
      if (call.f().equals("read") && call.output() instanceof Long count) {
        rereads |= last.put(call.key(), count) != null;
      } else if (call.f().equals("add")
          && call.outcome() != Outcome.FAIL
          && call.input() instanceof Long n) {
        boolean certain = call.outcome() == Outcome.OK;
        low.merge(call.key(), certain ? n : Math.min(n, 0), Long::sum);
        high.merge(call.key(), certain ? n : Math.max(n, 0), Long::sum);
      }
    }
    return rereads
        && last.entrySet().stream()
            .allMatch(read ->
                low.getOrDefault(read.getKey(), 0L) <= read.getValue()
                    && read.getValue() <= high.getOrDefault(read.getKey(), 0L));
  }

  /** Whether the history is a valid queue if put enqueues and get dequeues. */
  private static boolean isQueue(History history, Budget budget) {
    long taken =
        history.calls().stream().filter(c -> c.f().equals("get") && c.output() != null).count();
    return taken > 1
        && history.calls().stream().allMatch(call -> QUEUE.containsKey(call.f()))
        && Checker.check(history.withFunctions(QUEUE), Models.named("fifo-queue"), budget)
            instanceof Verdict.Valid;
  }

  /** Whether the history is valid if each argument names a separate lock. */
  static boolean areLocks(History history, Budget budget) {
    return history.calls().stream().allMatch(call -> call.key() == null && call.input() != null)
        && Checker.check(history.keyedByArgument(), Models.mutex(), budget)
            instanceof Verdict.Valid;
  }
}
