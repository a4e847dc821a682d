package io.quorate.check;

import io.quorate.check.collect.Indexes;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Interpretations;
import io.quorate.check.history.Outcome;
import io.quorate.check.model.ByKey;
import io.quorate.check.model.Models;
import io.quorate.check.model.NilRead;
import io.quorate.check.model.Reading;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An assumption under which an invalid history would be linearizable. Histories record neither
 * their initial value nor what a nil read means, and other checkers use different defaults.
 *
 * @param initial another initial value, or null to keep the current one
 */
public record Assumption(@Nullable Object initial, boolean ignoresNilReads) {
  /** Models that accept an initial value. */
  private static final Set<String> WITH_INITIAL =
      Set.of("register", "cas-register", "kv", "multi-register", "counter");

  /** Models that accept one initial value per key. */
  private static final Set<String> BY_KEY = Set.of("register", "cas-register", "kv");

  private static final int INITIALS_MAX = 5;
  private static final int READS_MAX = 100;

  /**
   * Returns the smallest change that makes the history linearizable, or null if none is found
   * within the budget. An initial value or reading that the user fixed is not varied.
   */
  public static @Nullable Assumption find(
      History judged,
      String model,
      @Nullable Object initial,
      boolean initialFixed,
      Reading reading,
      boolean readingFixed,
      Budget budget) {
    History history = Interpretations.withoutSentinels(judged);
    List<Assumption> all = new ArrayList<>();
    ObservedValues observed = new ObservedValues(history);
    boolean lenient = !readingFixed && observed.sawNil();
    if (lenient) {
      all.add(new Assumption(null, true));
    }
    if (!initialFixed && WITH_INITIAL.contains(model)) {
      List<Object> initials =
          model.equals("counter") ? counts(history) : observed.initials(INITIALS_MAX);
      initials.forEach(each -> all.add(new Assumption(each, false)));
      if (BY_KEY.contains(model) && history.calls().stream().allMatch(call -> call.key() != null)) {
        all.add(new Assumption(firstOfKeys(history), false));
        Map<@Nullable Object, String> prefixes = InitialStrings.of(history);
        if (!prefixes.isEmpty()) {
          all.add(new Assumption(prefixes.values().iterator().next(), false));
          all.add(new Assumption(new ByKey(prefixes), false));
        }
      } else if (model.equals("multi-register")) {
        all.add(new Assumption(firstOfKeys(history).values(), false));
      }
      if (lenient) {
        initials.forEach(each -> all.add(new Assumption(each, true)));
      }
    }
    long beganNs = budget.clockNs().getAsLong();
    for (Assumption each : all) {
      if (each.explains(history, model, initial, reading, budget.since(beganNs))) {
        return each;
      }
    }
    return null;
  }

  private static ByKey firstOfKeys(History history) {
    Map<@Nullable Object, @Nullable Object> first = new LinkedHashMap<>();
    BiConsumer<@Nullable Object, @Nullable Object> saw =
        (key, value) -> first.put(key, first.getOrDefault(key, value));
    for (int id :
        Indexes.sorted(
            history.size(), op -> history.call(op).outcome() == Outcome.OK, history::returnedAt)) {
      Call call = history.call(id);
      if (call.f().equals("read") || call.f().equals("get")) {
        saw.accept(call.key(), call.output());
      } else if (call.f().equals("cas")
          && call.input() instanceof List<?> pair
          && !Boolean.FALSE.equals(call.output())) {
        saw.accept(call.key(), pair.getFirst());
      } else if (call.f().equals("txn") && call.output() instanceof List<?> steps) {
        steps.stream()
            .map(step -> (List<?>) step)
            .filter(step -> String.valueOf(step.getFirst()).matches(":?r(ead)?"))
            .forEach(step -> saw.accept(step.get(1), step.getLast()));
      }
    }
    first.values().removeIf(Objects::isNull);
    return new ByKey(first);
  }

  /** Returns candidate initial counts: early reads minus the additions completed before them. */
  private static List<Object> counts(History history) {
    Set<Object> counts = new LinkedHashSet<>();
    int tried = 0;
    for (int read = 0;
        read < history.size() && counts.size() < INITIALS_MAX && tried < READS_MAX;
        read++) {
      if (history.call(read).output() instanceof Long count
          && history.call(read).f().equals("read")) {
        tried++;
        long added = 0;
        for (int op = 0; op < history.size(); op++) {
          Call call = history.call(op);
          boolean before = history.returnedAt(op) < history.invokedAt(read);
          boolean adds = call.f().equals("add") && call.outcome() == Outcome.OK;
          added += before && adds && call.input() instanceof Long n ? n : 0;
        }
        counts.add(count - added);
      }
    }
    return List.copyOf(counts);
  }

  private boolean explains(
      History history, String model, @Nullable Object before, Reading reading, Budget budget) {
    Reading other =
        ignoresNilReads
            ? new Reading(reading.failedCas(), NilRead.SAYS_NOTHING, reading.failedTake())
            : reading;
    Object value = initial == null ? before : initial;
    if (model.equals("counter") && value != null && !(value instanceof Long)) {
      return false;
    }
    Verdict verdict = Checker.check(history, Models.named(model, value, other), budget);
    return verdict instanceof Verdict.Valid;
  }
}
