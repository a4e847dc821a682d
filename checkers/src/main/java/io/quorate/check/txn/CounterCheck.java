package io.quorate.check.txn;

import io.quorate.check.engine.BudgetMeter;
import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Outcome;
import io.quorate.check.txn.Transactions.Tally;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Jepsen's counter check: starting from 0, each read must lie within the bounds that held while it
 * was pending. An increment raises the upper bound when invoked and the lower bound when it
 * returns. Decrements, which Jepsen does not support, do the reverse. Failed calls do not count.
 */
final class CounterCheck {
  private static final class Bounds {
    private long lower;
    private long upper;

    Bounds(long lower, long upper) {
      this.lower = lower;
      this.upper = upper;
    }
  }

  private static final int BYTES_PER_OPERATION = 32;
  private static final String CALLS = "add n, read, with sums of 64 bits";

  private final History history;
  private final KeyGroup group;
  private final AnomalyCollector findings;
  private final BudgetMeter meter;
  private final Map<Integer, Bounds> bounds = new LinkedHashMap<>();
  private long least;
  private long most;

  CounterCheck(History history, KeyGroup group, AnomalyCollector findings, BudgetMeter meter) {
    this.history = history;
    this.group = group;
    this.findings = findings;
    this.meter = meter;
  }

  Tally run() {
    int reads = 0;
    for (long event : events()) {
      meter.step();
      int op = (int) event >> 1;
      boolean returned = (event & 1) == 1;
      Call call = history.call(op);
      switch (call.f()) {
        case "add" -> add(op, call, returned);
        case "read" -> {
          if (call.outcome() == Outcome.OK && !returned) {
            bounds.put(op, new Bounds(least, most));
          } else if (call.outcome() == Outcome.OK) {
            read(op, call);
            reads++;
          }
        }
        default -> throw mismatch(op);
      }
    }

    return new Tally(reads, 0, false, true);
  }

  /** Returns sorted events, each packed as position, operation and a completion bit. */
  private long[] events() {
    meter.reserve((long) BYTES_PER_OPERATION * group.operations().size());
    long[] events = new long[2 * group.operations().size()];
    int size = 0;
    for (int op : group.operations()) {
      events[size++] = (long) history.invokedAt(op) << Integer.SIZE | (long) op << 1;
      if (history.returnedAt(op) != History.NEVER) {
        events[size++] = (long) history.returnedAt(op) << Integer.SIZE | (long) op << 1 | 1;
      }
    }
    Arrays.sort(events, 0, size);
    return Arrays.copyOf(events, size);
  }

  private void add(int op, Call call, boolean returned) {
    if (!(call.input() instanceof Long n)) {
      throw mismatch(op);
    }
    if (call.outcome() == Outcome.FAIL || Boolean.FALSE.equals(call.output())) {
      return;
    }
    if (returned == n >= 0) {
      least = sum(op, least, n);
    } else {
      most = sum(op, most, n);
    }
    for (Bounds read : bounds.values()) {
      read.lower = Math.min(read.lower, least);
      read.upper = Math.max(read.upper, most);
    }
  }

  private long sum(int op, long a, long b) {
    try {
      return Math.addExact(a, b);
    } catch (ArithmeticException _) {
      throw mismatch(op);
    }
  }

  private void read(int op, Call call) {
    if (!(call.output() instanceof Long seen)) {
      throw mismatch(op);
    }
    Bounds possible = Objects.requireNonNull(bounds.remove(op));
    if (seen < possible.lower || seen > possible.upper) {
      findings.report(
          AnomalyKind.OUT_OF_BOUNDS,
          List.of(op),
          String.format(
              "%s was read, but only %s to %s was possible", seen, possible.lower, possible.upper));
    }
  }

  private WorkloadMismatch mismatch(int op) {
    return new WorkloadMismatch(Workload.COUNTER, history.operation(op), CALLS);
  }
}
