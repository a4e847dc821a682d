package io.quorate.fabric.observe;

import io.quorate.paxos.Effect;

/** Follows a group's log, value by value, through the first member to reach each position. */
public final class LogCursor {

  private long slot;
  private int index;

  /** Goes on if the delivery is of the next place; false if it is not, and so no news. */
  public boolean advance(Effect.Deliver delivery) {
    if (delivery.slot() != slot || delivery.index() != index) {
      return false;
    }
    slot = delivery.nextSlot();
    index = delivery.last() ? 0 : index + 1;
    return true;
  }
}
