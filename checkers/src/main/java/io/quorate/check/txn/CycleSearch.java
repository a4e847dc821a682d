package io.quorate.check.txn;

import io.quorate.check.collect.Indexes;
import io.quorate.check.engine.BudgetMeter;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds and classifies dependency cycles. Components decide in linear time whether a class occurs.
 * Each component is reported once, with its most severe class and the shortest such cycle found
 * within {@link #WORK_MAX} edges. Process and real-time edges are considered only if they can rule
 * out another level.
 */
final class CycleSearch {
  private static final long WORK_MAX = 20_000_000;
  private static final long WORK_TOTAL = 100_000_000;

  /** Cycles longer than this are not minimized. */
  private static final int LONGEST = 64;

  private enum Shape {
    WRITES(Edges.WW, Edges.WW, false),
    READS(Edges.WW | Edges.WR, Edges.WR, false),
    APART(Edges.WW | Edges.WR | Edges.RW, Edges.RW, true),
    ANY(Edges.WW | Edges.WR | Edges.RW, Edges.RW, false);

    private final int kinds;

    /** The edge kind that distinguishes this shape from more severe ones. */
    private final int essential;

    private final boolean apart;

    Shape(int kinds, int essential, boolean apart) {
      this.kinds = kinds;
      this.essential = essential;
      this.apart = apart;
    }
  }

  private static final int DEPENDENCIES = Edges.WW | Edges.WR | Edges.RW;

  private final Graph graph;
  private final Descriptions words;
  private final AnomalyCollector findings;
  private final BudgetMeter meter;
  private final ShortestCycle cycles;
  private long workOfEach;

  private CycleSearch(
      Graph graph,
      StrongComponents all,
      Descriptions words,
      AnomalyCollector findings,
      BudgetMeter meter) {
    this.graph = graph;
    this.words = words;
    this.findings = findings;
    this.meter = meter;
    this.cycles = new ShortestCycle(graph, all, meter);
  }

  static void run(Graph graph, Descriptions words, AnomalyCollector findings, BudgetMeter meter) {
    int all = DEPENDENCIES | Edges.PROCESS | Edges.REALTIME;
    StrongComponents components = StrongComponents.of(graph, all, meter);
    if (components.count() == 0) {
      return;
    }
    CycleSearch search = new CycleSearch(graph, components, words, findings, meter);
    search.plain();
    search.with(
        Edges.PROCESS, Level.STRONG_SESSION_SNAPSHOT_ISOLATION, Level.STRONG_SESSION_SERIALIZABLE);
    search.with(Edges.REALTIME, Level.STRONG_SNAPSHOT_ISOLATION, Level.STRICT_SERIALIZABLE);
  }

  private void plain() {
    StrongComponents whole = StrongComponents.of(graph, DEPENDENCIES, meter);
    if (whole.count() == 0) {
      return;
    }
    Set<Integer> named = new HashSet<>();
    for (Shape shape : Shape.values()) {
      name(shape, 0, whole, named);
    }
  }

  /** Looks for cycles with session edges, unless both levels are already ruled out. */
  private void with(int session, Level snapshot, Level serializable) {
    if (findings.isRuledOut(serializable) && findings.isRuledOut(snapshot)) {
      return;
    }
    StrongComponents whole = StrongComponents.of(graph, DEPENDENCIES | session, meter);
    if (whole.count() == 0) {
      return;
    }
    Set<Integer> named = new HashSet<>();
    if (!findings.isRuledOut(snapshot)) {
      name(Shape.WRITES, session, whole, named);
      name(Shape.READS, session, whole, named);
      name(Shape.APART, session, whole, named);
    }
    if (!findings.isRuledOut(serializable)) {
      name(Shape.ANY, session, whole, named);
    }
  }

  /** Reports one cycle of this shape for each component not yet reported. */
  private void name(Shape shape, int session, StrongComponents whole, Set<Integer> named) {
    int kinds = shape.kinds | session;
    StrongComponents parts =
        shape.apart
            ? StrongComponents.apart(graph, kinds, meter)
            : StrongComponents.of(graph, kinds, meter);
    if (parts.count() == 0) {
      return;
    }
    cycles.within(parts);
    workOfEach = Math.min(WORK_MAX, WORK_TOTAL / parts.count());
    int[] essential = essentialEdges(parts, shape);
    for (int at = 0; at < essential.length; ) {
      int part = parts.ofEdge(essential[at]);
      int end = at;
      while (end < essential.length && parts.ofEdge(essential[end]) == part) {
        end++;
      }
      if (named.add(whole.of(graph.from[essential[at]]))) {
        findings.add(shortest(essential, at, end, kinds, shape).anomaly(words));
      }
      at = end;
    }
  }

  /** The edges on cycles that are of the essential kind, sorted by component. */
  private int[] essentialEdges(StrongComponents parts, Shape shape) {
    long bytes = (long) Long.BYTES * graph.to.length;
    meter.poll();
    meter.require(bytes);
    return Indexes.sorted(
        graph.to.length, e -> graph.kind[e] == shape.essential && parts.holds(e), parts::ofEdge);
  }

  private Cycle shortest(int[] edges, int from, int end, int kinds, Shape shape) {
    Cycle best = null;
    if (shape == Shape.APART) {
      best = deepened(edges, from, end, kinds & ~Edges.RW, true);
    }
    if (best == null) {
      best = deepened(edges, from, end, kinds, shape.apart);
    }
    return best != null ? best : any(edges[from], kinds, shape);
  }

  /** Iterative deepening, so that the first cycle found is a shortest one. */
  private @Nullable Cycle deepened(int[] edges, int from, int end, int kinds, boolean apart) {
    long workMax = cycles.work() + workOfEach;
    for (int steps = 2; steps < LONGEST; steps += 1 + steps / 4) {
      Cycle best = null;
      for (int i = from; i < end && cycles.work() < workMax; i++) {
        int below = best == null ? steps + 1 : best.size();
        List<Integer> way = cycles.cycle(edges[i], kinds, apart, below);
        best = way == null ? best : Cycle.of(graph, way);
      }
      if (best != null || cycles.work() >= workMax) {
        return best;
      }
    }
    return null;
  }

  /** An edge within a component is on a cycle. */
  private Cycle any(int edge, int kinds, Shape shape) {
    List<Integer> way = cycles.cycle(edge, kinds, shape.apart, Integer.MAX_VALUE);
    if (way == null) {
      throw new AssertionError("an edge within a component is on no cycle");
    }
    return Cycle.of(graph, way);
  }
}
