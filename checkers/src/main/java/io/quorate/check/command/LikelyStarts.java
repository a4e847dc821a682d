package io.quorate.check.command;

import io.quorate.check.collect.Indexes;
import io.quorate.check.collect.Pair;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Outcome;
import io.quorate.check.model.ByKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The initial values that a history itself suggests. A reply suggests its value if that value is
 * empty, such as {@code ""} or 0, or if nobody had yet tried to write it to that key. Any other
 * value may have come from a failed or lost write, which is what the check looks for.
 */
final class LikelyStarts {
  private static final List<Object> EMPTY = List.of("", 0L, false, List.of(), Map.of());
  private static final int UNIFORM_MAX = 2;
  private static final int STEP_PARTS = 3;

  private final boolean hasRegisters;

  /** For each key and value, the place of the first invocation that would write it. */
  private final Map<Pair, Integer> writtenAt = new HashMap<>();

  /** For each key of a counter, the place of the first addition. */
  private final Map<@Nullable Object, Integer> addedAt = new HashMap<>();

  private final Map<@Nullable Object, @Nullable Object> starts = new LinkedHashMap<>();

  private LikelyStarts(boolean hasRegisters) {
    this.hasRegisters = hasRegisters;
  }

  /** Returns initial values for the model: first those for all keys, then one for each key. */
  static List<Object> of(History history, String model) {
    if (!Set.of("register", "cas-register", "kv", "multi-register", "counter").contains(model)) {
      return List.of();
    }
    LikelyStarts likely = new LikelyStarts(model.equals("multi-register"));
    for (int id = 0; id < history.size(); id++) {
      likely.takeWrites(history.call(id), history.invokedAt(id));
    }
    for (int id :
        Indexes.sorted(
            history.size(), op -> history.call(op).outcome() == Outcome.OK, history::returnedAt)) {
      for (Pair read : likely.reads(history.call(id))) {
        likely.takeRead(read, history.returnedAt(id));
      }
    }
    return likely.initialValues(model.equals("counter"));
  }

  private List<Object> initialValues(boolean isCounter) {
    starts.values().removeIf(Objects::isNull);
    List<Object> values = new ArrayList<>();
    for (Object value : starts.values()) {
      boolean fits = isCounter ? value instanceof Long : !(hasRegisters && value instanceof Map);
      if (value != null && fits && values.size() < UNIFORM_MAX && !values.contains(value)) {
        values.add(value);
      }
    }
    if (!isCounter && !starts.isEmpty() && !starts.containsKey(null)) {
      values.add(hasRegisters ? starts : new ByKey(starts));
    }
    return values;
  }

  private void takeWrites(Call call, int invokedAt) {
    List<Pair> writes = List.of();
    switch (call.f()) {
      case "read", "get" -> {}
      case "add" -> addedAt.putIfAbsent(call.key(), invokedAt);
      case "txn" -> writes = steps(call.input(), "w");
      case "cas" -> {
        if (call.input() instanceof List<?> pair && !pair.isEmpty()) {
          writes = values(call, pair.getLast());
        }
      }
      default -> writes = values(call, call.input());
    }
    writes.forEach(write -> writtenAt.putIfAbsent(write, invokedAt));
  }

  private List<Pair> reads(Call call) {
    return switch (call.f()) {
      case "read", "get" -> values(call, call.output());
      case "txn" -> steps(call.output(), "r");
      case "cas" ->
          call.input() instanceof List<?> pair
                  && !pair.isEmpty()
                  && !Boolean.FALSE.equals(call.output())
              ? values(call, pair.getFirst())
              : List.of();
      default -> List.of();
    };
  }

  private void takeRead(Pair read, int returnedAt) {
    Object key = read.getFirst();
    Object value = read.getLast();
    boolean isUnwritten =
        writtenAt.getOrDefault(read, History.NEVER) > returnedAt
            && addedAt.getOrDefault(key, History.NEVER) > returnedAt;
    if (!starts.containsKey(key) && (value == null || isUnwritten || EMPTY.contains(value))) {
      starts.put(key, value);
    }
  }

  /** Pairs the value with its key. */
  private List<Pair> values(Call call, @Nullable Object value) {
    return hasRegisters && value instanceof Map<?, ?> all
        ? all.entrySet().stream().map(each -> new Pair(each.getKey(), each.getValue())).toList()
        : List.of(new Pair(call.key(), value));
  }

  /** The registers and values of those steps of a transaction whose name has this initial. */
  private static List<Pair> steps(@Nullable Object transaction, String initial) {
    List<Pair> found = new ArrayList<>();
    for (Object each : transaction instanceof List<?> list ? list : List.of()) {
      if (each instanceof List<?> step
          && step.size() == STEP_PARTS
          && String.valueOf(step.getFirst()).replace(":", "").startsWith(initial)) {
        found.add(new Pair(step.get(1), step.getLast()));
      }
    }
    return found;
  }
}
