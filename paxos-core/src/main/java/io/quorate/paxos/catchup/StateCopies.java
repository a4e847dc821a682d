package io.quorate.paxos.catchup;

import io.quorate.paxos.Value;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.state.AppliedState;
import org.jspecify.annotations.Nullable;

/**
 * Copies the state for checkpoints and snapshots, and collects the values delivered meanwhile. A
 * machine can write only one copy at a time.
 */
public final class StateCopies {

  private final Learner learner;
  private final AppliedState appliedState;
  private final int stepBytes;
  private @Nullable StateCopy current;

  /** What follows the snapshot that is given out; null if there is none. */
  private @Nullable TrailingLog trailing;

  private boolean isTooLarge;
  private int stateBytes;

  public StateCopies(Member member, AppliedState appliedState) {
    this.learner = member.learner();
    this.stepBytes = member.config().limits().stepBytes();
    this.appliedState = appliedState;
  }

  /** Returns the copy in progress, or starts one and does its first step. */
  public StateCopy begin() {
    StateCopy copy = current;
    if (copy == null) {
      copy = new StateCopy(learner.nextSlot(), appliedState, stepBytes);
      copy.proceed();
      current = copy;
    }
    return copy;
  }

  public boolean isUnderWay() {
    return current != null;
  }

  /** The size of the state when it was last copied; 0 if it never was. */
  int stateBytes() {
    return stateBytes;
  }

  /** The value of the next slot was delivered. */
  public void delivered(Value value) {
    StateCopy copy = current;
    if (copy != null) {
      copy.delivered(value);
    }
    TrailingLog log = trailing;
    if (log != null) {
      log.delivered(value);
    }
  }

  /** Starts a new trailing log after a finished copy that is not released yet. */
  void keepWhatFollows(StateCopy copy) {
    trailing = new TrailingLog(copy.slot(), copy.bytes().length(), copy.since());
  }

  void forgetWhatFollows() {
    trailing = null;
  }

  /** What follows the copy that was given out; null if that is not kept. */
  @Nullable TrailingLog trailing() {
    return trailing;
  }

  /** Goes on with the copy under way. */
  public void proceed() {
    StateCopy copy = current;
    if (copy != null && !copy.isOver()) {
      copy.proceed();
    }
  }

  /** Releases a finished copy, after its users have taken it. */
  public void release() {
    StateCopy copy = current;
    if (copy != null && copy.isOver()) {
      isTooLarge = copy.isTooLarge();
      stateBytes = isTooLarge ? Integer.MAX_VALUE : copy.bytes().length();
      current = null;
    }
  }

  /** Abandons the copy in progress, so that the next one is of the present state. */
  public void restart() {
    current = null;
  }

  /** Abandons the copy, because a snapshot has replaced the state. */
  public void giveUp() {
    current = null;
    trailing = null;
  }

  /** What keeps the state from being written, for the operator; null if nothing does. */
  public @Nullable String objection() {
    return isTooLarge
        ? "its state exceeds 2 GiB, which is too large for a checkpoint or a snapshot"
        : null;
  }
}
