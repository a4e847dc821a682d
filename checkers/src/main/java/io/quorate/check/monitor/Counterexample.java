package io.quorate.check.monitor;

import io.quorate.check.collect.IntList;
import io.quorate.check.engine.DeadEnds;
import io.quorate.check.history.History;
import io.quorate.check.history.Operation;
import io.quorate.check.model.Model;
import io.quorate.check.verdict.DeadEnd;
import io.quorate.check.verdict.Order;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds by bisection the first return at which a partition stops being linearizable. */
final class Counterexample<S> {
  /** How often to try the monitor's own bound before bisecting. */
  private static final int HINTS_TRIED = 3;

  private final History history;
  private final Model<S> model;
  private final @Nullable Object part;
  private final Monitor monitor;
  private final Slice slice;

  Counterexample(
      History history, Model<S> model, @Nullable Object part, Monitor monitor, Slice slice) {
    this.history = history;
    this.model = model;
    this.part = part;
    this.monitor = monitor;
    this.slice = slice;
  }

  /** Returns null if the monitor cannot decide one of the prefixes. */
  @Nullable DeadEnd deadEnd(MonitorResult.Impossible whole) {
    int[] returns = slice.returns();
    int possible = -1;
    int impossible = number(whole, returns);
    for (int step = 0; impossible - possible > 1; step++) {
      slice.meter.poll();
      int next = step < HINTS_TRIED ? impossible - 1 : (possible + impossible) >>> 1;
      switch (monitor.judge(slice.upTo(returns[next]))) {
        case MonitorResult.Ordered order -> possible = next;
        case MonitorResult.Impossible none -> impossible = Math.min(next, number(none, returns));
        case MonitorResult.Undecided unknown -> {
          return null;
        }
      }
    }
    Slice before = slice.upTo(returns[impossible] - 1);
    return monitor.judge(before) instanceof MonitorResult.Ordered order
        ? new Path(before, order.operations()).deadEnd(returns.length)
        : null;
  }

  private static int number(MonitorResult.Impossible none, int[] returns) {
    return none.by() == Slice.NEVER ? returns.length - 1 : Arrays.binarySearch(returns, none.by());
  }

  private final class Path {
    private final IntList order = new IntList();
    private final List<Operation> pending = new ArrayList<>();
    private S state = model.init();

    Path(Slice before, int[] operations) {
      boolean[] isPlaced = new boolean[before.size()];
      for (int op : operations) {
        isPlaced[op] = true;
        Operation operation = history.operation(slice.id(op));
        if (!place(operation)) {
          throw new IllegalStateException(
              "the monitor orders what model " + model.name() + " refuses: " + operation);
        }
      }
      for (int op = 0; op < before.size(); op++) {
        if (!isPlaced[op]) {
          pending.add(history.operation(slice.id(op)));
        }
      }
      pending.sort(Comparator.comparingInt(Operation::returnedAt));
      extend();
    }

    private boolean place(Operation operation) {
      S next = model.step(state, operation.call());
      if (next == null) {
        return false;
      }
      state = next;
      order.add(operation.id());
      return true;
    }

    /** Extends the prefix with legal pending operations, to make the explanation more useful. */
    private void extend() {
      boolean more = true;
      while (more) {
        more = pending.removeIf(op -> op.returnedAt() != History.NEVER && place(op));
      }
    }

    DeadEnd deadEnd(int returned) {
      return DeadEnds.of(
          model, part, returned, new Order(history, order.toArray()), state, pending);
    }
  }
}
