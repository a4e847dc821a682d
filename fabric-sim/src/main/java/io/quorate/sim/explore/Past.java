package io.quorate.sim.explore;

import io.quorate.fabric.switchprogram.BrokenRule;

/**
 * What the invariants of the whole group remember of a run. It is part of each state, so it is an
 * immutable value that holds as little as possible.
 */
interface Past {

  /** Something that a member did; an immutable value. */
  interface Fact {
    /** False if it is only checked, and never changes the past. */
    default boolean isRemembered() {
      return true;
    }
  }

  /**
   * Returns the past with one more fact.
   *
   * @throws BrokenRule if an invariant does not hold then
   */
  Past after(Fact fact);
}
