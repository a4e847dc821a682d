package io.quorate.check.txn;

import io.quorate.check.engine.BudgetMeter;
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
    txns.reportAssumptions(terms, findings);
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
    if (history.isOfCompletionsAlone()
        && Level.STRONG_SNAPSHOT_ISOLATION.andStronger().contains(terms.level())) {
      findings.assume(
          "the history has no invocations, so real time cannot be checked; record them, or pass"
              + " --level strong-session-"
              + (terms.level() == Level.STRICT_SERIALIZABLE
                  ? "serializable"
                  : "snapshot-isolation"));
    }
    Boolean explained = findings.isRuledOut(terms.level()) ? Boolean.FALSE : explained(graph);
    boolean proven = Boolean.TRUE.equals(explained);
    return new Tally(committed.length, edges.dependencies(), proven, explained != null);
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
