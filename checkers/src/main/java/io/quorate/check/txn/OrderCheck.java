package io.quorate.check.txn;

import io.quorate.check.engine.BudgetMeter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether transactions have an order that satisfies a level. An acyclic dependency graph
 * does not prove this, because reads reveal only part of the version order.
 */
final class OrderCheck {
  private static final long NO_LIMIT = Long.MAX_VALUE;

  /** The step limit for optional searches: shortcuts and counterexample shrinking. */
  private static final long TRIAL_STEPS_MAX = 200_000;

  private static final long TRIAL_STEPS_EACH = 16;

  private static final long SHRINKING_STEPS_MAX = 10_000_000;

  private static final int SHOWN_MAX = 12;

  private final TxnTable txns;
  private final OrderRequirement required;
  private final BudgetMeter meter;
  private final ReadWriteSets sets;

  OrderCheck(TxnTable txns, OrderRequirement required, BudgetMeter meter) {
    this.txns = txns;
    this.required = required;
    this.meter = meter;
    this.sets = new ReadWriteSets(txns, meter);
  }

  /** Decides exactly whether all committed transactions can be ordered. */
  boolean exists(Graph graph) {
    int[] all = all();
    if (isQuicklyFound(all, graph)) {
      return true;
    }
    Precedence precedence = precedence(all, required, graph);
    if (precedence == null) {
      return false;
    }
    long stepsMax = Math.max(TRIAL_STEPS_MAX, TRIAL_STEPS_EACH * all.length);
    for (OrderRequirement stronger : required.stronger()) {
      if (search(all, stronger, graph, stepsMax) == OrderSearch.Result.FOUND) {
        return true;
      }
    }
    return OrderSearch.run(sets, all, precedence, NO_LIMIT) == OrderSearch.Result.FOUND;
  }

  /** A shortcut: looks for a real-time order without saturating the graph first. */
  private boolean isQuicklyFound(int[] all, Graph graph) {
    long taken = meter.reserved();
    Precedence precedence =
        known(all, new OrderRequirement(false, Edges.REALTIME, required.broken()), graph);
    boolean found =
        VersionZones.add(sets, all, precedence)
            && OrderSearch.run(sets, all, precedence, TRIAL_STEPS_EACH * all.length)
                == OrderSearch.Result.FOUND;
    meter.release(meter.reserved() - taken);
    return found;
  }

  /** Whether some read needs a writer outside the history. */
  boolean needsExternalWrites() {
    return sets.needsExternalWrites();
  }

  /** Searches and then releases its memory. The graph is null for a subset of the history. */
  private OrderSearch.Result search(
      int[] operations, OrderRequirement asked, @Nullable Graph graph, long stepsMax) {
    long taken = meter.reserved();
    Precedence precedence = precedence(operations, asked, graph);
    OrderSearch.Result result =
        precedence == null
            ? OrderSearch.Result.NONE
            : OrderSearch.run(sets, operations, precedence, stepsMax);
    meter.release(meter.reserved() - taken);
    return result;
  }

  /** Reports the anomaly with a small set of transactions that cannot be ordered. */
  void report(Descriptions words, AnomalyCollector findings) {
    List<Integer> few = Arrays.stream(all()).boxed().toList();
    try {
      few = shrunk(few);
    } catch (BudgetMeter.Exhausted spent) {
      // The verdict holds even if the counterexample is not minimal.
    }
    boolean many = few.size() > SHOWN_MAX;
    findings.add(
        required.broken(),
        few,
        String.format(
            "no order of %s %s transactions%s explains what they read%s%s",
            many ? "all" : "these",
            few.size(),
            words.kept(required.session()),
            words.list(many ? few.subList(0, SHOWN_MAX) : few),
            many ? "\n  ..." : ""));
  }

  private int[] all() {
    return IntStream.range(0, txns.steps.length)
        .filter(op -> sets.isCertain(op) || sets.isPossible(op))
        .toArray();
  }

  /** Returns the saturated precedence graph, or null if it has a cycle. */
  private @Nullable Precedence precedence(
      int[] operations, OrderRequirement asked, @Nullable Graph graph) {
    Precedence precedence = known(operations, asked, graph);
    boolean possible = Saturation.complete(sets, operations, precedence, asked.snapshot());
    return possible ? precedence : null;
  }

  private Precedence known(int[] operations, OrderRequirement asked, @Nullable Graph graph) {
    Precedence precedence = new Precedence(sets, operations, txns.steps.length, asked.snapshot());
    switch (asked.session()) {
      case Edges.PROCESS -> SessionOrder.ofProcesses(txns.history, operations, precedence::follow);
      case Edges.REALTIME -> SessionOrder.ofRealTime(txns.history, operations, precedence::follow);
      default -> {}
    }
    if (graph != null) {
      precedence.addAll(graph, Edges.WW | Edges.WR | Edges.RW);
    }
    return precedence;
  }

  /** Delta debugging: removes ever smaller chunks while no order exists. */
  private List<Integer> shrunk(List<Integer> operations) {
    if (txns.ambiguousVersions() > 0) {
      return operations;
    }
    long stepsMax = meter.steps() + SHRINKING_STEPS_MAX;
    List<Integer> kept = operations;
    for (int piece = (kept.size() + 1) / 2; piece > 0; piece /= 2) {
      int at = 0;
      while (at < kept.size() && meter.steps() < stepsMax) {
        List<Integer> rest = new ArrayList<>(kept.subList(0, at));
        rest.addAll(kept.subList(Math.min(kept.size(), at + piece), kept.size()));
        List<Integer> fewer = withWriters(rest);
        if (fewer.size() < kept.size() && hasNone(fewer)) {
          kept = fewer;
        } else {
          at += piece;
        }
      }
    }
    return kept;
  }

  /** Adds, transitively, the writers of all values that these transactions read. */
  private List<Integer> withWriters(List<Integer> operations) {
    Set<Integer> all = new HashSet<>(operations);
    List<Integer> open = new ArrayList<>(operations);
    while (!open.isEmpty()) {
      for (MicroOp step : txns.steps[open.removeLast()]) {
        int[] seen = step.list != null ? step.list : new int[] {step.version};
        for (int version : step.writes() ? new int[0] : seen) {
          meter.step();
          int writer = version < 0 ? TxnTable.NOBODY : txns.committedWriter(version);
          if (writer != TxnTable.NOBODY && all.add(writer)) {
            open.add(writer);
          }
        }
      }
    }
    return all.stream().sorted().toList();
  }

  private boolean hasNone(List<Integer> operations) {
    int[] few = operations.stream().mapToInt(op -> op).toArray();
    return search(few, required, null, TRIAL_STEPS_MAX) == OrderSearch.Result.NONE;
  }
}
