package io.quorate.check.report;

import io.quorate.check.engine.BudgetMeter;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.model.AppendModel;
import io.quorate.check.model.Model;
import io.quorate.check.model.Role;
import io.quorate.check.verdict.Budget;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tries all orders of a window from all states. If a limit is hit, the window does not fail. */
final class WindowSearch<S> {
  private static final int CONFIGURATION_BYTES = 192;
  private static final int OPERATIONS_MAX = 4_000;
  private static final int STATES_MAX = 100_000;

  /** Objects have either about as many states as calls, or too many to try. */
  private static final int STATES_MORE = 500;

  private static final int STATE_BYTES = 128;
  private static final long BYTES_MAX = 64L << 20;
  private static final long STEPS_MAX = 20_000_000;
  private static final int POLL_MASK = 0xff;
  private static final int REFUSED = -1;
  private static final int SAME = -2;

  private final History history;
  private final Model<S> model;
  private final BudgetMeter meter;
  private final int[] operations;
  private final List<S> states = new ArrayList<>();
  private final Map<Boxed<S>, Integer> numbers = new HashMap<>();
  private final Map<Integer, Integer> numberOfGroup = new HashMap<>();
  private final Map<Long, Integer> steps = new HashMap<>();

  /** The number of reachable states; 0 if there are too many. */
  private final int reachable;

  /** Merges unread states. Null if a window may start from any state, since those are counted. */
  private final AppendModel.@Nullable Reads<S> reads;

  /** The memory limit for each of states, behaviours and configurations. */
  private final long bytesMax;

  private final int statesMax;
  private long stateBytes;

  /** The operations of the stretch, and whether each must take effect within. */
  private int[] ops = {};

  private boolean[] required = {};

  /** The last event of the window. */
  private int last;

  private Set<Configuration> entered = new HashSet<>();
  private long polls;
  private boolean spent;

