package io.quorate.check.txn;

import io.quorate.check.engine.BudgetMeter;
import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import io.quorate.check.txn.Transactions.Tally;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks transactions by building their dependency graph. */
final class DependencyCheck {
  private final TxnTable txns;
  private final Terms terms;
  private final AnomalyCollector findings;
  private final BudgetMeter meter;
  private final Edges edges;

  DependencyCheck(
      History history,
      Workload workload,
      Terms terms,
      AnomalyCollector findings,
      BudgetMeter meter) {
    this.txns = new TxnTable(history, workload, terms, meter);
    this.terms = terms;
    this.findings = findings;
    this.meter = meter;
    this.edges = new Edges(history.size(), meter);
  }

  Tally run() {
    if (txns.workload == Workload.LIST_APPEND) {
      new ListAppend(txns, edges, findings, meter).infer();
    } else {
      new RwRegister(txns, terms, edges, findings, meter).infer();
    }
    if (txns.initials().areInferred()) {
      findings.remark(InitialValues.REMARK);
    }
    if (txns.ambiguousVersions() > 0) {
      findings.remark(
          txns.ambiguousVersions()
              + " values were written to the same key more than once, so their reads cannot be"
              + " matched to a write; nothing was inferred from them");
    }
    History history = txns.history;
    int[] committed = IntStream.range(0, history.size()).filter(txns::isCommitted).toArray();
    SessionOrder.ofProcesses(history, committed, order(Edges.PROCESS));
    SessionOrder.ofRealTime(history, committed, order(Edges.REALTIME));
    Graph graph = new Graph(history.size(), edges, meter);
    CycleSearch.run(graph, new Descriptions(txns), findings, meter);
    if (committed.length == 0) {
      findings.remark("no transaction committed, so there is nothing to check");
    }
    Boolean explained = findings.isRuledOut(terms.level()) ? Boolean.FALSE : explained(graph);
    boolean proven = Boolean.TRUE.equals(explained);
    boolean conclusive = explained != null && (proven || !dependsOnInitialValues());
    return new Tally(committed.length, edges.dependencies(), proven, conclusive);
  }

  /**
   * Whether the history passes only if values that may be initial ones are external writes. Without
   * real time more values may be initial, and a doubt at that weaker level also applies to this
   * one.
   */
  private boolean dependsOnInitialValues() {
    if (findings.isRuledOut(terms.level())) {
      return false;
    }
    Terms weaker = terms.withLevel(withoutRealTime(terms.level()));
    if (failsWith(txns.initials(), terms)) {
      return true;
    }
    return txns.initials().hasLateCandidates()
        && failsWith(new TxnTable(txns.history, txns.workload, weaker, meter).initials(), weaker);
  }

  private static Level withoutRealTime(Level level) {
    return switch (level) {
      case STRICT_SERIALIZABLE -> Level.SERIALIZABLE;
      case STRONG_SNAPSHOT_ISOLATION -> Level.SNAPSHOT_ISOLATION;
      default -> level;
    };
  }

  private boolean failsWith(InitialValues candidates, Terms tried) {
    if (!candidates.areUncertain()) {
      return false;
    }
    Object initial = candidates.shown();
    AnomalyCollector other = new AnomalyCollector(txns.history);
    new DependencyCheck(txns.history, txns.workload, tried.withInitial(initial), other, meter)
        .run();
    if (other.isRuledOut(tried.level())) {
      findings.remark(
          "the history is invalid if the keys began with "
              + Edn.print(initial)
              + "; pass that as --initial, or --initial nil if they began with nil");
    }
    return other.isRuledOut(tried.level());
  }

  /**
   * Whether an order explains all reads; reports an anomaly if the level requires one in vain.
   * Returns null if the level requires none and duplicate writes hide dependencies.
   */
  private @Nullable Boolean explained(Graph graph) {
    if (SerialReplay.explains(txns, graph, terms.level(), meter)) {
      return true;
    }
    OrderRequirement required = OrderRequirement.of(terms.level());
    if (required != null) {
      OrderCheck check = new OrderCheck(txns, required, meter);
      boolean exists = check.exists(graph);
      if (!exists) {
        check.report(new Descriptions(txns), findings);
      }
      return exists && !check.needsExternalWrites();
    }
    return txns.ambiguousVersions() > 0 ? null : Boolean.FALSE;
  }

  private SessionOrder.PairSink order(int kind) {
    return (earlier, later) -> edges.add(earlier, later, kind, Edges.NONE, Edges.NONE);
  }
}
