package io.quorate.sim.invariant;

import io.quorate.paxos.Effect;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.IntStream;

/** By node, the slot below which it has delivered everything. */
final class NextSlots {

  private long[] next = new long[0];

  void delivered(int node, Effect.Deliver delivery) {
    if (delivery.last()) {
      goesOn(node, delivery.nextSlot());
    }
  }

  void installed(int node, Effect.Installed installed) {
    goesOn(node, installed.slot());
  }

  /** Whoever has forgotten everything begins anew. */
  void started(int node) {
    goesOn(node, 0);
  }

  /** A restart has lost the deliveries from this slot on. */
  void resumed(int node, long nextSlot) {
    goesOn(node, Math.min(of(node), nextSlot));
  }

  /** Whoever has another disk goes on with this slot. */
  void goesOn(int node, long nextSlot) {
    if (node >= next.length) {
      next = Arrays.copyOf(next, node + 1);
    }
    next[node] = nextSlot;
  }

  long of(int node) {
    return node < next.length ? next[node] : 0;
  }

  /** How far the one is that has come furthest, but for these. */
  long furthestWithout(Set<Integer> nodes) {
    return IntStream.range(0, next.length)
        .filter(node -> !nodes.contains(node))
        .mapToLong(this::of)
        .max()
        .orElse(0);
  }
}
