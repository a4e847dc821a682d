package io.quorate.check.txn;

import io.quorate.check.collect.IntList;
import io.quorate.check.engine.BudgetMeter;
import java.util.Arrays;
import java.util.PriorityQueue;

/**
 * Replays committed transactions in one topological order. Success proves serializability; failure
 * proves nothing, because another order may work.
 */
record SerialReplay(TxnTable txns, Graph graph, int kinds, BudgetMeter meter) {
  private static final int BYTES_PER_NODE = 40;

  /** Whether such an order was found; for weaker levels, one that is serializable. */
  static boolean explains(TxnTable txns, Graph graph, Level level, BudgetMeter meter) {
    OrderRequirement required = OrderRequirement.of(level);
    int order = required == null ? 0 : required.session();
    int kinds = Edges.WW | Edges.WR | Edges.RW | Edges.LINK | order;
    SerialReplay replay = new SerialReplay(txns, graph, kinds, meter);
    int[] nodes = replay.order();
    return nodes.length == graph.nodes && replay.run(nodes);
  }

  /** Sorts topologically, earliest return first. The result is incomplete if there is a cycle. */
  private int[] order() {
    meter.reserve((long) BYTES_PER_NODE * graph.nodes);
    int[] open = new int[graph.nodes];
    for (int edge = 0; edge < graph.to.length; edge++) {
      open[graph.to[edge]] += (graph.kind[edge] & kinds) != 0 ? 1 : 0;
    }
    PriorityQueue<Long> ready = new PriorityQueue<>();
    for (int node = 0; node < graph.nodes; node++) {
      if (open[node] == 0) {
        ready.add(rank(node));
      }
    }
    int[] nodes = new int[graph.nodes];
    int size = 0;
    while (!ready.isEmpty()) {
      int node = ready.remove().intValue();
      nodes[size++] = node;
      for (int edge = graph.first[node]; edge < graph.first[node + 1]; edge++) {
        meter.step();
        if ((graph.kind[edge] & kinds) != 0 && --open[graph.to[edge]] == 0) {
          ready.add(rank(graph.to[edge]));
        }
      }
    }
    return Arrays.copyOf(nodes, size);
  }

  private long rank(int node) {
    long when = graph.isJunction(node) ? 0 : txns.history.returnedAt(node);
    return when << Integer.SIZE | node;
  }

  private boolean run(int[] nodes) {
    boolean lists = txns.workload == Workload.LIST_APPEND;
    IntList[] contents = new IntList[txns.keys.size()];
    int[] held = new int[contents.length];
    Arrays.fill(held, MicroOp.INITIAL);
    for (int node : nodes) {
      if (graph.isJunction(node) || !txns.isCommitted(node)) {
        continue;
      }
      for (MicroOp step : txns.steps[node]) {
        meter.step();
        boolean agrees = lists ? list(step, contents) : register(step, held);
        if (!agrees) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean register(MicroOp step, int[] held) {
    if (step.writes()) {
      held[step.key] = txns.isInitial(step.version) ? MicroOp.INITIAL : step.version;
      return true;
    }
    return held[step.key] == step.version;
  }

  private boolean list(MicroOp step, IntList[] contents) {
    if (contents[step.key] == null) {
      contents[step.key] = new IntList(0);
    }
    if (!step.writes()) {
      return contents[step.key].contentEquals(step.elements());
    }
    meter.reserve(Integer.BYTES);
    contents[step.key].add(step.version);
    return true;
  }
}
