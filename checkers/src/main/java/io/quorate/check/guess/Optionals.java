package io.quorate.check.guess;

import io.quorate.check.history.Call;
import io.quorate.check.history.Canonical;
import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Unwraps printed optionals: {@code Some(1)}, {@code Optional[1]}, {@code Just 1}. */
final class Optionals {

  /** Bounds the recursion; further wrappers stay text. */
  private static final int DEPTH_MAX = 256;

  private Optionals() {}

  static History unwrapped(History history) {
    boolean any =
        history.calls().stream()
            .anyMatch(call -> isWrapped(call.output()) || isWrapped(call.input()));
    return any ? history.rewritten(Optionals::unwrapped) : history;
  }

  private static boolean isWrapped(@Nullable Object value) {
    return switch (value) {
      case String text -> Spelling.insideOptional(text) != null || text.equals("Optional.empty");
      case List<?> list -> list.stream().anyMatch(Optionals::isWrapped);
      case Map<?, ?> map -> map.values().stream().anyMatch(Optionals::isWrapped);
      case null, default -> false;
    };
  }

  private static Call unwrapped(Call call) {
    return new Call(
        call.f(), call.key(), value(call.input(), 0), value(call.output(), 0), call.outcome());
  }

  private static @Nullable Object value(@Nullable Object value, int depth) {
    return switch (value) {
      case String text -> ofText(text, depth);
      case List<?> list -> {
        List<@Nullable Object> values = new ArrayList<>(list.size());
        list.forEach(each -> values.add(value(each, depth)));
        yield Canonical.immutable(values);
      }
      case Map<?, ?> map -> {
        Map<@Nullable Object, @Nullable Object> values = new LinkedHashMap<>();
        map.forEach((key, each) -> values.put(key, value(each, depth)));
        yield values;
      }
      case null, default -> value;
    };
  }

  private static @Nullable Object ofText(String text, int depth) {
    if (Vocabulary.EMPTY_OPTIONALS.contains(text)) {
      return null;
    }
    String inner = Spelling.insideOptional(text);
    return inner == null || depth == DEPTH_MAX ? text : content(inner, depth + 1);
  }

  /** Java prints strings without quotes; Rust and Haskell quote them. */
  private static @Nullable Object content(String text, int depth) {
    if (text.equals("()")) {
      return "OK";
    }
    if (!text.matches("-?\\d+|true|false|\".*\"|\\[.*]")) {
      return ofText(text, depth);
    }
    try {
      return value(Edn.parse(text), depth);
    } catch (IllegalArgumentException e) {
      return text;
    }
  }
}
