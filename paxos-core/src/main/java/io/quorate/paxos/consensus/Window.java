package io.quorate.paxos.consensus;

import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Value;
import io.quorate.paxos.state.Counts;

/**
 * Limits what a replica accepts to slots that fit its memory, and values that fit a promise.
 *
 * <p>Memory holds a fixed number of consecutive slots. A new slot takes the place of the one a
 * window below it, and so must wait until that may be forgotten: when it is delivered here, and
 * lies below the <em>watermark</em>, up to which every quorum that can elect a leader has a member
 * that has delivered it. A new leader thus never needs what was forgotten; it finds out that it
 * must catch up.
 */
public final class Window {

  private final Acceptor acceptor;
  private final Learner learner;
  private final int slots;
  private final int valueBytesMax;
  private final Counts counts;
  private long watermark;
  private long discardedBelow;

  Window(ReplicaConfig config, Acceptor acceptor, Learner learner, Counts counts) {
    this.acceptor = acceptor;
    this.learner = learner;
    this.slots = config.limits().windowSlots();
    this.valueBytesMax = config.limits().valueBytesMax();
    this.counts = counts;
  }

  /** Every slot below it is delivered by enough members. */
  public long watermark() {
    return watermark;
  }

  /** Raises the watermark; a lower one is ignored. */
  public void raise(long known) {
    watermark = Math.max(watermark, known);
  }

  /**
   * Derives the watermark after a restart: when this member accepted a slot, the watermark was less
   * than a window below it. Without this, after a restart of the whole group, the others' windows
   * might stay closed to slots that one member holds.
   */
  public void recall() {
    raise(Math.max(acceptor.votesEnd(), learner.nextSlot()) - slots);
    for (long slot = learner.nextSlot(); slot < acceptor.votesEnd(); slot++) {
      Value voted = acceptor.votedValue(slot);
      raise(voted == null ? 0 : slot + voted.slots() - slots);
    }
  }

  /** Discards slots below this one before they are displaced, as far as they may be forgotten. */
  public void discardBelow(long slot) {
    discardedBelow = Math.max(discardedBelow, Math.min(slot, forgettableBelow()));
    acceptor.discardBelow(discardedBelow);
    learner.discardBelow(discardedBelow);
  }

  /** True if the window has room for the slot. */
  public boolean isOpen(long slot) {
    return slot - slots < forgettableBelow();
  }

  /** The first slot for which it has no room. */
  public long end() {
    return forgettableBelow() + slots;
  }

  private long forgettableBelow() {
    return Math.min(watermark, learner.nextSlot());
  }

  /** True if the slot is delivered and may be discarded. The first test decides the common case. */
  private boolean isPast(long slot) {
    return slot < learner.nextSlot()
        && (slot < discardedBelow || slot < Math.max(acceptor.votesEnd(), learner.end()) - slots);
  }

  /** True if the value is short enough. */
  public boolean fits(Value value) {
    return value.length() <= valueBytesMax;
  }

  /** True if a message is about a slot that there is room for; others are counted. */
  boolean takes(long slot) {
    if (isOpen(slot) && !isPast(slot)) {
      return true;
    }
    counts.outOfWindow++;
    return false;
  }

  /** As {@link #takes(long)}, for a message that brings a value. A range must fit as a whole. */
  public boolean takes(long slot, Value value) {
    if (!takes(slot) || (value.isRange() && !takes(slot + value.slots() - 1))) {
      return false;
    }
    if (fits(value)) {
      return true;
    }
    counts.oversized++;
    return false;
  }
}
