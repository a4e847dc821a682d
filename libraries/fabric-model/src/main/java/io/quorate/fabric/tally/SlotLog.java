package io.quorate.fabric.tally;

import io.quorate.paxos.Value;

/** Receives the values of delivered slots. */
public interface SlotLog {

  /** Keeps nothing. */
  SlotLog NONE = (group, slot, value) -> {};

  /**
   * Called for each value of a slot when the first member of its group delivers it.
   *
   * @param group id of the Paxos group
   */
  void delivered(int group, long slot, Value value);
}
