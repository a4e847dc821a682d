package io.quorate.check;

import io.quorate.check.history.Call;
import io.quorate.check.history.Drains;
import io.quorate.check.history.History;
import io.quorate.check.history.Operation;
import io.quorate.check.history.Tagged;
import io.quorate.check.model.Model;
import io.quorate.check.model.Role;
import io.quorate.check.verdict.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Wraps a container model so that the concurrent steps of each drain must occur in order. */
record OrderedDrains<S>(Model<S> container) implements Model<OrderedDrains.Drained<S>> {

  record Drained<S>(S contents, Map<Object, Long> next) {}

  /** Whether the linearizations keep the steps of every drain in order. */
  static boolean isRespected(History history, Verdict.Valid valid) {
    long steps = 0;
    for (Call call : history.calls()) {
      steps += turn(call) == null ? 0 : 1;
    }
    if (steps == 0) {
      return true;
    }
    for (List<Operation> order : valid.orders()) {
      Map<Object, Long> next = Map.of();
      for (Operation operation : order) {
        List<?> turn = turn(operation.call());
        if (turn != null) {
          next = after(next, turn);
          steps--;
        }
        if (next == null) {
          return false;
        }
      }
    }
    return steps == 0;
  }

  private static @Nullable Map<Object, Long> after(Map<Object, Long> next, List<?> turn) {
    Object drain = turn.getFirst();
    long due = next.getOrDefault(drain, 0L);
    if (!turn.getLast().equals(due) && !turn.getLast().equals(Drains.ANY_STEP)) {
      return null;
    }
    Map<Object, Long> after = new HashMap<>(next);
    after.put(drain, due + 1);
    return after;
  }

  private static @Nullable List<?> turn(Call call) {
    return call.input() instanceof Tagged(String tag, Object turn)
            && tag.equals(Drains.TURN)
            && turn instanceof List<?> list
        ? list
        : null;
  }

  @Override
  public String name() {
    return container.name();
  }

  @Override
  public Drained<S> init() {
    return new Drained<>(container.init(), Map.of());
  }

  @Override
  public Role role(Call call) {
    Role role = container.role(call);
    return turn(call) != null && role == Role.OBSERVATION ? Role.UPDATE : role;
  }

  @Override
  public @Nullable Drained<S> step(Drained<S> state, Call call) {
    List<?> turn = turn(call);
    Map<Object, Long> next = turn == null ? state.next() : after(state.next(), turn);
    if (next == null) {
      return null;
    }
    S contents = container.step(state.contents(), call);
    return contents == null ? null : new Drained<>(contents, next);
  }

  @Override
  public @Nullable Object partition(Call call) {
    return container.partition(call);
  }

  @Override
  public boolean equal(Drained<S> a, Drained<S> b) {
    return a.next().equals(b.next()) && container.equal(a.contents(), b.contents());
  }

  @Override
  public int hash(Drained<S> state) {
    return 31 * container.hash(state.contents()) + state.next().hashCode();
  }

  @Override
  public long footprintBytes(Drained<S> state) {
    return container.footprintBytes(state.contents()) + 64 + 64L * state.next().size();
  }

  @Override
  public String vocabulary() {
    return container.vocabulary();
  }

  @Override
  public String describe(Drained<S> state) {
    return container.describe(state.contents());
  }
}
