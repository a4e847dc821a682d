package io.quorate.check.guess;

import io.quorate.check.collect.Pair;
import io.quorate.check.history.Call;
import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import io.quorate.check.history.Outcome;
import io.quorate.check.history.Rekeyed;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Stands in for an invocation's key during parsing, with the unknown fields that may be keys. */
record KeyCandidates(@Nullable Object key, Map<String, Object> contents) {
  /** Tolerated cross-key reads, on top of one for every {@link #SHARE} same-key reads. */
  private static final int CROSS_KEY_MAX = 1;

  private static final int SHARE = 4;

  static History without(History read) {
    return read.calls().stream().noneMatch(call -> call.key() instanceof KeyCandidates)
        ? read
        : read.rewritten(call -> Copies.withKey(call, keyOf(call.key())));
  }

  /** Returns one rekeyed history per field; {@code labels} has one entry per call. */
  static List<Rekeyed> rekeyed(
      History history, List<@Nullable KeyCandidates> labels, List<String> fields) {
    List<Rekeyed> all = new ArrayList<>();
    for (String field : fields) {
      List<Call> calls = new ArrayList<>();
      for (int i = 0; i < labels.size(); i++) {
        KeyCandidates label = labels.get(i);
        Call call = history.calls().get(i);
        Object content = label == null ? null : label.contents().get(field);
        calls.add(
            Copies.withKey(call, call.key() == null ? content : new Pair(content, call.key())));
      }
      all.add(new Rekeyed(field, DrainSteps.taken(history.withCalls(calls))));
    }
    return all;
  }

  static @Nullable Object keyOf(@Nullable Object key) {
    return key instanceof KeyCandidates labels ? labels.key() : key;
  }

  /**
   * Whether reads mostly see values written under the same field value. If they do not, the field
   * more likely names a client or a node.
   */
  static boolean isLikely(History history) {
    Map<Object, Set<@Nullable Object>> keysOf = new HashMap<>();
    for (Call call : history.calls()) {
      if (!Functions.returnsValue(call.f())) {
        each(
            call.input(),
            value -> keysOf.computeIfAbsent(value, _ -> new HashSet<>()).add(call.key()));
      }
    }
    Map<@Nullable Object, Object> first = new HashMap<>();
    int[] seen = new int[2];
    for (int id = 0; id < history.size(); id++) {
      Call call = history.call(id);
      if (Functions.returnsValue(call.f()) && call.outcome() == Outcome.OK) {
        each(
            call.output(),
            value -> {
              Set<@Nullable Object> keys = keysOf.getOrDefault(value, Set.of());
              boolean own = keys.contains(call.key());
              first.putIfAbsent(call.key(), value);
              if (own || !(keys.isEmpty() || value.equals(first.get(call.key())))) {
                seen[own ? 0 : 1]++;
              }
            });
      }
    }
    return SHARE * (seen[1] - CROSS_KEY_MAX) <= seen[0];
  }

  private static void each(@Nullable Object value, Consumer<Object> consumer) {
    switch (value) {
      case null -> {}
      case Collection<?> many -> many.forEach(one -> each(one, consumer));
      default -> consumer.accept(value);
    }
  }

  static String question(String field) {
    return String.format(
        "the verdict depends on whether the field %s holds the key: pass --field %s or --field %s",
        Edn.print(field), FieldRules.rule(field, "key"), FieldRules.rule(field, "none"));
  }
}
