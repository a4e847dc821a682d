package io.quorate.fabric.nodes;

import io.quorate.fabric.random.SeededRandom;
import io.quorate.fabric.trace.TraceEvent;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Where the nodes listen. In some runs a node that restarts may do so on another port; the others
 * then have its old address until they restart with a new file, or the operator calls {@code add}.
 */
final class NodeAddresses {

  private static final int RUNS_ONE_IN = 3;

  private final ClusterContext context;
  private final SeededRandom random;
  private final boolean mayMove;
  private final Map<Integer, Integer> moves = new TreeMap<>();
  private final Set<Integer> unrecorded = new TreeSet<>();

  NodeAddresses(ClusterContext context) {
    this.context = context;
    this.random = context.random().split("addresses");
    this.mayMove = random.nextInt(RUNS_ONE_IN) == 0;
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
