package io.quorate.check.report;

import io.quorate.check.history.Call;
import io.quorate.check.model.Model;
import io.quorate.check.verdict.DeadEnd;
import io.quorate.check.verdict.Order;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replays orders on a model to describe its state after each step. Describing every state of a
 * growing collection takes quadratic time, so all orders share a budget.
 */
final class ModelStates {

  private static final long CHARS_MAX = 20_000_000;

  /** This many steps before a dead end are described even if the budget is spent. */
  private static final int LAST_STEPS = 50;

  private final @Nullable Model<?> model;
  private long charsLeft = CHARS_MAX;

  ModelStates(@Nullable Model<?> model) {
    this.model = model;
  }

  @Nullable Object partitionOf(Call call) {
    return model == null ? call.key() : model.partition(call);
  }

  /** The initial state and the state after each step, or nothing without a model. */
  List<String> along(Order order) {
    return model == null ? List.of() : replay(model, order, Integer.MAX_VALUE);
  }

  /** As {@link #along}; the last state is known even without a model. */
  List<String> upTo(DeadEnd end) {
    int steps = end.prefix().size();
    List<String> states =
        model == null
            ? new ArrayList<>(Collections.nCopies(steps + 1, ""))
            : replay(model, end.prefix(), steps - LAST_STEPS);
    states.set(steps, Page.label(end.state()));
    return states;
  }

  private <S> List<String> replay(Model<S> replayed, Order order, int alwaysFrom) {
    List<String> states = new ArrayList<>(Collections.nCopies(order.size() + 1, ""));
    S state = replayed.init();
    for (int step = 0; state != null; step++) {
      if (charsLeft > 0 || step >= alwaysFrom) {
        String text = replayed.describe(state);
        charsLeft -= text.length();
        states.set(step, Page.label(text));
      }
      state = step == order.size() ? null : replayed.step(state, order.get(step).call());
    }
    return states;
  }
}
