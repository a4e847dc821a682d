package io.quorate.check.guess;

import io.quorate.check.history.Ambiguous;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Interpretations.Judge;
import io.quorate.check.history.Rekeyed;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Tries the interpretations of keys, times, sentinels and replies, in this order of nesting. */
public final class Ambiguities {
  private Ambiguities() {}

  private static boolean areAnswersClear(History history) {
    return history.calls().stream().noneMatch(call -> call.output() instanceof Ambiguous);
  }

  private record Found<V>(UnaryOperator<Call> reading, V verdict, @Nullable Boolean isValid) {}

  /** Returns the verdict on which all plausible interpretations agree. */
  public static <V> V check(History history, Judge<V> judge) {
    V verdict = checkTies(history, judge);
    Boolean valid = judge.validity().apply(verdict);
    for (Rekeyed other : history.rekeyed()) {
      if (valid != null && (!valid || KeyCandidates.isLikely(other.history()))) {
        V keyed = checkTies(other.history(), judge);
        Boolean validByKey = judge.validity().apply(keyed);
        if (!valid.equals(validByKey)) {
          return validByKey == null
              ? keyed
              : judge.unknown().apply(verdict, KeyCandidates.question(other.field()));
        }
      }
    }
    return verdict;
  }

  private static <V> V checkTies(History history, Judge<V> judge) {
    V verdict = checkSentinels(history, judge);
    if (!history.hasTimeTies() || !Boolean.FALSE.equals(judge.validity().apply(verdict))) {
      return verdict;
    }
    V overlapping = checkSentinels(TimeTies.overlapping(history), judge);
    Boolean valid = judge.validity().apply(overlapping);
    if (valid == null) {
      return overlapping;
    }
    return valid ? judge.unknown().apply(verdict, TimeTies.QUESTION) : verdict;
  }

  /** Varies whether sentinels such as "timeout" are values. */
  private static <V> V checkSentinels(History history, Judge<V> judge) {
    if (history.calls().stream().noneMatch(Sentinels::isAmbiguous)) {
      return checkReplies(history, judge);
    }
    Found<V> first = null;
    Set<List<Call>> known = new HashSet<>();
    for (UnaryOperator<Call> reading : Sentinels.readings()) {
      History read = history.rewritten(reading);
      if (!known.add(read.calls())) {
        continue;
      }
      V verdict = checkReplies(read, judge);
      Found<V> found = new Found<>(reading, verdict, judge.validity().apply(verdict));
      first = first == null ? found : first;
      if (found.isValid() == null || !found.isValid().equals(first.isValid())) {
        return unclear(history, first, found, judge);
      }
    }
    return Objects.requireNonNull(first, "no readings").verdict();
  }

  private static <V> V checkReplies(History history, Judge<V> judge) {
    if (areAnswersClear(history)) {
      return judge.check().apply(history);
    }
    ReplyConventions conventions = new ReplyConventions(history);
    Found<V> first = null;
    for (List<UnaryOperator<Call>> readings : conventions.plausible()) {
      Found<V> found = best(history, readings, judge);
      first = first == null ? found : first;
      if (found.isValid() == null || !found.isValid().equals(first.isValid())) {
        return unclear(history, first, found, judge);
      }
    }
    Found<V> agreed = Objects.requireNonNull(first, "no reading is plausible");
    boolean valid = Boolean.TRUE.equals(agreed.isValid());
    for (UnaryOperator<Call> other :
        valid ? conventions.alternatives(agreed.reading()) : conventions.possible()) {
      Found<V> found = best(history, List.of(other), judge);
      if (!Objects.equals(found.isValid(), agreed.isValid())) {
        return unclear(history, agreed, found, judge);
      }
    }
    return agreed.verdict();
  }

  /** Returns the first result that is valid or unknown, or else the first result. */
  private static <V> Found<V> best(
      History history, List<UnaryOperator<Call>> readings, Judge<V> judge) {
    Found<V> best = null;
    for (UnaryOperator<Call> reading : readings) {
      V verdict = judge.check().apply(history.rewritten(reading));
      Found<V> found = new Found<>(reading, verdict, judge.validity().apply(verdict));
      if (!Boolean.FALSE.equals(found.isValid())) {
        return found;
      }
      best = best == null ? found : best;
    }
    return Objects.requireNonNull(best, "no readings");
  }

  private static <V> V unclear(History history, Found<V> one, Found<V> other, Judge<V> judge) {
    return other.isValid() == null
        ? other.verdict()
        : judge.unknown().apply(one.verdict(), question(history, one.reading(), other.reading()));
  }

  /** Names the first operation on which two interpretations differ, and the option to pass. */
  private static String question(
      History history, UnaryOperator<Call> one, UnaryOperator<Call> other) {
    int id = 0;
    Call call = history.call(id);
    while (!(call.output() instanceof Ambiguous) || one.apply(call).equals(other.apply(call))) {
      id++;
      call = history.call(id);
    }
    List<String> rules =
        AnswerRules.rules(
            call, Meanings.of(call, one.apply(call)), Meanings.of(call, other.apply(call)));
    long line = history.lineOfAnswer(id);
    return String.format(
        "the verdict depends on what the answer %s means, %s; pass --answers %s",
        line == 0 ? "of operation " + id : "on line " + line,
        call,
        String.join(" or --answers ", rules));
  }
}
