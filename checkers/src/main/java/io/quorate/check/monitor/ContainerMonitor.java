package io.quorate.check.monitor;

import org.jspecify.annotations.Nullable;

/**
 * Checks a container with unique values. The results of crashed takes are unknown: the history is
 * valid if it can be ordered without them, invalid if it cannot even when each takes any number of
 * values, and otherwise undecided.
 */
final class ContainerMonitor implements Monitor {
  interface Linearizer {
    /** Returns a linearization, or null if there is none. */
    int @Nullable [] linearize(Lifetimes lifetimes);

    /** Assigns leftover values to crashed takes; returns whether the assignment is optimal. */
    default boolean assign(Lifetimes lifetimes) {
      return false;
    }
  }

  private final Linearizer linearizer;

  ContainerMonitor(Linearizer linearizer) {
    this.linearizer = linearizer;
  }

  @Override
  public MonitorResult judge(Slice slice) {
    Lifetimes lifetimes = Lifetimes.of(slice);
    if (lifetimes == null) {
      return MonitorResult.UNDECIDED;
    }
    if (lifetimes.impossible) {
      return MonitorResult.IMPOSSIBLE;
    }
    slice.meter.poll();
    boolean exact = lifetimes.unknownTakes.length == 0 || linearizer.assign(lifetimes);
    int[] order = linearizer.linearize(lifetimes);
    if (order != null) {
      return new MonitorResult.Ordered(order);
    }
    if (exact) {
      return new MonitorResult.Impossible(lifetimes.impossibleBy());
    }
    lifetimes.assignUnlimited();
    return linearizer.linearize(lifetimes) == null
        ? MonitorResult.IMPOSSIBLE
        : MonitorResult.UNDECIDED;
  }
}
