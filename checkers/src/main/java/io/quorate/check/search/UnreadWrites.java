package io.quorate.check.search;

import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Operation;
import io.quorate.check.history.Outcome;
import io.quorate.check.history.Tagged;
import io.quorate.check.model.Model;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Order;
import io.quorate.check.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A shortcut for histories with many crashed writes whose text nobody has read.
 *
 * <p>Any such write can explain a failed cas, so a search would try all their subsets. The shortcut
 * searches as if those writes were equal, and then checks the order with the real calls. So it can
 * prove a history linearizable, but cannot refute one.
 */
public final class UnreadWrites {

  private static final Set<String> WRITES = Set.of("put", "write", "append");

  /** A plain search copes with fewer. */
  private static final int MERGED_MIN = 4;

  /**
   * Groups writes whose values no reply shows, so that the linearizability search can treat them as
   * interchangeable. {@code length} is the written value's length, or 0 if no reply reports one.
   */
  private record Group(String f, @Nullable Object key, int length) {}

  private UnreadWrites() {}

  /** Returns a valid verdict, or null. Spends at most half of the budget's time. */
  public static <S> @Nullable Verdict check(History history, Model<S> model, Budget budget) {
    long beganNs = budget.clockNs().getAsLong();
    Budget half =
        new Budget(budget.timeNs() / 2, budget.memoryBytes(), budget.clockNs(), budget.cancelled());
    Map<Integer, Integer> standIns = standIns(history.calls(), half, beganNs);
    return standIns.size() >= MERGED_MIN
            && Search.check(history, model, half.since(beganNs), standIns)
                instanceof Verdict.Valid valid
            && valid.orders().stream().allMatch(each -> accepts(model, each))
        ? valid
        : null;
  }

  /**
   * Finds the writes whose outcome is unknown and whose values no client has read. Maps each such
   * write to the first equivalent write, so that the linearizability search tries fewer orders.
   */
  private static Map<Integer, Integer> standIns(List<Call> calls, Budget budget, long beganNs) {
    Map<Integer, Integer> standIns = new HashMap<>();
    Map<Group, Integer> firsts = new HashMap<>();
    Map<@Nullable Object, List<String>> mentions = null;
    boolean showsLengths =
        calls.stream().anyMatch(each -> each.output() instanceof Tagged(String _, Long _));
    for (int number = 0; number < calls.size(); number++) {
      Call call = calls.get(number);
      if (call.outcome() != Outcome.INFO
          || !WRITES.contains(call.f())
          || !(call.input() instanceof String text)) {
        continue;
      }
      if (budget.since(beganNs).timeNs() == 0 || budget.cancelled().getAsBoolean()) {
        return Map.of();
      }
      mentions = mentions == null ? mentions(calls) : mentions;
      if (mentions.getOrDefault(call.key(), List.of()).stream()
          .noneMatch(each -> each.contains(text))) {
        Integer first =
            firsts.putIfAbsent(
                new Group(call.f(), call.key(), showsLengths ? text.length() : 0), number);
        if (first != null) {
          standIns.put(number, first);
        }
      }
    }
    return standIns;
  }

  /** By key, the texts that calls have returned, or that a cas has expected. */
  private static Map<@Nullable Object, List<String>> mentions(List<Call> calls) {
    Map<@Nullable Object, List<String>> mentions = new HashMap<>();
    for (Call call : calls) {
      Object value =
          call.input() instanceof List<?> pair && !pair.isEmpty() ? pair.getFirst() : call.output();
      if (value instanceof String text) {
        mentions.computeIfAbsent(call.key(), _ -> new ArrayList<>()).add(text);
      }
      if (call.output() instanceof Tagged(String _, String claimed)) {
        mentions.computeIfAbsent(call.key(), _ -> new ArrayList<>()).add(claimed);
      }
    }
    return mentions;
  }

  private static <S> boolean accepts(Model<S> model, Order order) {
    S state = model.init();
    for (Operation each : order) {
      S next = model.step(state, each.call());
      if (next == null) {
        return false;
      }
      state = next;
    }
    return true;
  }
}
