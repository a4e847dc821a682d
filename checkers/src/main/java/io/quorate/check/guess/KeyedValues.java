package io.quorate.check.guess;

import io.quorate.check.collect.Interner;
import io.quorate.check.collect.Pair;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Keying;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.history.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Splits {@code [key value]} arguments and results into a key and a value. */
public final class KeyedValues {
  private static final int PAIR = 2;

  private KeyedValues() {}

  static History split(History history, Keying keying, String file) {
    return switch (keying) {
      case PLAIN -> history;
      case DETECT -> {
        boolean hasKeyField = history.calls().stream().anyMatch(call -> call.key() != null);
        List<Call> calls = hasKeyField ? history.calls() : inPairs(history.calls());
        KeyCheck.requireClear(calls, file);
        if (!areKeyed(calls)) {
          KeyCheck.requireNoMixture(history, file);
          KeyCheck.requireKeyFields(history, file);
          yield history;
        }
        KeyCheck.requireSameKeys(history, file);
        yield split(history, calls);
      }
      case PAIRS -> {
        if (!history.calls().stream().allMatch(KeyedValues::isPair)) {
          throw new MalformedHistory(file, 0, "not every value is a pair [key value]");
        }
        yield split(history, history.calls());
      }
    };
  }

  /** Converts {@code {"key": k, "value": v}}, {@code {k v}} and bare keys to pairs. */
  private static List<Call> inPairs(List<Call> calls) {
    if (calls.stream().noneMatch(call -> isMap(call.input()) || namesKey(call))) {
      return calls;
    }
    List<Call> pairs = calls.stream().map(call -> with(call, ofMap(call.input()))).toList();
    if (calls.stream().allMatch(call -> namesKey(call) || isEntry(call.input()))) {
      pairs = calls.stream().map(call -> with(call, ofEntry(call.input()))).toList();
    }
    Set<@Nullable Object> written = new HashSet<>();
    for (Call call : pairs) {
      if (!Vocabulary.LOOKUPS.contains(call.f()) && isPair(call.input())) {
        written.add(call.input());
      }
    }
    for (Call call : pairs) {
      boolean isWhole = written.contains(call.output());
      if (namesKey(call) && isWhole && !Objects.equals(name(call.input()), first(call.output()))) {
        return pairs;
      }
    }
    return pairs.stream()
        .map(call -> namesKey(call) ? with(call, new Pair(name(call.input()), null)) : call)
        .toList();
  }

  private static boolean isEntry(@Nullable Object value) {
    return value instanceof Map<?, ?> map && map.size() == 1;
  }

  private static @Nullable Object ofEntry(@Nullable Object value) {
    if (value instanceof Map<?, ?> map && map.size() == 1) {
      Map.Entry<?, ?> entry = map.entrySet().iterator().next();
      return new Pair(entry.getKey(), entry.getValue());
    }
    return value;
  }

  private static Call with(Call call, @Nullable Object input) {
    return new Call(call.f(), call.key(), input, ofMap(call.output()), call.outcome());
  }

  private static boolean namesKey(Call call) {
    return Vocabulary.LOOKUPS.contains(call.f()) && name(call.input()) != null;
  }

  /** Returns a scalar, or the scalar in a list of one; otherwise null. */
  private static @Nullable Object name(@Nullable Object value) {
    Object name = value instanceof List<?> list && list.size() == 1 ? list.getFirst() : value;
    return name instanceof Collection<?> || name instanceof Map<?, ?> ? null : name;
  }

  private static boolean isMap(@Nullable Object value) {
    return value instanceof Map<?, ?> map
        && TransactionEcho.part(map, "key") != null
        && map.keySet().stream().allMatch(name -> String.valueOf(name).matches(":?(key|value)"));
  }

  private static @Nullable Object ofMap(@Nullable Object value) {
    return isMap(value) && value instanceof Map<?, ?> map
        ? new Pair(TransactionEcho.part(map, "key"), TransactionEcho.part(map, "value"))
        : value;
  }

