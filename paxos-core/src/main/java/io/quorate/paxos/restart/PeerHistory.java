package io.quorate.paxos.restart;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.message.Message.Join;

/**
 * What one other member has told this replica since it got its present disk. A member stores what
 * it says before it says it, so its store must hold at least this much. Kept in memory only.
 */
public final class PeerHistory {

  /** The highest packed ballot promised, and how far a member has voted and delivered. */
  record Progress(long ballot, long votedBelow, long deliveredBelow) {

    static final Progress NONE = new Progress(0, 0, 0);

    /** True if this is more, in any respect, than the store that the JOIN describes. */
    boolean exceeds(Join store) {
      Ballot promised = store.promised();
      return (promised != null && ballot > promised.packed())
          || votedBelow > store.votedBelow()
          || deliveredBelow > store.deliveredBelow();
    }
  }

  private int incarnation;

  /** From the last JOIN of that incarnation; 0 if none has arrived. */
  private int nonce;

  /** True if two starts have used that incarnation. */
  private boolean isRepeated;

  private Progress beforeStart = Progress.NONE;
  private long ballot;
  private long votedBelow;
  private long deliveredBelow;

  /** Moves on to the member's latest incarnation. Only a replaced disk erases the history. */
  PeerHistory at(int latest) {
    if (latest != incarnation) {
      if (IncarnationTracker.disk(latest) != IncarnationTracker.disk(incarnation)) {
        ballot = 0;
        votedBelow = 0;
        deliveredBelow = 0;
      }
      incarnation = latest;
      nonce = 0;
      isRepeated = false;
      beforeStart = progress();
    }
    return this;
  }

  public void promised(Ballot promised) {
    ballot = Math.max(ballot, promised.packed());
  }

  public void voted(long slot) {
    votedBelow = Math.max(votedBelow, slot + 1);
  }

  public void delivered(long below) {
    deliveredBelow = Math.max(deliveredBelow, below);
  }

  Progress progress() {
    return new Progress(ballot, votedBelow, deliveredBelow);
  }

  /** Notes a JOIN, and returns true if it is the first of its start. */
  boolean joined(Join join) {
    boolean isFirst = nonce != join.nonce();
    if (isFirst && nonce != 0) {
      beforeStart = progress(); // Another store has repeated the incarnation.
      isRepeated = true;
    }
    nonce = join.nonce();
    return isFirst;
  }

  /** True if this replica has heard of no other start of the member than its first. */
  boolean isFirstStart() {
    return incarnation == 1 && !isRepeated;
  }

  /** True if the member has started with less than it had said before. */
  boolean provesRollback(Join join) {
    return beforeStart.exceeds(join);
  }
}
