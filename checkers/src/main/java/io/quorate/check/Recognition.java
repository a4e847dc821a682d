package io.quorate.check;

import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Interpretations;
import io.quorate.check.model.Model;
import io.quorate.check.model.Models;
import io.quorate.check.model.Role;
import io.quorate.check.txn.Workload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Infers the model or workload of a history from its calls. */
public final class Recognition {
  private static final int STEP_PARTS = 3;

  private Recognition() {}

  /**
   * Returns the names of the models and workloads that support all calls of the history.
   *
   * <p>Of nested models only the smallest is returned: {@code register} hides {@code cas-register}
   * and {@code kv}. Transactions are {@code list-append} or {@code rw-register} with Elle's
   * function names and {@code multi-register} with those of Knossos. Jepsen's weaker counter and
   * set checks are never inferred, except for Maelstrom's {@code broadcast}. If an unknown field
   * may be the key, both interpretations contribute.
   */
  public static List<String> of(History history) {
    return Interpretations.byKeys(history).stream()
        .flatMap(each -> ofOne(each).stream())
        .distinct()
        .toList();
  }

  /**
   * For a history that no model supports, returns a call that the closest model lacks. Transactions
   * are named last, because they may belong to a workload.
   */
  public static Call oddCall(History history) {
    return Models.names().stream()
        .map(name -> foreignCalls(Models.named(name), history))
        .min(Comparator.comparingInt(List::size))
        .flatMap(calls -> calls.stream().min(Comparator.comparing(call -> call.f().equals("txn"))))
        .orElseThrow();
  }

  /** Has one call for each operation. */
  private static List<Call> foreignCalls(Model<?> model, History history) {
    return IntStream.range(0, history.size())
        .mapToObj(history::call)
        .filter(call -> model.role(call) == Role.FOREIGN)
        .toList();
  }

  private static List<String> ofOne(History history) {
    if (readLists(history)) {
      return List.of(Workload.LIST_APPEND.word(), Workload.RW_REGISTER.word());
    }
    String workload = workload(history);
    return workload == null ? models(history) : List.of(workload);
  }

  private static @Nullable String workload(History history) {
    Set<String> words = new HashSet<>();
    boolean transactions = true;
    boolean forks = !history.calls().isEmpty();
    for (Call call : history.calls()) {
      transactions &= call.f().equals("txn");
      forks = forks && isOfLongFork(call);
      words.add(call.f());
      addMicroWords(call, words);
    }
    if (words.contains("transfer")) {
      return Workload.BANK.word();
    }
    if (words.contains("broadcast")) {
      return Workload.SET_FULL.word();
    }
    if (forks) {
      return Workload.LONG_FORK.word();
    }
    if (!transactions) {
      return null;
    }
    if (words.contains("append")) {
      return Workload.LIST_APPEND.word();
    }
    return words.contains("r") || words.contains("w") ? Workload.RW_REGISTER.word() : null;
  }

  /** Whether all transactions are read-only and some read returned a list. */
  private static boolean readLists(History history) {
    boolean lists = false;
    for (Call call : history.calls()) {
      if (!isOfSteps(call.input(), "r")) {
        return false;
      }
      lists |=
          call.output() instanceof List<?> steps
              && steps.stream()
                  .anyMatch(step ->
                      step instanceof List<?> r && !r.isEmpty() && r.getLast() instanceof List);
    }
    return lists;
  }

  private static boolean isOfLongFork(Call call) {
    String step = call.f().equals("read") ? "r" : call.f().equals("write") ? "w" : "";
    return isOfSteps(call.input(), step);
  }

  private static boolean isOfSteps(@Nullable Object argument, String word) {
    return argument instanceof List<?> steps
        && !steps.isEmpty()
        && steps.stream().allMatch(micro -> isStep(micro, word));
  }

  private static boolean isStep(@Nullable Object micro, String word) {
    return micro instanceof List<?> parts
        && parts.size() == STEP_PARTS
        && word.equals(String.valueOf(parts.getFirst()).replaceFirst("^:", ""));
  }

  private static void addMicroWords(Call call, Set<String> words) {
    if (call.f().equals("txn") && call.input() instanceof List<?> micros) {
      for (Object micro : micros) {
        if (micro instanceof List<?> list && !list.isEmpty() && list.getFirst() != null) {
          words.add(list.getFirst().toString().replaceFirst("^:", ""));
        }
      }
    }
  }

  private static List<String> models(History history) {
    List<String> names = new ArrayList<>();
    for (String name : Models.names()) {
      if (hasAllCalls(Models.named(name), history)) {
        names.add(name);
      }
    }
    if (names.contains("register")) {
      names.remove("cas-register");
    }
    if (names.contains("register") || names.contains("cas-register")) {
      names.remove("kv");
    }
    if (names.contains("log") && (!hasKeys(history) || showsLists(history))) {
      names.remove("kv");
    }
    return List.copyOf(names);
  }

  private static boolean hasKeys(History history) {
    return history.calls().stream().anyMatch(call -> call.key() != null);
  }

  private static boolean showsLists(History history) {
    return history.calls().stream()
        .anyMatch(call -> !call.f().equals("append") && call.output() instanceof List);
  }

  private static boolean hasAllCalls(Model<?> model, History history) {
    for (Call call : history.calls()) {
      if (model.role(call) == Role.FOREIGN) {
        return false;
      }
    }
    return true;
  }
}
