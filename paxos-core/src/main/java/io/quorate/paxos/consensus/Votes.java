package io.quorate.paxos.consensus;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import org.jspecify.annotations.Nullable;

/**
 * The votes of one acceptor: for each slot the highest ballot in which it voted, and the value. A
 * slot without a vote has {@link Ballot#NONE}, which is not a round: round 0 is a vote like any
 * other. Memory is bounded; a vote is forgotten when a slot one ring's length above it is voted
 * for.
 */
final class Votes extends Ring {

  private long[] ballots = {};
  private @Nullable Value[] values = {};
  private long forgottenBelow;

  /**
   * @param slots the number of consecutive slots to hold
   */
  Votes(int slots) {
    super(slots);
  }

  /** Every vote at this slot or above is held. */
  long heldFrom() {
    return Math.max(forgottenBelow, floor());
  }

  /** Notes that votes below this slot may be missing, as after a restart. */
  void forgetBelow(long slot) {
    forgottenBelow = Math.max(forgottenBelow, slot);
  }

  /** Packed ballot of the vote for the slot, or {@link Ballot#NONE}. */
  long ballot(long slot) {
    int place = find(slot);
    return place < 0 ? Ballot.NONE : ballots[place];
  }

  /** Value of the vote for the slot, or null if there is no vote. */
  @Nullable Value value(long slot) {
    int place = find(slot);
    return place < 0 ? null : values[place];
  }

  /** Records a vote. A vote is only ever replaced by one of a higher ballot. */
  void put(long slot, long ballot, Value value) {
    int place = reach(slot);
    if (ballot <= ballots[place]) {
      throw new AssertionError(
          "the vote in slot " + slot + " is replaced by one whose ballot is not higher");
    }
    ballots[place] = ballot;
    values[place] = value;
  }

  @Override
  void clear(int place) {
    ballots[place] = Ballot.NONE;
    values[place] = null;
  }

  @Override
  void resize(int slots) {
    ballots = copy(ballots, new long[slots], slots, 1);
    values = copy(values, new @Nullable Value[slots], slots, 1);
  }
}
