package io.quorate.check.guess;

import io.quorate.check.collect.Pair;
import io.quorate.check.history.Ambiguous;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.history.Outcome;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Rejects completions that do not answer their invocation, although a model would accept them. */
public final class ReplyCheck {
  private ReplyCheck() {}

  /**
   * Rejects a keyed cas whose result may be either [key reply] or a different [from to]. One result
   * that can only be [key reply] settles it for all. The keys must not be split off yet.
   */
  static void requireClearCas(History history, AnswerRules answers, String file) {
    Call unclear = null;
    for (Call call : history.calls()) {
      if (call.f().equals("cas")
          && call.input() instanceof Pair input
          && input.getLast() instanceof Pair fromTo
          && call.output() instanceof Pair output
          && output.getLast() instanceof Long reply) {
        if (!KeyedValues.sameFirst(fromTo, output)) {
          return;
        }
        if (unclear == null && reply > 1 && !fromTo.contains(reply)) {
          unclear = call;
        }
      }
    }
    if (unclear != null && !answers.functions().contains("cas")) {
      throw malformed(
          history,
          unclear,
          file,
          "may name another [from to]; if it is [key reply], pass --answers cas=ok or cas=old");
    }
  }

  /** Checks a history whose keys are split off and whose replies are normalized. */
  static void requireSameKeys(History history, String file) {
    Set<@Nullable Object> keys = keysThatAreNotValues(history.calls());
    for (Call call : history.calls()) {
      if (readsOtherKeys(call)) {
        throw malformed(history, call, file, "returns other keys than it asked for");
      }
      if (keys.contains(deleteReply(call))) {
        throw malformed(
            history,
            call,
            file,
            "completes with another key; if that is a value, pass --answers " + call.f() + "=old");
      }
    }
  }

  /** Rejects a committed transaction that omits what it read. */
  public static void requireReads(History history, AnswerRules answers, String file) {
    for (Call call : history.calls()) {
      if (omitsReads(call) && !answers.functions().contains("txn")) {
        throw malformed(
            history,
            call,
            file,
            "omits what it read; repeat its steps, or pass --answers txn=ok to ignore these reads");
      }
    }
  }

  private static boolean omitsReads(Call call) {
    return call.f().equals("txn")
        && call.outcome() == Outcome.OK
        && call.output() == null
        && call.input() instanceof List<?> steps
        && steps.stream()
            .anyMatch(
                step -> MicroOps.isStep(step) && MicroOps.function((List<?>) step).equals("r"));
  }

  /** A read may omit absent keys or return further ones, but not both. */
  private static boolean readsOtherKeys(Call call) {
    return call.f().equals("read")
        && call.input() instanceof Collection<?> keys
        && call.output() instanceof Map<?, ?> values
        && keys.stream().allMatch(Objects::nonNull)
        && !names(keys).containsAll(names(values.keySet()))
        && !names(values.keySet()).containsAll(names(keys));
  }

  /** Keys are compared as text, because the keys of a JSON object are strings. */
  private static Set<String> names(Collection<?> keys) {
    return keys.stream().filter(Objects::nonNull).map(EventSink::word).collect(Collectors.toSet());
  }

  /** Returns the ambiguous reply to a delete, unless it is a number, which may be a count. */
  private static @Nullable Object deleteReply(Call call) {
    return Vocabulary.DELETES.contains(call.f())
            && call.output() instanceof Ambiguous(Object reply)
            && !(reply instanceof Number)
            && ReplyKind.of(reply) == ReplyKind.AMBIGUOUS
        ? reply
        : null;
  }

  private static Set<@Nullable Object> keysThatAreNotValues(List<Call> calls) {
    Set<@Nullable Object> keys = new HashSet<>();
    if (calls.stream().anyMatch(call -> deleteReply(call) != null)) {
      calls.stream().map(Call::key).filter(Objects::nonNull).forEach(keys::add);
      for (Call call : calls) {
        keys.remove(call.input() instanceof Pair cas ? cas.getLast() : call.input());
        if (Functions.returnsValue(call.f())) {
          keys.remove(call.output());
        }
      }
    }
    return keys;
  }

  private static MalformedHistory malformed(History history, Call call, String file, String why) {
    return new MalformedHistory(
        file,
        history.lineOf(call),
        call + ", invoked on line " + history.lineOfInvocation(call) + ", " + why);
  }
}
