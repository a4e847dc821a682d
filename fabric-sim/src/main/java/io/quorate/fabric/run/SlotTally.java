package io.quorate.fabric.run;

import io.quorate.paxos.Effect;
import io.quorate.paxos.machine.Execution;

/** What the slots of a group held, each counted when the first replica delivers it. */
final class SlotTally {

  private long slots;
  private long noops;
  private long repeated;
  private long batched;

  /**
   * A replica has delivered a value.
   *
   * @return true if it is the first that does
   */
  boolean delivered(Effect.Deliver delivery) {
    if (delivery.slot() < slots) {
      return false;
    }
    slots = delivery.last() ? delivery.nextSlot() : slots;
    batched += delivery.index() == 0 && delivery.last() ? 0 : 1;
    noops += delivery.outcome() == Execution.Outcome.NOOP ? delivery.value().slots() : 0;
    repeated += delivery.outcome() == Execution.Outcome.REPEATED ? 1 : 0;
    return true;
  }

  /** Slots delivered by at least one replica. */
  long slots() {
    return slots;
  }

  /** Of these, no-ops. */
  long noops() {
    return noops;
  }

  /** Of these, requests that had been executed in an earlier slot. */
  long repeated() {
    return repeated;
  }

  /** Values that shared a slot with others. */
  long batched() {
    return batched;
  }
}