  /**
   * Pairs are keyed if a call asks for [key nil], if a read of a pair returns a scalar, or if all
   * results repeat the key. A history without reads counts as keyed, which assumes the least.
   */
  private static boolean areKeyed(List<Call> calls) {
    boolean repeats = calls.stream().anyMatch(KeyedValues::repeatsKey);
    boolean asks = calls.stream().noneMatch(call -> Vocabulary.PLAIN_READS.contains(call.f()));
    boolean answers = true;
    for (Call call : calls) {
      if (!hasKey(call, call.input()) || MicroOps.isStep(first(call.input()))) {
        return false;
      }
      if (call.key() != null && !call.key().equals(first(call.input()))) {
        return false;
      }
      if (call.f().equals("txn") && !areStepsOfKey(call.input())) {
        return false;
      }
      Object argument = second(call.input());
      if ((call.f().equals("cas") && !isPair(argument)) || (repeats && beginsWithKey(call))) {
        return false;
      }
      boolean single = Vocabulary.PLAIN_READS.contains(call.f()) && call.output() != null;
      asks |= argument == null && first(call.input()) != null;
      asks |= single && !isPair(call.output());
      answers &= isPair(call);
    }
    return asks || answers;
  }

  /** Distinguishes [key steps] from a transaction of two steps. */
  private static boolean areStepsOfKey(@Nullable Object asked) {
    return !(first(asked) instanceof List)
        && second(asked) instanceof List<?> steps
        && steps.stream().allMatch(step -> step instanceof List);
  }

  static boolean repeatsKey(Call call) {
    return !Vocabulary.PLAIN_READS.contains(call.f())
        && isPair(call.input())
        && isPair(call.output())
        && sameFirst(call.input(), call.output());
  }

  private static boolean beginsWithKey(Call call) {
    return Vocabulary.PLAIN_READS.contains(call.f())
        && call.output() instanceof List<?> list
        && list.size() > PAIR
        && sameFirst(list, call.input());
  }

  private static boolean isPair(Call call) {
    if (!hasKey(call, call.input())) {
      return false;
    }
    boolean blank = call.outcome() != Outcome.OK;
    return blank || (hasKey(call, call.output()) && sameFirst(call.input(), call.output()));
  }

  /** A cas is {@code [key [from to]]}, or {@code [key from to]}. */
  private static boolean hasKey(Call call, @Nullable Object value) {
    return isPair(value) || (call.f().equals("cas") && isTriple(value));
  }

  static boolean isPair(@Nullable Object value) {
    return value instanceof List<?> list && list.size() == PAIR;
  }

  private static boolean isTriple(@Nullable Object value) {
    return value instanceof List<?> list && list.size() == PAIR + 1;
  }

  static boolean sameFirst(@Nullable Object a, @Nullable Object b) {
    Object key = first(a);
    return key != null && key.equals(first(b));
  }

  static @Nullable Object first(@Nullable Object pair) {
    return pair instanceof List<?> list && !list.isEmpty() ? list.getFirst() : null;
  }

  private static @Nullable Object second(@Nullable Object pair) {
    if (!(pair instanceof List<?> list) || list.isEmpty()) {
      return null;
    }
    return isTriple(list) ? new Pair(list.get(1), list.get(2)) : list.getLast();
  }

  private static History split(History history, List<Call> pairs) {
    Interner repeats = new Interner();
    List<Call> calls = new ArrayList<>(pairs.size());
    for (Call call : pairs) {
      Object key = repeats.of(first(call.input()));
      Object output = isPair(call) ? second(call.output()) : call.output();
      calls.add(new Call(call.f(), key, second(call.input()), output, call.outcome()));
    }
    return history.withCalls(calls);
  }

  /** Takes the key from the argument, or from the result if there is no argument. */
  public static Call splitEither(Call call) {
    Object pair = call.input() == null ? call.output() : call.input();
    if (call.key() != null || !isPair(pair)) {
      return call;
    }
    Object output = isPair(call.output()) ? second(call.output()) : call.output();
    return new Call(call.f(), first(pair), second(call.input()), output, call.outcome());
  }
}
