package io.quorate.check.guess;

import io.quorate.check.collect.Pair;
import io.quorate.check.history.Ambiguous;
import io.quorate.check.history.Call;
import io.quorate.check.history.EventType;
import io.quorate.check.history.History;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.history.Symbol;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Detects completions that contradict their invocations. An update may echo its argument, return
 * nil, or return a reply such as "OK", but it may not return a different argument.
 */
final class EchoCheck {

  private EchoCheck() {}

  static boolean isAck(String f, @Nullable Object answer) {
    boolean isWord = answer != null && !(answer instanceof Number || answer instanceof Collection);
    return isWord
        && !Vocabulary.PLAIN_READS.contains(f)
        && Spelling.isAcknowledgement(String.valueOf(answer));
  }

  /** Whether the completion names another argument, judging by this operation alone. */
  static boolean contradicts(
      EventType type, String f, @Nullable Object asked, @Nullable Object reply) {
    if (reply == null || reply.equals(asked)) {
      return false;
    }
    if (asked == null) {
      return type == EventType.OK
          && Vocabulary.RETURN_NO_OTHER_ARGUMENT.contains(f)
          && reply instanceof Number;
    }
    boolean updates = Functions.isChange(f) || f.equals("transfer");
    if (type == EventType.INFO && updates && hasOtherNumber(asked, reply)) {
      return true;
    }
    boolean pairs = isPair(asked) && isPair(reply);
    if (f.equals("cas")) {
      return areTriples(asked, reply) || (pairs && arePairsAlike((List<?>) asked, (List<?>) reply));
    }
    if (pairs && isOfOtherKey(f, (List<?>) asked, (List<?>) reply)) {
      return true;
    }
    boolean numbers = last(asked) instanceof Number && last(reply) instanceof Number;
    if (type == EventType.FAIL
        || !Vocabulary.RETURN_NO_NUMBER.contains(f)
        || (type == EventType.OK && numbers)) {
      return false;
    }
    return pairs
        ? differ(((List<?>) asked).getLast(), ((List<?>) reply).getLast())
        : differ(asked, reply);
  }

  /**
   * Whether the value of a crashed update has the shape of its argument, but another number in it.
   * Clients log 0 or -1 for a missing result, and text for the reason of the crash.
   */
  private static boolean hasOtherNumber(@Nullable Object asked, @Nullable Object reply) {
    return switch (asked) {
      case Number one when reply instanceof Number other ->
          other.doubleValue() > 0 && differ(one, other);
      case Map<?, ?> one
          when reply instanceof Map<?, ?> other && one.keySet().equals(other.keySet()) ->
          one.keySet().stream().anyMatch(key -> hasOtherNumber(one.get(key), other.get(key)));
      case List<?> one
          when reply instanceof List<?> other
              && one.size() == other.size()
              && !isTransaction(one) ->
          IntStream.range(0, one.size()).anyMatch(i -> hasOtherNumber(one.get(i), other.get(i)));
      case null, default -> false;
    };
  }

  /** A cas of a key may be [key from to]. */
  private static boolean areTriples(Object asked, Object reply) {
    return asked instanceof List<?> one
        && reply instanceof List<?> other
        && one.size() == 3
        && other.size() == 3;
  }

  /** A keyed cas may return [key true], which does not contradict [key [from to]]. */
  private static boolean arePairsAlike(List<?> asked, List<?> reply) {
    return isPair(asked.getLast()) == isPair(reply.getLast())
        || !Objects.equals(asked.getFirst(), reply.getFirst());
  }

  /** A [key value] call must complete with the same key. Lists are not treated as keys. */
  private static boolean isOfOtherKey(String f, List<?> asked, List<?> reply) {
    if (asked.getFirst() instanceof List<?>) {
      return false;
    }
    boolean keyed =
        Vocabulary.PLAIN_READS.contains(f)
            ? asked.getLast() == null
            : Vocabulary.RETURN_NO_NUMBER.contains(f);
    return keyed && !Objects.equals(asked.getFirst(), reply.getFirst());
  }

  private static boolean isPair(@Nullable Object value) {
    return value instanceof List<?> list && list.size() == 2;
  }

  /** A number returned for a nil argument may be the missing argument. */
  private static boolean differ(@Nullable Object asked, @Nullable Object reply) {
    return switch (asked) {
      case Long one when reply instanceof Long other -> !one.equals(other);
      case Number one when reply instanceof Number other ->
          Double.compare(one.doubleValue(), other.doubleValue()) != 0;
      case Map<?, ?> one when reply instanceof Map<?, ?> other -> !one.equals(other);
      case List<?> one when reply instanceof List<?> other && !isTransaction(one) ->
          !one.equals(other);
      case null -> reply instanceof Number;
      default -> false;
    };
  }

  private static boolean isTransaction(List<?> value) {
    return !value.isEmpty() && value.getFirst() instanceof List;
  }

