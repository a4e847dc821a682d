package io.quorate.check.guess;

import io.quorate.check.history.Ambiguous;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Outcome;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Detects updates whose replies may be the object's size, sum or contents. */
final class SizeReplies {
  private static final class Amount {
    long written;
    long smallestWritten = Long.MAX_VALUE;
    long largestWritten;
    long smallest = Long.MAX_VALUE;
    long largest;
    final Set<Long> numbers = new HashSet<>();
    int answers;

    /** Whether the replies are plausible running totals. */
    boolean isRunningTotal() {
      boolean grows = 2 * numbers.size() > answers || answers < 3;
      return grows
          && largest <= written
          && 3 * (largest + largestWritten) >= written
          && smallest >= smallestWritten;
    }
  }

  private SizeReplies() {}

  /** Whether replies grow with the amount added, unlike revisions, row counts or return codes. */
  static boolean areLikely(History history) {
    Map<@Nullable Object, Amount> amounts = new HashMap<>();
    boolean any = false;
    for (int id = 0; id < history.size(); id++) {
      Call call = history.call(id);
      if (Vocabulary.ACCUMULATING.contains(call.f()) && call.outcome() != Outcome.FAIL) {
        Amount amount = amounts.computeIfAbsent(call.key(), key -> new Amount());
        amount.written += size(call);
        amount.largestWritten = Math.max(amount.largestWritten, size(call));
        amount.smallestWritten = Math.min(amount.smallestWritten, size(call));
        if (call.output() instanceof Ambiguous(Object answer)) {
          if (!(answer instanceof Long number)) {
            return false;
          }
          any = true;
          amount.answers++;
          amount.numbers.add(number);
          amount.largest = Math.max(amount.largest, number);
          amount.smallest = number == 0 ? amount.smallest : Math.min(amount.smallest, number);
        }
      }
    }
    return any && amounts.values().stream().allMatch(Amount::isRunningTotal);
  }

  private static long size(Call call) {
    return switch (call.input()) {
      case Long n when call.f().equals("add") -> Math.abs(n);
      case String text when call.key() != null -> text.length();
      case null, default -> 1;
    };
  }

  static boolean isWhole(Call append, @Nullable Object answer) {
    Object argument = append.input();
    return switch (answer) {
      case List<?> list -> !list.isEmpty() && argument != null && argument.equals(list.getLast());
      case String text -> argument instanceof String tail && text.endsWith(tail);
      case null, default -> false;
    };
  }
}