  /** A state by the model's own equality. */
  private record Boxed<S>(Model<S> model, S state) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Boxed<?> boxed && boxed.model.equals(model) && same(boxed);
    }

    @SuppressWarnings("unchecked")
    private boolean same(Boxed<?> boxed) {
      return model.equal(state, (S) boxed.state);
    }

    @Override
    public int hashCode() {
      return model.hash(state);
    }
  }

  private record Configuration(int state, BitSet placed) {}

  WindowSearch(History history, Model<S> model, int[] operations, Budget budget) {
    this.history = history;
    this.model = model;
    this.operations = operations;
    this.meter = new BudgetMeter(budget);
    this.bytesMax = Math.min(BYTES_MAX, budget.memoryBytes() / 3);
    this.statesMax = Math.min(STATES_MAX, STATES_MORE + 2 * distinctCalls(operations).length);
    number(model.init());
    this.reachable = close();
    List<Call> calls =
        Arrays.stream(distinctCalls(operations)).mapToObj(history.calls()::get).toList();
    this.reads = reachable == 0 ? AppendModel.readsOf(model, calls) : null;
    mergedNumber(model.init());
  }

  int stateCount() {
    return reachable;
  }

  /** Whether the operations between the two events certainly cannot be ordered. */
  boolean fails(int first, int lastEvent, boolean fromStart) {
    if (spent || (!fromStart && reachable == 0)) {
      return false;
    }
    last = lastEvent;
    ops =
        Arrays.stream(operations)
            .filter(op -> history.invokedAt(op) <= last && history.returnedAt(op) >= first)
            .toArray();
    if (ops.length > OPERATIONS_MAX) {
      return false;
    }
    required = new boolean[ops.length];
    for (int i = 0; i < ops.length; i++) {
      required[i] = history.invokedAt(ops[i]) >= first && history.returnedAt(ops[i]) <= last;
    }
    entered = new HashSet<>();
    return fromStart ? !mayHold(0) : failsFromAny();
  }

  /** Tries one state from each class of states in which all calls behave alike. */
  private boolean failsFromAny() {
    int[] calls = distinctCalls(ops);
    if ((long) reachable * calls.length > STEPS_MAX) {
      return false;
    }
    Set<IntBuffer> tried = new HashSet<>();
    long bytes = 0;
    for (int state = 0; state < reachable; state++) {
      int[] behaviour = new int[calls.length];
      for (int i = 0; i < calls.length; i++) {
        int next = stepUncached(state, calls[i]);
        behaviour[i] = next == state ? SAME : next;
      }
      boolean fresh = tried.add(IntBuffer.wrap(behaviour));
      bytes += fresh ? STATE_BYTES + (long) Integer.BYTES * calls.length : 0;
      if (isSpent() || bytes > bytesMax || (fresh && mayHold(state))) {
        return false;
      }
    }
    return true;
  }

  private long configurationBytes() {
    return entered.size() * (CONFIGURATION_BYTES + ops.length / (long) Byte.SIZE);
  }

  private int[] distinctCalls(int[] of) {
    return Arrays.stream(of).map(history::callOf).distinct().toArray();
  }

  /** Searches with a stack of its own; true if an order was found, or the bound was reached. */
  private boolean mayHold(int initial) {
    List<Configuration> stack = new ArrayList<>();
    push(stack, initial, new BitSet());
    while (!stack.isEmpty()) {
      Configuration at = stack.removeLast();
      int earliest = earliestReturn(at.placed());
      if (earliest == History.NEVER || isSpent() || configurationBytes() > bytesMax) {
        return true;
      }
      int latest = latestInvocation(at.placed());
      for (int i = ops.length - 1; i >= 0; i--) {
        boolean mayComeNext =
            !at.placed().get(i)
                && history.invokedAt(ops[i]) < earliest
                && history.returnedAt(ops[i]) > latest
                && !isRepeated(i, at.placed());
        int next = mayComeNext ? step(at.state(), history.callOf(ops[i])) : REFUSED;
        if (next != REFUSED && (required[i] || next != at.state())) {
          BitSet placed = (BitSet) at.placed().clone();
          placed.set(i);
          push(stack, next, placed);
        }
      }
    }
    return false;
  }

  /** Places legal required observations greedily, unless an optional operation could precede. */
  private void push(List<Configuration> stack, int state, BitSet placed) {
    boolean again = true;
    while (again) {
      again = false;
      int bound = Math.min(earliestReturn(placed), earliestOptionalReturn(placed));
      for (int i = 0; i < ops.length; i++) {
        int call = history.callOf(ops[i]);
        if (required[i]
            && !placed.get(i)
            && history.invokedAt(ops[i]) < bound
            && roleOf(call) == Role.OBSERVATION
            && step(state, call) == state) {
          placed.set(i);
          again = true;
        }
      }
    }
    Configuration reached = new Configuration(state, placed);
    if (entered.add(reached)) {
      stack.add(reached);
    }
  }

  private int earliestOptionalReturn(BitSet placed) {
    int latest = latestInvocation(placed);
    int earliest = History.NEVER;
    for (int i = 0; i < ops.length; i++) {
      int returned = history.returnedAt(ops[i]);
      if (!required[i] && !placed.get(i) && returned > latest) {
        earliest = Math.min(earliest, returned);
      }
    }
    return earliest;
  }

  /** What returned before this place can no longer take effect. */
  private int latestInvocation(BitSet placed) {
    int latest = -1;
    for (int i = placed.nextSetBit(0); i >= 0; i = placed.nextSetBit(i + 1)) {
      latest = Math.max(latest, history.invokedAt(ops[i]));
    }
    return latest;
  }

  private int earliestReturn(BitSet placed) {
    int earliest = History.NEVER;
    for (int i = 0; i < ops.length; i++) {
      if (required[i] && !placed.get(i)) {
        earliest = Math.min(earliest, history.returnedAt(ops[i]));
      }
    }
    return earliest;
  }

  /** Equal calls that outlast the window are interchangeable, so the first invoked goes first. */
  private boolean isRepeated(int i, BitSet placed) {
    if (history.returnedAt(ops[i]) <= last) {
      return false;
    }
    for (int j = 0; j < i; j++) {
      boolean same =
          history.callOf(ops[j]) == history.callOf(ops[i]) && history.returnedAt(ops[j]) > last;
      if (same && !placed.get(j)) {
        return true;
      }
    }
    return false;
  }

  /** All states that the part's calls lead to, in any order; 0 if there are too many. */
  private int close() {
    int[] calls = distinctCalls(operations);
    int[] updates = Arrays.stream(calls).filter(call -> roleOf(call) == Role.UPDATE).toArray();
    for (int call : calls) {
      if (roleOf(call) == Role.OVERWRITE) {
        stepUncached(0, call);
      }
    }
    for (int state = 0; state < states.size(); state++) {
      for (int call : updates) {
        stepUncached(state, call);
        if (areTooMany() || isSpent()) {
          return 0;
        }
      }
      if ((long) state * updates.length > STEPS_MAX) {
        return 0;
      }
    }
    return areTooMany() ? 0 : states.size();
  }

  private boolean areTooMany() {
    return states.size() > statesMax || stateBytes > bytesMax;
  }

  private Role roleOf(int call) {
    return model.role(history.calls().get(call));
  }

  private int step(int state, int call) {
    long where = (long) state << Integer.SIZE | call;
    Integer known = steps.get(where);
    if (known != null) {
      return known;
    }
    S next = model.step(states.get(state), history.calls().get(call));
    int number = next == null ? REFUSED : mergedNumber(next);
    steps.put(where, number);
    return number;
  }

  private int stepUncached(int state, int call) {
    S next = model.step(states.get(state), history.calls().get(call));
    return next == null ? REFUSED : number(next);
  }

  private int mergedNumber(S state) {
    int group = reads == null ? AppendModel.Reads.READ : reads.group(state);
    return group == AppendModel.Reads.READ
        ? number(state)
        : numberOfGroup.computeIfAbsent(group, _ -> number(state));
  }

  private int number(S state) {
    Integer known = numbers.putIfAbsent(new Boxed<>(model, state), states.size());
    if (known != null) {
      return known;
    }
    states.add(state);
    stateBytes += STATE_BYTES + model.footprintBytes(state);
    return states.size() - 1;
  }

  private boolean isSpent() {
    if ((++polls & POLL_MASK) == 0) {
      spent |= meter.expired() != null;
    }
    return spent;
  }
}
