package io.quorate.check.guess;

import io.quorate.check.collect.Pair;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Keyword;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Normalizes function names and arguments to the forms that the models expect. */
final class CallNormalizer {

  private CallNormalizer() {}

  static History named(History history) {
    return history.calls().stream().noneMatch(call -> Vocabulary.CAS_NAMES.contains(call.f()))
        ? history
        : history.rewritten(call ->
            Vocabulary.CAS_NAMES.contains(call.f()) ? with(call, "cas", call.input()) : call);
  }

  static boolean isCas(String f) {
    return f.equals("cas") || Vocabulary.CAS_NAMES.contains(f);
  }

  /** Normalizes a call. If {@code inText}, appended numbers become strings. */
  static Call known(Call call, boolean inText) {
    if (Vocabulary.INCREMENTS.contains(call.f())) {
      return counted(call, 1);
    }
    if (Vocabulary.DECREMENTS.contains(call.f())) {
      return counted(call, -1);
    }
    return switch (call.f()) {
      case "cas" -> rewriteCas(call);
      case "append" ->
          inText && call.input() instanceof Long number
              ? with(call, "append", String.valueOf(number))
              : call;
      default -> call;
    };
  }

  private static Call counted(Call call, long step) {
    return switch (call.input()) {
      case null -> with(call, "add", step);
      case Long n -> with(call, "add", step * n);
      default -> call;
    };
  }

  private static Call rewriteCas(Call call) {
    Object pair = call.input() instanceof Map<?, ?> parts ? casPair(lowerCased(parts)) : null;
    return pair == null ? call : with(call, "cas", pair);
  }

  private static Map<Object, @Nullable Object> lowerCased(Map<?, ?> parts) {
    Map<Object, @Nullable Object> lower = new HashMap<>();
    parts.forEach((name, part) ->
        lower.put(name == null ? "" : ValueTypes.text(name).toLowerCase(Locale.ROOT), part));
    return lower;
  }

  static @Nullable Object casPair(Map<?, ?> parts) {
    for (List<String> names : Vocabulary.CAS_FIELDS) {
      if (has(parts, names.getFirst()) && has(parts, names.getLast())) {
        Object from = TransactionEcho.part(parts, names.getFirst());
        return new Pair(from, TransactionEcho.part(parts, names.getLast()));
      }
    }
    return null;
  }

  private static boolean has(Map<?, ?> parts, String name) {
    return parts.containsKey(name) || parts.containsKey(new Keyword(name));
  }

  /** An output that echoed the old input is rewritten along with it. */
  private static Call with(Call call, String f, @Nullable Object input) {
    boolean repeats = call.input() != null && call.input().equals(call.output());
    return new Call(f, call.key(), input, repeats ? input : call.output(), call.outcome());
  }
}
