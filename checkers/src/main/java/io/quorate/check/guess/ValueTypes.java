package io.quorate.check.guess;

import io.quorate.check.collect.Pair;
import io.quorate.check.history.Call;
import io.quorate.check.history.Edn;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.Outcome;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Detects keys and values that appear with two types, such as 5 written and "5" read. */
public final class ValueTypes {

  record Mismatch(Call call, String problem) {}

  private final Map<String, Object> written = new HashMap<>();
  private final Set<Object> known = new HashSet<>();

  private ValueTypes() {}

  static @Nullable Mismatch firstMismatch(List<Call> calls) {
    Mismatch key = firstKeyMismatch(calls);
    return key == null ? firstValueMismatch(calls) : key;
  }

  /** Whether all keys and values are nil, integers or pairs of these, so that none is text. */
  static boolean areIntegers(List<Call> calls) {
    for (Call call : calls) {
      if (!isInteger(call.key()) || !isInteger(call.input()) || !isInteger(call.output())) {
        return false;
      }
    }
    return true;
  }

  private static boolean isInteger(@Nullable Object value) {
    return value instanceof Pair pair
        ? isInteger(pair.get(0)) && isInteger(pair.get(1))
        : value == null || value instanceof Long;
  }

  public static Object asIn(List<Call> calls, Object value) {
    if (value instanceof Long && areIntegers(calls)) {
      return value;
    }
    ValueTypes spelling = new ValueTypes();
    calls.forEach(spelling::addWritten);
    calls.forEach(call -> seen(call, seen -> spelling.written.putIfAbsent(text(seen), seen)));
    return spelling.written.getOrDefault(text(value), value);
  }

  private static @Nullable Mismatch firstKeyMismatch(List<Call> calls) {
    Map<String, Object> keys = new HashMap<>();
    Mismatch[] first = new Mismatch[1];
    for (Call call : calls) {
      keys(
          call,
          key -> {
            Object known = keys.putIfAbsent(text(key), key);
            if (known != null && !known.equals(key) && first[0] == null) {
              String problem =
                  String.format(
                      "%s of key %s, which elsewhere is %s",
                      call.f(), Edn.print(key), Edn.print(known));
              first[0] = new Mismatch(call, problem);
            }
          });
      if (first[0] != null) {
        return first[0];
      }
    }
    return null;
  }

  private static void keys(Call call, Consumer<Object> consumer) {
    Object input = call.input();
    if (call.key() != null) {
      each(call.key(), consumer);
    } else if (call.f().equals("txn") && input instanceof List<?> steps) {
      for (Object step : steps) {
        if (step instanceof List<?> parts && parts.size() > 1) {
          each(parts.get(1), consumer);
        }
      }
    } else if (input instanceof Pair pair && takesKeys(call.f())) {
      each(pair.getFirst(), consumer);
    } else if (Vocabulary.LOOKUPS.contains(call.f())) {
      each(input, consumer);
    } else if (input instanceof Map<?, ?> map && map.size() == 1 && takesKeys(call.f())) {
      each(map.keySet(), consumer);
    }
  }

  private static boolean takesKeys(String f) {
    return !f.equals("cas")
        && (Functions.isChange(f) || Vocabulary.READS.contains(f) || Vocabulary.TAKES.contains(f));
  }

  private static @Nullable Mismatch firstValueMismatch(List<Call> calls) {
    ValueTypes spelling = new ValueTypes();
    calls.forEach(spelling::addWritten);
    if (spelling.written.isEmpty()) {
      return null;
    }
    Set<Class<?>> types = new HashSet<>();
    spelling.written.values().forEach(value -> types.add(value.getClass()));
    Class<?> only = types.size() == 1 ? types.iterator().next() : null;
    Mismatch[] first = new Mismatch[1];
    for (Call call : calls) {
      if (call.outcome() == Outcome.OK) {
        seen(
            call,
            value -> {
              if (value.getClass() != only && !spelling.known.contains(value)) {
                Object other = spelling.written.get(text(value));
                first[0] = other == null ? first[0] : mismatch(call, value, other);
              }
            });
      }
      if (first[0] != null) {
        return first[0];
      }
    }
    return null;
  }

  private static Mismatch mismatch(Call call, Object seen, Object written) {
    String problem =
        String.format(
            "%s saw %s, which was only written as %s",
            call.f(), Edn.print(seen), Edn.print(written));
    return new Mismatch(call, problem);
  }

  private void addWritten(Call call) {
    Object input = call.input();
    if (call.f().equals("transfer") || Vocabulary.ELEMENT_LOOKUPS.contains(call.f())) {
      return;
    }
    if (call.f().equals("txn") && input instanceof List<?> steps) {
      for (Object step : steps) {
        if (step instanceof List<?> parts && parts.size() > 1) {
          each(parts.get(1), known::add);
          if (!reads(parts)) {
            each(parts.getLast(), this::addWritten);
          }
        }
      }
    } else if (call.f().equals("cas")) {
      each(casPair(input).getLast(), this::addWritten);
    } else if (Vocabulary.RETURN_WRITTEN_VALUES.contains(call.f())) {
      each(input, known::add);
    } else if (input instanceof List<?> pair && pair.size() == 2) {
      each(pair.getFirst(), known::add);
      each(pair.getLast(), this::addWritten);
    } else {
      each(input, this::addWritten);
    }
  }

  private void addWritten(Object value) {
    known.add(value);
    written.putIfAbsent(text(value), value);
  }

  private static void seen(Call call, Consumer<Object> observer) {
    if (Vocabulary.RETURN_WRITTEN_VALUES.contains(call.f())) {
      each(call.output(), observer);
    } else if (Vocabulary.ELEMENT_LOOKUPS.contains(call.f())) {
      each(call.input() instanceof Pair pair ? pair.getLast() : call.input(), observer);
    } else if (call.f().equals("cas")) {
      Object answer = call.output() instanceof Pair pair ? pair.getLast() : call.output();
      each(Boolean.FALSE.equals(answer) ? null : casPair(call.input()).getFirst(), observer);
    } else if (call.f().equals("txn") && call.output() instanceof List<?> steps) {
      for (Object step : steps) {
        if (step instanceof List<?> parts && !parts.isEmpty() && reads(parts)) {
          each(parts.getLast(), observer);
        }
      }
    }
  }

  private static boolean reads(List<?> step) {
    return MicroOps.function(step).equals("r");
  }

  private static Pair casPair(@Nullable Object input) {
    return switch (input) {
      case Pair pair -> pair.getLast() instanceof Pair inner ? inner : pair;
      case List<?> list when list.size() == 3 -> new Pair(list.get(1), list.get(2));
      case null, default -> new Pair(null, null);
    };
  }

  private static void each(@Nullable Object value, Consumer<Object> consumer) {
    switch (value) {
      case null -> {}
      case Collection<?> many -> many.forEach(one -> each(one, consumer));
      case Map<?, ?> map -> map.values().forEach(one -> each(one, consumer));
      default -> consumer.accept(value);
    }
  }

  /** Returns the value as a string-only store would hold it. */
  static String text(Object value) {
    return switch (value) {
      case Keyword keyword -> keyword.name();
      case Double number when number == Math.rint(number) -> String.valueOf(number.longValue());
      default -> value.toString();
    };
  }
}
