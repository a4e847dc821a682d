package io.quorate.paxos.consensus;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.QuorumSystem;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message.Accept;
import io.quorate.paxos.state.Epochs;
import org.jspecify.annotations.Nullable;

/**
 * Counts votes, notices what is chosen, and hands values out in slot order.
 *
 * <p>LEARN carries no value, so a quorum can be known before the value is. The value then comes
 * from an ACCEPT or from this member's acceptor's vote: any value proposed in the chosen ballot
 * <em>or a higher one</em> is the chosen value, because a later leader can only have proposed that
 * one again. Failing both, the value is fetched from another member.
 */
public final class Learner {

  private final Decisions decisions;
  private final Epochs configurations;
  private final int windowSlots;
  private long nextSlot;

  /** Null unless a range was delivered less than a window ago. */
  private @Nullable BeforeRange beforeRange;

  /**
   * @param windowSlots consecutive slots that it holds
   * @param members size of the group
   * @param configurations whose votes count in which slot, and how many choose a value
   */
  Learner(int windowSlots, int members, Epochs configurations) {
    this.decisions = new Decisions(windowSlots, members);
    this.configurations = configurations;
    this.windowSlots = windowSlots;
  }

  /** Makes room for a group that has grown to this size. */
  void grow(int size) {
    decisions.grow(size);
  }

  /** The slot to be delivered next; every slot below it has been delivered. */
  public long nextSlot() {
    return nextSlot;
  }

  /** One more than the highest slot that is delivered or has a tally. */
  public long end() {
    return Math.max(decisions.end(), nextSlot);
  }

  /**
   * Counts the vote of the member with this index (0 to members − 1), if it is an acceptor of the
   * configuration that governs the slot.
   *
   * @return true if a quorum is known for the slot, and its value is not
   */
  boolean learn(int member, Ballot ballot, long slot) {
    if (!isOpen(slot)) {
      return false;
    }
    QuorumSystem quorums = configurations.at(slot);
    int voters =
        quorums.isAcceptor(member)
            ? decisions.count(slot, ballot.packed(), member)
            : decisions.voters(slot);
    return voters >= quorums.phase2();
  }

  /**
   * True if the slot's tally may still choose a value. That of a slot which a snapshot has skipped
   * may not: it can hold void votes, and its configuration may be forgotten.
   */
  private boolean isOpen(long slot) {
    return slot >= nextSlot && decisions.chosen(slot) == null;
  }

  /** True if the vote of the member with this index would count, and has not been counted. */
  public boolean awaits(int member, Accept proposal) {
    long slot = proposal.slot();
    return isOpen(slot)
        && configurations.at(slot).isAcceptor(member)
        && !decisions.hasCounted(slot, proposal.ballot().packed(), member);
  }

  /** Discards a restarted member's votes in slots that are not decided yet. */
  public void voidVotes(int member) {
    for (long slot = nextSlot; slot < decisions.end(); slot++) {
      if (!isDecided(slot)) {
        decisions.discount(slot, member);
      }
    }
  }

  /** True if a quorum is known for the slot, whether or not its value is. */
  public boolean isDecided(long slot) {
    return decisions.chosen(slot) != null || hasQuorum(slot);
  }

  private boolean hasQuorum(long slot) {
    return decisions.voters(slot) >= configurations.at(slot).phase2();
  }

  /** The chosen value, or null if it is unknown or discarded. */
  public @Nullable Value chosen(long slot) {
    Value value = decisions.chosen(slot);
    return value == null && beforeRange != null ? beforeRange.chosen(slot) : value;
  }

  /** The slot of the value that fills the slot before this one. */
  public long slotBefore(long slot) {
    return beforeRange != null && isInsideRange(slot - 1) ? beforeRange.rangeSlot() : slot - 1;
  }

  /** True if the slot has no value of its own, because a recently delivered range fills it. */
  public boolean isInsideRange(long slot) {
    return beforeRange != null && slot > beforeRange.rangeSlot() && slot < beforeRange.rangeEnd();
  }

  /**
   * Offers a value that was proposed for the slot; it is the chosen one if a quorum of the same or
   * a lower ballot is known.
   *
   * @param ballot packed ballot of the proposal
   */
  void offer(long ballot, long slot, Value value) {
    if (isOpen(slot) && hasQuorum(slot) && ballot >= decisions.ballot(slot)) {
      decisions.choose(slot, value);
    }
  }

  /** Takes the chosen value of a slot from a replica that knows it. */
  public void choose(long slot, Value value) {
    decisions.choose(slot, value);
    if (value.isRange() && slot < nextSlot) { // As from a checkpoint.
      beforeRange = new BeforeRange(decisions, slot, value);
    }
  }

  /** Continues at the first slot after a snapshot. */
  public void skipTo(long slot) {
    assert slot > nextSlot
        : "a snapshot must lead forward, but leads from slot " + nextSlot + " to slot " + slot;
    nextSlot = slot;
  }

  /** Frees the memory of the slots below this one, all of which must be delivered. */
  void discardBelow(long slot) {
    assert slot <= nextSlot : "slot " + nextSlot + " is discarded before it is delivered";
    decisions.discardBelow(slot);
    if (beforeRange != null && slot > beforeRange.rangeSlot()) {
      beforeRange = null;
    }
  }

  /** The next value in slot order if it is known; the slot then counts as delivered. */
  public @Nullable Value deliverNext() {
    Value value = decisions.chosen(nextSlot);
    if (value == null) {
      return null;
    }
    if (value.isRange()) {
      beforeRange = new BeforeRange(decisions, nextSlot, value);
    } else if (beforeRange != null && nextSlot - beforeRange.rangeEnd() >= windowSlots) {
      beforeRange = null;
    }
    nextSlot += value.slots();
    return value;
  }

  /**
   * True if a vote of a higher ballot is counted for an open slot, which no lower vote replaces.
   */
  public boolean hasCountedAbove(Ballot ballot) {
    for (long slot = nextSlot; slot < decisions.end(); slot++) {
      if (decisions.ballot(slot) > ballot.packed()) {
        return true;
      }
    }
    return false;
  }
}
