package io.quorate.check.txn;

import io.quorate.check.engine.BudgetMeter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Derives a register's version order from the user's {@link KeyOrder}. */
record VersionOrder(TxnTable txns, KeyOrder order, AnomalyCollector findings, BudgetMeter meter) {
  /** The first and last version of a key that a transaction accessed; negative if unknown. */
  record VersionSpan(int op, int first, int last) {
    boolean isKnown() {
      return first >= 0 && last >= 0;
    }
  }

  private record Pair(int before, int after, int earlier, int later) {}

  /** Emits ordered pairs of versions, or reports a cycle. Visits are in invocation order. */
  void forEachPair(List<VersionSpan> accesses, SessionOrder.PairSink sink) {
    List<VersionSpan> known = accesses.stream().filter(VersionSpan::isKnown).toList();
    if (order == KeyOrder.UNKNOWN || known.size() < 2) {
      return;
    }
    List<Pair> pairs = pairs(known);
    for (Pair pair : pairs) {
      if (txns.isInitial(pair.after())) {
        report(List.of(pair));
        return;
      }
    }
    pairs.removeIf(pair -> txns.isInitial(pair.before()));
    Pair contradiction = contradiction(pairs);
    if (contradiction != null) {
      report(cycle(pairs, contradiction));
      return;
    }
    for (Pair pair : pairs) {
      if (pair.earlier() != pair.later()) {
        sink.accept(pair.before(), pair.after());
      }
    }
  }

  private List<Pair> pairs(List<VersionSpan> accesses) {
    Map<Integer, VersionSpan> byOp = new HashMap<>();
    List<Pair> pairs = new ArrayList<>();
    for (VersionSpan access : accesses) {
      byOp.put(access.op(), access);
      add(pairs, access.first(), access.last(), access.op(), access.op());
    }
    int[] ops = accesses.stream().mapToInt(VersionSpan::op).toArray();
    SessionOrder.PairSink sink =
        (earlier, later) -> {
          VersionSpan a = byOp.get(earlier);
          VersionSpan b = byOp.get(later);
          if (a != null && b != null) {
            add(pairs, a.last(), b.first(), earlier, later);
          }
        };
    if (order == KeyOrder.LINEARIZABLE) {
      SessionOrder.ofRealTime(txns.history, ops, sink);
    } else {
      SessionOrder.ofProcesses(txns.history, ops, sink);
    }
    return pairs;
  }

  private void add(List<Pair> pairs, int before, int after, int earlier, int later) {
    meter.step();
    if (before != after) {
      pairs.add(new Pair(before, after, earlier, later));
    }
  }

  private @Nullable Pair contradiction(List<Pair> pairs) {
    Map<Integer, Integer> numbers = new HashMap<>();
    for (Pair pair : pairs) {
      numbers.putIfAbsent(pair.before(), numbers.size());
      numbers.putIfAbsent(pair.after(), numbers.size());
    }
    Edges edges = new Edges(numbers.size(), meter);
    for (Pair pair : pairs) {
      edges.add(
          numbers.getOrDefault(pair.before(), 0),
          numbers.getOrDefault(pair.after(), 0),
          Edges.WW,
          Edges.NONE,
          Edges.NONE);
    }
    StrongComponents cyclic =
        StrongComponents.of(new Graph(numbers.size(), edges, meter), Edges.WW, meter);
    for (Pair pair : pairs) {
      int component = cyclic.of(numbers.getOrDefault(pair.before(), 0));
      boolean inside =
          component != StrongComponents.NONE
              && component == cyclic.of(numbers.getOrDefault(pair.after(), 0));
      if (inside && pair.earlier() != pair.later()) {
        return pair;
      }
    }
    return null;
  }

  /** Returns the shortest cycle through the pair. */
  private List<Pair> cycle(List<Pair> pairs, Pair first) {
    Map<Integer, List<Pair>> from = new HashMap<>();
    for (Pair pair : pairs) {
      from.computeIfAbsent(pair.before(), version -> new ArrayList<>()).add(pair);
    }
    Map<Integer, Pair> reachedBy = new HashMap<>();
    reachedBy.put(first.after(), first);
    Deque<Integer> next = new ArrayDeque<>(List.of(first.after()));
    while (!reachedBy.containsKey(first.before())) {
      for (Pair pair : from.getOrDefault(next.remove(), List.of())) {
        meter.step();
        if (reachedBy.putIfAbsent(pair.after(), pair) == null) {
          next.add(pair.after());
        }
      }
    }
    Deque<Pair> cycle = new ArrayDeque<>();
    Pair last = reachedBy.get(first.before());
    while (last != null && !last.equals(first)) {
      cycle.addFirst(last);
      last = reachedBy.get(last.before());
    }
    cycle.addFirst(first);
    return List.copyOf(cycle);
  }

  private void report(List<Pair> cycle) {
    Set<Integer> operations = new LinkedHashSet<>();
    StringJoiner account = new StringJoiner("; ");
    for (Pair pair : cycle) {
      operations.add(pair.earlier());
      operations.add(pair.later());
      account.add(
          String.format(
              pair.earlier() == pair.later()
                  ? "T%s accessed %s and left %4$s"
                  : "T%s accessed %s before T%s accessed %s",
              pair.earlier(),
              txns.value(pair.before()),
              pair.later(),
              txns.value(pair.after())));
    }
    List<Integer> all = List.copyOf(operations);
    findings.report(
        AnomalyKind.CYCLIC_VERSIONS,
        all,
        String.format(
            "key %s is not %s as asserted: %s",
            txns.key(txns.keyOf(cycle.getFirst().before())),
            order == KeyOrder.LINEARIZABLE ? "linearizable" : "sequential",
            account));
  }
}
