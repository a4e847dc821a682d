package io.quorate.check.txn;

import io.quorate.check.engine.BudgetMeter;
import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import io.quorate.check.history.Outcome;
import io.quorate.check.txn.Transactions.Tally;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Jepsen's set check: the final read must contain every element added before it began, and only
 * elements whose addition was attempted. Without a read the verdict is unknown.
 */
record LastReadSet(History history, KeyGroup group, AnomalyCollector findings, BudgetMeter meter) {
  private static final long BYTES_PER_ELEMENT = 96;

  Tally run() {
    meter.reserve(BYTES_PER_ELEMENT * group.operations().size());
    int read = lastRead();
    if (read < 0) {
      findings.remark("no read returned, so the set" + group.named() + " cannot be checked");
      return new Tally(0, 0, false, false);
    }
    Set<@Nullable Object> tried = new HashSet<>();
    Map<@Nullable Object, Integer> added = new HashMap<>();
    for (int op : group.operations()) {
      meter.step();
      if (Elements.isAdd(history, op, Workload.SET)) {
        Object element = history.call(op).input();
        if (history.invokedAt(op) < history.returnedAt(read)) {
          tried.add(element);
        }
        if (isOk(op) && history.returnedAt(op) < history.invokedAt(read)) {
          added.putIfAbsent(element, op);
        }
      }
    }
    compare(read, tried, added);
    return new Tally(added.size() + 1, 0, false, true);
  }

  /** Returns the read that completed last, or -1. */
  private int lastRead() {
    int read = -1;
    for (int op : group.operations()) {
      meter.step();
      boolean reads = !Elements.isAdd(history, op, Workload.SET) && isOk(op);
      read = reads && isLater(op, read) ? op : read;
    }
    return read;
  }

  private boolean isOk(int op) {
    return history.call(op).outcome() == Outcome.OK;
  }

  private boolean isLater(int op, int read) {
    return read < 0 || history.returnedAt(op) > history.returnedAt(read);
  }

  private void compare(int read, Set<?> tried, Map<@Nullable Object, Integer> added) {
    Set<@Nullable Object> seen = new HashSet<>();
    for (Object element : Elements.seen(history, read, Workload.SET)) {
      meter.step();
      if (seen.add(element) && !tried.contains(element)) {
        findings.add(
            AnomalyKind.UNEXPECTED_ELEMENT,
            List.of(read),
            String.format(
                "the last read, T%s, has %s, which no client had tried to add",
                read, Edn.print(element)));
      }
    }
    for (int op : group.operations()) {
      meter.step();
      Object element = history.call(op).input();
      boolean first = Integer.valueOf(op).equals(added.get(element));
      if (first && Elements.isAdd(history, op, Workload.SET) && !seen.contains(element)) {
        findings.add(
            AnomalyKind.LOST_ELEMENT,
            List.of(op, read),
            String.format(
                "%s was added by T%s and is not in the last read, T%s%s",
                Edn.print(element), op, read, Descriptions.list(history, List.of(op))));
      }
    }
  }
}
