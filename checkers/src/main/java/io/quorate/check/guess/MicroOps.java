package io.quorate.check.guess;

import io.quorate.check.collect.Pair;
import io.quorate.check.history.Call;
import io.quorate.check.history.Canonical;
import io.quorate.check.history.History;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The syntax of transactions: lists of micro-operations {@code [function key value]}. */
final class MicroOps {

  private MicroOps() {}

  /** Whether the value is a transaction with Elle's function names: r, w and append. */
  static boolean isElleTransaction(@Nullable Object value) {
    return value instanceof List<?> steps
        && !steps.isEmpty()
        && steps.stream().allMatch(MicroOps::isElleStep);
  }

  private static boolean isElleStep(@Nullable Object value) {
    return value instanceof List<?> step
        && step.size() == 3
        && Vocabulary.ELLE_STEPS.contains(name(step));
  }

  /** Whether the value is a micro-operation of Elle or Knossos. */
  static boolean isStep(@Nullable Object value) {
    return value instanceof List<?> step
        && step.size() == 3
        && Vocabulary.ELLE_STEPS.contains(function(step));
  }

  /** A read may leave out the value that it does not know yet: {@code [:r key]}. */
  static boolean isShortRead(@Nullable Object value) {
    return value instanceof List<?> step && step.size() == 2 && function(step).equals("r");
  }

  /** Rewrites {@code [:r key]} in invocations to {@code [:r key nil]}, also in keyed values. */
  static History withWholeReads(History history) {
    return history.calls().stream().noneMatch(MicroOps::asksShortRead)
        ? history
        : history.rewritten(call ->
            asksShortRead(call)
                ? new Call(
                    call.f(), call.key(), padded(call.input()), call.output(), call.outcome())
                : call);
  }

  private static boolean asksShortRead(Call call) {
    return (call.f().equals("txn") || call.f().equals("read"))
        && (hasShortRead(call.input())
            || (call.input() instanceof Pair keyed && hasShortRead(keyed.getLast())));
  }

  private static boolean hasShortRead(@Nullable Object value) {
    return value instanceof List<?> steps && steps.stream().anyMatch(MicroOps::isShortRead);
  }

  private static @Nullable Object padded(@Nullable Object asked) {
    if (asked instanceof Pair keyed && !hasShortRead(asked)) {
      return new Pair(keyed.getFirst(), padded(keyed.getLast()));
    }
    List<@Nullable Object> steps = new ArrayList<>();
    for (Object step : (List<?>) Objects.requireNonNull(asked)) {
      steps.add(
          isShortRead(step) && step instanceof List<?> read
              ? Arrays.asList(read.getFirst(), read.getLast(), null)
              : step);
    }
    return Canonical.of(steps);
  }

  /** Returns Elle's name for the function; Knossos writes {@code read} and {@code write}. */
  static String function(List<?> step) {
    String name = name(step);
    return Vocabulary.KNOSSOS_STEPS.getOrDefault(name, name);
  }

  private static String name(List<?> step) {
    String name = step.getFirst() instanceof Keyword k ? k.name() : String.valueOf(step.getFirst());
    return name.startsWith(":") ? name.substring(1) : name;
  }

  /**
   * Renames all calls to {@code txn} if all are transactions. Some Jepsen tests call them {@code
   * read} or {@code write}. Long-fork histories keep those names, because they identify the
   * workload.
   */
  static History normalizeNames(History history) {
    List<Call> calls = history.calls();
    if (calls.stream().allMatch(call -> call.f().equals("txn"))
        || !calls.stream().allMatch(call -> steps(call) != null)
        || calls.stream().allMatch(call -> call.input() == null)
        || calls.stream().allMatch(MicroOps::fitsLongFork)) {
      return history;
    }
    return history.rewritten(
        call -> new Call("txn", call.key(), steps(call), call.output(), call.outcome()));
  }

  /**
   * Returns null unless the call is a transaction. A read may name its steps only in its result.
   */
  private static @Nullable List<?> steps(Call call) {
    boolean inResult = call.f().equals("read") && call.input() == null;
    if (inResult && call.outcome() != Outcome.OK) {
      return List.of();
    }
    return (inResult ? call.output() : call.input()) instanceof List<?> steps
            && !steps.isEmpty()
            && steps.stream()
                .allMatch(
                    step -> isStep(step) && (!inResult || function((List<?>) step).equals("r")))
        ? steps
        : null;
  }

  private static boolean fitsLongFork(Call call) {
    boolean single = call.input() instanceof List<?> steps && steps.size() == 1;
    boolean named = call.f().equals("read") || (call.f().equals("write") && single);
    return named && call.key() == null && isElleTransaction(call.input());
  }
}
