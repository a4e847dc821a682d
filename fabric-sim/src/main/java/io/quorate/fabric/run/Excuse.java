package io.quorate.fabric.run;

import io.quorate.fabric.fault.Fault;
import java.util.function.Predicate;

/**
 * The faults after which a check no longer applies. It applies until the first of them begins, for
 * a rehearsal cannot know what will follow.
 */
final class Excuse {
  private final RunContext context;
  private final Predicate<Fault> excuses;
  private int seen;
  private boolean holds;

  Excuse(RunContext context, Predicate<Fault> excuses) {
    this.context = context;
    this.excuses = excuses;
  }

  /** True once such a fault has begun. */
  boolean holds() {
    while (!holds && seen < context.faults.begunCount()) {
      holds = excuses.test(context.faults.begun(seen++));
    }
    return holds;
  }
}
