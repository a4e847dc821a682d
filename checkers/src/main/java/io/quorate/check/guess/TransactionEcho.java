package io.quorate.check.guess;

import io.quorate.check.collect.Pair;
import io.quorate.check.history.Edn;
import io.quorate.check.history.EventType;
import io.quorate.check.history.Keyword;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the completion of a transaction or transfer repeats its invocation, apart from the
 * values read. A failed or crashed transaction may report only a prefix.
 */
final class TransactionEcho {

  private TransactionEcho() {}

  /** Describes the first mismatch, or returns null. */
  static @Nullable String mismatch(
      String f, @Nullable Object asked, @Nullable Object answered, EventType type) {
    if (f.equals("transfer")) {
      return ofTransfer(asked, answered);
    }
    if (!(asked instanceof List<?> steps) || !(answered instanceof List<?> done)) {
      return null;
    }
    if (isKeyedTransaction(steps) && done.size() == 2 && !isStep(done.getFirst())) {
      return Objects.equals(steps.getFirst(), done.getFirst())
          ? mismatch(f, steps.getLast(), done.getLast(), type)
          : "key " + Edn.print(done.getFirst()) + " instead of " + Edn.print(steps.getFirst());
    }
    if (isKeyedTransaction(steps)) {
      return mismatch(f, steps.getLast(), done, type);
    }
    return f.equals("txn") || isTransaction(steps) ? ofTransaction(steps, done, type) : null;
  }

  private static boolean isKeyedTransaction(List<?> value) {
    return value.size() == 2 && value.getLast() instanceof List<?> steps && isTransaction(steps);
  }

  private static boolean isTransaction(List<?> value) {
    return !value.isEmpty() && isStep(value.getFirst());
  }

  private static boolean isStep(@Nullable Object value) {
    return MicroOps.isStep(value) || MicroOps.isShortRead(value);
  }

  private static @Nullable String ofTransaction(List<?> asked, List<?> answered, EventType type) {
    if (!Stream.of(asked, answered).flatMap(List::stream).allMatch(TransactionEcho::isStep)) {
      return null;
    }
    boolean partial = type != EventType.OK && answered.size() < asked.size();
    if (answered.size() != asked.size() && !partial) {
      return answered.size() + " steps instead of " + asked.size();
    }
    for (int i = 0; i < answered.size(); i++) {
      if (!repeats((List<?>) asked.get(i), (List<?>) answered.get(i))) {
        return Edn.print(answered.get(i)) + " instead of " + Edn.print(asked.get(i));
      }
    }
    return null;
  }

  private static boolean repeats(List<?> asked, List<?> answered) {
    return MicroOps.function(asked).equals(MicroOps.function(answered))
        && Objects.equals(asked.get(1), answered.get(1))
        && (MicroOps.function(asked).equals("r")
            || Objects.equals(asked.getLast(), answered.getLast()));
  }

  /** A transfer may also return nothing, or something else such as the new balances. */
  private static @Nullable String ofTransfer(@Nullable Object asked, @Nullable Object answered) {
    if (asked instanceof Pair pair && answered instanceof Pair other) {
      return Objects.equals(pair.getFirst(), other.getFirst())
          ? ofTransfer(pair.getLast(), other.getLast())
          : "bank " + Edn.print(other.getFirst()) + " instead of " + Edn.print(pair.getFirst());
    }
    Object unkeyed = asked instanceof Pair keyed ? keyed.getLast() : asked;
    if (!(unkeyed instanceof Map<?, ?> order) || !(answered instanceof Map<?, ?> receipt)) {
      return null;
    }
    for (String part : Vocabulary.TRANSFER_FIELDS) {
      Object wanted = part(order, part);
      Object done = part(receipt, part);
      if (wanted != null && done != null && !wanted.equals(done)) {
        return part + " " + Edn.print(done) + " instead of " + Edn.print(wanted);
      }
    }
    return null;
  }

  /** Looks up a name as a keyword or as a string. */
  static @Nullable Object part(Map<?, ?> transfer, String name) {
    Object value = transfer.get(new Keyword(name));
    return value == null ? transfer.get(name) : value;
  }
}
