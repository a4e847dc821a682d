package io.quorate.paxos.catchup;

import io.quorate.paxos.Limits;
import io.quorate.paxos.Value;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.consensus.Window;
import io.quorate.paxos.state.AppliedState;

/**
 * Decides which delivered values leave memory before the window displaces them. They serve only
 * lagging members, which otherwise get a snapshot. A group without a state machine keeps them all,
 * because its snapshots cannot replace them, unless its host sets a limit.
 */
public final class LogRetention {

  /** A group with long values keeps between one and two segments of this many bytes. */
  private static final long SEGMENT_BYTES = 32L << 20;

  /** An idle group keeps values up to this fraction of its state, which is costlier to send. */
  private static final int STATE_SHARE = 8;

  /** Enough for a short last value, which {@code restart.StoreCheck} compares between members. */
  private static final int IDLE_BYTES_MIN = 512;

  /** What a slot takes besides its value's bytes. */
  private static final int SLOT_BYTES = 80;

  private final Learner learner;
  private final Window window;
  private final StateCopies copies;
  private final boolean hasMachine;

  /** Between one and two segments of this many bytes stay; 0 if the whole window stays. */
  private long segmentBytesMax;

  private long segmentSlot;
  private long segmentBytes;

  public LogRetention(Member member, AppliedState appliedState, StateCopies copies) {
    this.learner = member.learner();
    this.window = member.window();
    this.copies = copies;
    this.hasMachine = appliedState.hasMachine();
    boolean hasLongValues = member.config().limits().messageBytesMax() > Limits.MESSAGE_BYTES_MOST;
    this.segmentBytesMax = hasLongValues && hasMachine ? SEGMENT_BYTES : 0;
  }

  /** From now on keeps between one and two times this many bytes. */
  public void limit(long bytes) {
    segmentBytesMax = bytes;
  }

  /** Counts a delivered value. A whole window of long values would take gigabytes. */
  public void delivered(Value value) {
    if (segmentBytesMax > 0) {
      segmentBytes += value.length();
      if (segmentBytes >= segmentBytesMax) {
        window.discardBelow(segmentSlot);
        segmentSlot = learner.nextSlot();
        segmentBytes = 0;
      }
    }
  }

  /** Discards all but the newest values of an idle group. */
  public void trim() {
    if (hasMachine) {
      window.discardBelow(
          oldestWithin(Math.max(IDLE_BYTES_MIN, copies.stateBytes() / STATE_SHARE)));
    }
  }

  /** The slot from which the delivered values take at most this many bytes. */
  private long oldestWithin(long bytes) {
    long room = bytes;
    for (long slot = learner.nextSlot(); ; slot = learner.slotBefore(slot)) {
      Value value = learner.chosen(learner.slotBefore(slot));
      if (value == null || SLOT_BYTES + value.length() > room) {
        return slot;
      }
      room -= SLOT_BYTES + value.length();
    }
  }
}
