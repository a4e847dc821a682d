package io.quorate.check.guess;

import io.quorate.check.collect.Pair;
import io.quorate.check.history.Call;
import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.history.Outcome;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Rejects histories whose keys are ambiguous or inconsistent. */
final class KeyCheck {
  private KeyCheck() {}

  /** Rejects multi-key reads, and results that may be either [key value] or two values. */
  static void requireClear(List<Call> calls, String file) {
    if (calls.stream().anyMatch(KeyedValues::repeatsKey)) {
      return;
    }
    Set<Object> put = new HashSet<>();
    for (Call call : calls) {
      if (!Vocabulary.PLAIN_READS.contains(call.f()) && KeyedValues.isPair(call.input())) {
        put.add(Objects.requireNonNull(call.input()));
      }
    }
    for (Call call : calls) {
      if (Vocabulary.PLAIN_READS.contains(call.f()) && call.output() instanceof List<?> answer) {
        if (isOfSeveralKeys(call, answer)) {
          throw malformed(call, file, "asks for several keys at once; write it as a :txn of reads");
        }
        if (mayBeTwoValues(call, answer, put)) {
          throw malformed(
              call,
              file,
              "may return a key and a value, or two values; put the key in every answer, or name"
                  + " it as :key");
        }
      }
    }
  }

  private static boolean isOfSeveralKeys(Call call, List<?> answer) {
    return call.input() instanceof List<?> keys
        && keys.size() > 1
        && keys.size() == answer.size()
        && keys.stream().noneMatch(key -> key == null || key instanceof Collection)
        && !keys.equals(answer)
        && !KeyedValues.sameFirst(keys, answer);
  }

  private static boolean mayBeTwoValues(Call call, List<?> answer, Set<Object> put) {
    Object key = KeyedValues.first(call.input());
    boolean looksKeyed = KeyedValues.isPair(answer) && KeyedValues.sameFirst(call.input(), answer);
    return looksKeyed
        && (put.contains(new Pair(key, answer))
            || (put.contains(new Pair(key, key)) && put.contains(answer)));
  }

  private static MalformedHistory malformed(Call call, String file, String why) {
    String text = String.format("%s → %s %s", asked(call), Edn.print(call.output()), why);
    return new MalformedHistory(file, 0, text);
  }

  private static String asked(Call call) {
    return call.f() + " " + Edn.print(call.input());
  }

  /**
   * Rejects an unkeyed history in which a read asks for {@code [key nil]} and another call has no
   * key. Checking it as one object would mix the keys.
   */
  static void requireNoMixture(History history, String file) {
    if (history.calls().stream().noneMatch(KeyCheck::readsKey)
        && !returnsKeyedSet(history.calls())) {
      return;
    }
    for (Call call : history.calls()) {
      if (call.key() == null && Functions.isKnown(call.f()) && !(call.input() instanceof List)) {
        throw new MalformedHistory(
            file,
            history.lineOf(call),
            asked(call) + " has no key, but other values are [key value]; give every call a key");
      }
    }
  }

  /**
   * Rejects reads without a key if all updates have one, and the reverse. Other calls without a key
   * form an object of their own, because some encoders omit a key of 0 or "".
   */
  static void requireKeyFields(History history, String file) {
    List<Call> keyless =
        history.calls().stream()
            .filter(call -> call.key() == null && call.outcome() == Outcome.OK)
            .toList();
    if (keyless.isEmpty() || history.calls().stream().allMatch(call -> call.key() == null)) {
      return;
    }
    Call first = keyless.getFirst();
    List<Call> counterparts =
        history.calls().stream()
            .filter(call -> observes(first) ? Functions.isChange(call.f()) : observes(call))
            .toList();
    if (Functions.isKnown(first.f())
        && !counterparts.isEmpty()
        && counterparts.stream().allMatch(call -> call.key() != null)) {
      throw new MalformedHistory(
          file,
          history.lineOfInvocation(first),
          asked(first) + " has no key, but other calls have one; give every call a key");
    }
  }

  private static boolean observes(Call call) {
    return Functions.returnsValue(call.f()) || call.f().equals("drain");
  }

  private static boolean readsKey(Call call) {
    return Functions.returnsValue(call.f())
        && call.input() instanceof Pair pair
        && pair.getFirst() != null
        && pair.getLast() == null;
  }

  /** Rejects a keyed call that completes with another key. An append may return [offset value]. */
  static void requireSameKeys(History history, String file) {
    for (Call call : history.calls()) {
      if (call.input() instanceof Pair input
          && call.output() instanceof Pair output
          && !KeyedValues.sameFirst(input, output)) {
        boolean drains =
            call.f().equals("drain")
                && output.getLast() instanceof Collection
                && !(output.getFirst() instanceof Collection);
        boolean echoes =
            Functions.isChange(call.f())
                && !call.f().equals("append")
                && Objects.equals(input.getLast(), output.getLast());
        if (drains || echoes) {
          throw new MalformedHistory(
              file,
              history.lineOf(call),
              call
                  + " completes with another key; a completion must repeat the key of its"
                  + " invocation");
        }
      }
    }
  }

  /** Whether pairs are added and a read returns [key elements], which is not a list of pairs. */
  private static boolean returnsKeyedSet(List<Call> calls) {
    boolean pairs = false;
    boolean keyed = false;
    for (Call call : calls) {
      if (Vocabulary.INSERTS.contains(call.f())) {
        if (!(call.input() instanceof Pair)) {
          return false;
        }
        pairs = true;
      } else if (call.output() instanceof Pair pair) {
        keyed |= !(pair.getFirst() instanceof Collection) && pair.getLast() instanceof Collection;
      }
    }
    return pairs && keyed;
  }
}
