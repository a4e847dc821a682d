package io.quorate.sim.nodes;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.trace.TraceEvent;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Where the nodes listen. In some runs a node that restarts may do so on another port; the others
 * then have its old address until they restart with a new file, or the operator calls {@code add}.
 * In some runs the cluster has a name, or gets one a node at a time.
 */
final class NodeAddresses {

  private static final int RUNS_ONE_IN = 3;

  private enum Naming {
    NEVER,
    ALWAYS,
    GRADUALLY
  }

  private final ClusterContext context;
  private final SeededRandom names;
  private final Naming naming;
  private final Set<Integer> named = new TreeSet<>();
  private final SeededRandom random;
  private final boolean mayMove;
  private final Map<Integer, Integer> moves = new TreeMap<>();
  private final Set<Integer> unrecorded = new TreeSet<>();

  NodeAddresses(ClusterContext context) {
    this.context = context;
    this.random = context.random().split("addresses");
    this.mayMove = random.nextInt(RUNS_ONE_IN) == 0;
    this.names = context.random().split("cluster names");
    this.naming = Naming.values()[names.nextInt(Naming.values().length)];
  }

  /** The cluster name in the file of a node that starts now; null for none. */
  @Nullable String clusterName(int id) {
    if (naming == Naming.ALWAYS || (naming == Naming.GRADUALLY && names.nextBoolean())) {
      named.add(id);
    }
    return named.contains(id) ? "trial" : null;
  }

  String of(int id) {
    return context.host(id).host().ip() + ":" + (NodeNetwork.PORT + moves.getOrDefault(id, 0));
  }

  void perhapsMove(int id, String name) {
    if (mayMove && random.nextInt(2) == 0) {
      moves.merge(id, 1, Integer::sum);
      unrecorded.add(id);
      context.log(name, TraceEvent.Kind.NOTE, () -> "moves to " + of(id));
    }
  }

  /** True if the node has moved since the group last accepted its address. */
  boolean isUnrecorded(int id) {
    return unrecorded.contains(id);
  }

  void recorded(int id, String address) {
    if (address.equals(of(id))) {
      unrecorded.remove(id);
    }
  }
}