  /**
   * Returns the first call that completes with a different argument, or null. If several calls do
   * so and they are the majority, the system returns revisions or old values. Functions in {@code
   * known} are exempt.
   */
  static @Nullable Call firstContradiction(List<Call> calls, Set<String> known) {
    if (calls.stream().allMatch(EchoCheck::isBeyondDoubt)) {
      return null;
    }
    Set<List<Object>> arguments = new HashSet<>();
    for (Call call : calls) {
      Object word = word(call.input());
      if (word != null && Vocabulary.RETURN_NO_OTHER_ARGUMENT.contains(call.f())) {
        arguments.add(List.of(call.f(), word));
      }
    }
    Map<String, List<Call>> others = new LinkedHashMap<>();
    Map<String, Integer> repeated = new HashMap<>();
    for (Call call : calls) {
      Object word = word(call.output());
      boolean numbers =
          Vocabulary.RETURN_NO_NUMBER.contains(call.f())
              && last(call.input()) instanceof Number
              && last(call.output()) instanceof Number;
      boolean words =
          word != null && word(call.input()) != null && arguments.contains(List.of(call.f(), word));
      boolean same =
          numbers
              ? !differ(last(call.input()), last(call.output()))
              : Objects.equals(word, word(call.input()));
      if ((numbers || words) && same) {
        repeated.merge(call.f(), 1, Integer::sum);
      } else if ((numbers || words) && !known.contains(call.f())) {
        others.computeIfAbsent(call.f(), f -> new ArrayList<>()).add(call);
      }
    }
    return others.entrySet().stream()
        .filter(
            each -> each.getValue().size() <= Math.max(1, repeated.getOrDefault(each.getKey(), 0)))
        .map(each -> each.getValue().getFirst())
        .findFirst()
        .orElse(null);
  }

  /** Whether the call is no update, or returns nil or its argument. */
  private static boolean isBeyondDoubt(Call call) {
    return call.output() == null
        || Objects.equals(call.output(), call.input())
        || !Vocabulary.RETURN_NO_OTHER_ARGUMENT.contains(call.f());
  }

  private static @Nullable Object last(@Nullable Object value) {
    return value instanceof List<?> list && list.size() == 2 ? list.getLast() : value;
  }

  private static @Nullable Object word(@Nullable Object value) {
    Object last = last(value);
    boolean word = last instanceof String || last instanceof Keyword || last instanceof Symbol;
    return word ? last : null;
  }

  /**
   * Rejects a write or add whose value appears only in its completion. A model would take it for a
   * write of nil.
   */
  static void requireArguments(History history, String file) {
    for (Call call : history.calls()) {
      boolean stores = Vocabulary.WRITES.contains(call.f()) || call.f().equals("add");
      if (stores
          && call.input() == null
          && call.output() instanceof Ambiguous(Object result)
          && ReplyKind.of(result) == ReplyKind.AMBIGUOUS) {
        throw new MalformedHistory(
            file,
            history.lineOf(call),
            call
                + " was invoked without a value; put the value in the invocation, or pass --answers "
                + call.f()
                + "=ok if it stores nil");
      }
    }
  }

  /** Rejects the contradictions that show only after keys are split off, or by comparing calls. */
  static void requireConsistent(History history, AnswerRules answers, String file) {
    List<Call> calls =
        history.calls().stream().filter(call -> !answers.functions().contains(call.f())).toList();
    Call wrong =
        calls.stream().filter(EchoCheck::changesParts).findFirst().orElse(oddInsert(calls));
    if (wrong != null) {
      throw new MalformedHistory(
          file,
          history.lineOf(wrong),
          String.format(
              "%s does not repeat its invocation on line %s; if the system replies this way, pass"
                  + " --answers %s=ok, or =new or =old for a sum or size",
              wrong, history.lineOfInvocation(wrong), wrong.f()));
    }
  }

  private static boolean changesParts(Call call) {
    if (call.input() instanceof Map<?, ?> input && call.output() instanceof Map<?, ?> output) {
      Object cas = call.f().equals("cas") ? CallNormalizer.casPair(output) : null;
      boolean readsKeys =
          call.f().equals("read") && input.values().stream().allMatch(Objects::isNull);
      return (cas != null && !cas.equals(CallNormalizer.casPair(input)))
          || (readsKeys && !output.keySet().containsAll(input.keySet()));
    }
    return call.f().equals("transfer")
        && call.input() != null
        && call.output() != null
        && areTriples(call.input(), call.output())
        && !call.input().equals(call.output());
  }

  /**
   * Returns an insert that completes with another value, although at least two thirds of the
   * inserts into its object echo theirs. Sizes and sums rarely equal the argument that often.
   */
  private static @Nullable Call oddInsert(List<Call> calls) {
    Map<Pair, Integer> balance = new HashMap<>();
    List<Call> odd = new ArrayList<>();
    for (Call call : calls) {
      if (mayEcho(call)) {
        boolean echoes = Objects.equals(call.input(), call.output());
        balance.merge(new Pair(call.f(), call.key()), echoes ? 1 : -2, Integer::sum);
        if (!echoes && !SizeReplies.isWhole(call, call.output())) {
          odd.add(call);
        }
      }
    }
    IntSummaryStatistics sums = balance.values().stream().mapToInt(sum -> sum).summaryStatistics();
    boolean mostlyEchoes = sums.getMin() >= 0 || (sums.getSum() >= 0 && sums.getMax() > 2);
    return mostlyEchoes && !odd.isEmpty() ? odd.getFirst() : null;
  }

  private static boolean mayEcho(Call call) {
    Object input = call.input();
    boolean inserts = Vocabulary.INSERTS.contains(call.f()) || call.f().equals("remove");
    return input != null
        && (inserts || (input instanceof String && Vocabulary.RETURN_NO_NUMBER.contains(call.f())))
        && input.getClass().isInstance(call.output())
        && ReplyKind.of(call.output()) == ReplyKind.AMBIGUOUS;
  }
}
