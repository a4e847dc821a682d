package io.quorate.check.txn;

import io.quorate.check.engine.BudgetMeter;
import java.util.Arrays;

/**
 * Finds strongly connected components over selected edge kinds, by an iterative form of Tarjan's
 * algorithm ("Depth-first search and linear graph algorithms", 1972).
 *
 * <p>With {@code apart}, each node has two states. The one entered by an rw edge cannot be left by
 * another, so only cycles without adjacent anti-dependencies remain.
 */
final class StrongComponents {
  static final int NONE = -1;

  private static final int BYTES_PER_STATE = 20;

  private final Graph graph;
  private final int kinds;
  private final boolean apart;
  private final BudgetMeter meter;
  private final int states;
  private final int[] index;
  private final int[] low;
  private final int[] nextEdge;
  private final int[] open;
  private final int[] path;
  private int openSize;
  private int pathSize;
  private int indexes;

  /** The component of each state, {@link #NONE} for those on no cycle. */
  private final int[] component;

  private int count;

  private StrongComponents(Graph graph, int kinds, boolean apart, BudgetMeter meter) {
    this.graph = graph;
    this.kinds = kinds | Edges.LINK;
    this.apart = apart;
    this.meter = meter;
    this.states = apart ? 2 * graph.nodes : graph.nodes;
    meter.reserve((long) BYTES_PER_STATE * states);
    this.index = new int[states];
    this.low = new int[states];
    this.nextEdge = new int[states];
    this.open = new int[states];
    this.path = new int[states];
    this.component = new int[states];
    Arrays.fill(component, NONE);
  }

  static StrongComponents of(Graph graph, int kinds, BudgetMeter meter) {
    return new StrongComponents(graph, kinds, false, meter).find();
  }

  /** The components by edges of these kinds in which no two anti-dependencies follow each other. */
  static StrongComponents apart(Graph graph, int kinds, BudgetMeter meter) {
    return new StrongComponents(graph, kinds, true, meter).find();
  }

  int count() {
    return count;
  }

  /** The component of a node; with {@code apart}, as it is entered otherwise than by rw. */
  int of(int node) {
    return component[node];
  }

  /** The component of a state: of a node, or with {@code apart} of one as it is entered by rw. */
  int ofState(int state) {
    return component[state];
  }

  /** Whether both ends of an edge are in one component, as a cycle through the edge needs. */
  boolean holds(int edge) {
    if ((graph.kind[edge] & kinds) == 0) {
      return false;
    }
    int from = graph.from[edge];
    if (!apart) {
      return component[from] != NONE && component[from] == component[graph.to[edge]];
    }
    int entered = from + graph.nodes;
    boolean rw = graph.kind[edge] == Edges.RW;
    return same(from, target(from, edge)) || (!rw && same(entered, target(entered, edge)));
  }

  int ofEdge(int edge) {
    int from = graph.from[edge];
    boolean plain = !apart || same(from, target(from, edge));
    return component[plain ? from : from + graph.nodes];
  }

  private boolean same(int a, int b) {
    return component[a] != NONE && component[a] == component[b];
  }

  private StrongComponents find() {
    for (int root = 0; root < states; root++) {
      if (index[root] == 0) {
        enter(root);
        run();
      }
    }
    meter.release((long) BYTES_PER_STATE / 2 * states);
    return this;
  }

  private void run() {
    while (pathSize > 0) {
      meter.step();
      int state = path[pathSize - 1];
      int node = node(state);
      if (nextEdge[state] < graph.first[node + 1]) {
        follow(state, nextEdge[state]++);
      } else {
        leave(state);
      }
    }
  }

  private void follow(int state, int edge) {
    boolean usable = (graph.kind[edge] & kinds) != 0;
    if (!usable || (apart && state >= graph.nodes && graph.kind[edge] == Edges.RW)) {
      return;
    }
    int next = target(state, edge);
    if (index[next] == 0) {
      enter(next);
    } else if (index[next] > 0) {
      low[state] = Math.min(low[state], index[next]);
    }
  }

  /** An edge out of a junction inherits the kind of the edge into it. */
  private int target(int state, int edge) {
    if (!apart) {
      return graph.to[edge];
    }
    boolean rw =
        switch (graph.kind[edge]) {
          case Edges.RW -> true;
          case Edges.LINK -> state >= graph.nodes;
          default -> false;
        };
    return rw ? graph.to[edge] + graph.nodes : graph.to[edge];
  }

  private int node(int state) {
    return state >= graph.nodes ? state - graph.nodes : state;
  }

  private void enter(int state) {
    index[state] = ++indexes;
    low[state] = indexes;
    nextEdge[state] = graph.first[node(state)];
    open[openSize++] = state;
    path[pathSize++] = state;
  }

  private void leave(int state) {
    pathSize--;
    if (pathSize > 0) {
      int parent = path[pathSize - 1];
      low[parent] = Math.min(low[parent], low[state]);
    }
    if (low[state] != index[state]) {
      return;
    }
    boolean cyclic = open[openSize - 1] != state;
    int last;
    do {
      last = open[--openSize];
      index[last] = -1;
      component[last] = cyclic ? count : NONE;
    } while (last != state);
    count += cyclic ? 1 : 0;
  }
}
