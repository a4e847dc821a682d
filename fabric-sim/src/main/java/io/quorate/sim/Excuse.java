package io.quorate.sim;

import io.quorate.fabric.fault.Fault;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The faults after which a check no longer applies. It applies until the first of them begins, for
 * a rehearsal cannot know what will follow.
 */
public final class Excuse {
  private final Supplier<FaultInjection> faults;
  private final Predicate<Fault> excuses;
  private int seen;
  private boolean holds;

  public Excuse(Supplier<FaultInjection> faults, Predicate<Fault> excuses) {
    this.faults = faults;
    this.excuses = excuses;
  }

  /** True once such a fault has begun. */
  public boolean holds() {
    while (!holds && seen < faults.get().begunCount()) {
      holds = excuses.test(faults.get().begun(seen++));
    }
    return holds;
  }
}
