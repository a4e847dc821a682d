package io.quorate.paxos.consensus;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Timing;
import io.quorate.paxos.Value;
import java.util.List;

/**
 * The proposer's state in phase 2: it owns a ballot that a quorum has promised. It assigns each
 * slot once, and times heartbeats and retransmissions.
 */
public final class Leader {

  private final Ballot ballot;
  private final Timing timing;
  private final PendingRequests pendingRequests = new PendingRequests();
  private final Followers followers;
  private final Rounds rounds;
  private final Retransmission retransmission;

  private long nextSlot;
  private int heartbeatIn;
  private boolean paused;
  private boolean leaseReleased;
  private long deliveredBefore;
  private int stuckTicks;
  private long version;
  private long changeSlot = -1;
  private long rangeSlot;
  private long rangeEnd;
  private List<Integer> invited = List.of();

  /**
   * @param ballot owned by this node
   * @param nextSlot the first slot that this ballot may give out
   * @param timing intervals in ticks
   * @param followers nobody has answered yet
   * @param rounds none begun yet
   * @param retransmission of the proposals from the take-over on
   */
  Leader(
      Ballot ballot,
      long nextSlot,
      Timing timing,
      Followers followers,
      Rounds rounds,
      Retransmission retransmission) {
    this.ballot = ballot;
    this.nextSlot = nextSlot;
    this.timing = timing;
    this.followers = followers;
    this.rounds = rounds;
    this.heartbeatIn = timing.heartbeatTicks();
    this.retransmission = retransmission;
  }

  public Ballot ballot() {
    return ballot;
  }

  /** What the other members have answered. */
  public Followers followers() {
    return followers;
  }

  /** The heartbeat rounds that confirm this leadership. */
  public Rounds rounds() {
    return rounds;
  }

  Retransmission retransmission() {
    return retransmission;
  }

  /** The slot that the next value will get. */
  public long nextSlot() {
    return nextSlot;
  }

  /** Gives no new slot out for a while: this leader is about to hand over. */
  public void pause() {
    paused = true;
  }

  /** Resumes after a failed hand-over. */
  public void resume() {
    paused = false;
  }

  /** True while no new slot is given out. */
  public boolean isPaused() {
    return paused;
  }

  /** In this ballot no read is served from a lease any more; others may have been told so. */
  public void releaseLease() {
    leaseReleased = true;
  }

  /** True once the lease of this ballot was released, for good. */
  public boolean isLeaseReleased() {
    return leaseReleased;
  }

  /** Gives the next slots to the value, and returns the first. This ballot never reuses them. */
  public long takeSlots(Value value) {
    assert !paused : "a leader gives out slot " + nextSlot + " while it hands over";
    long first = nextSlot;
    nextSlot += value.slots();
    return first;
  }

  /** Notes that a range is proposed in this slot. A window holds at most one. */
  void proposesRange(long slot, Value range) {
    rangeSlot = slot;
    rangeEnd = slot + range.slots();
  }

  /** The first slot after the range that this leader has last proposed; 0 if there is none. */
  public long rangeEnd() {
    return rangeEnd;
  }

  /** One more than the slot of the last proposal. */
  long proposedBelow() {
    return nextSlot == rangeEnd && rangeEnd > 0 ? rangeSlot + 1 : nextSlot;
  }

  /** True if the slot has no proposal of its own, because a range in an earlier slot fills it. */
  public boolean isInsideRange(long slot) {
    return slot > rangeSlot && slot < rangeEnd;
  }

  /** Sets the nodes that get heartbeats although they have no role yet. */
  public void invite(List<Integer> nodes) {
    invited = nodes;
  }

  /** Nodes that hear the leader and play no role. */
  List<Integer> invited() {
    return invited;
  }

  /** The requests that have a slot and are not delivered yet. */
  public PendingRequests pendingRequests() {
    return pendingRequests;
  }

  /** The newest configuration of which a quorum has promised this ballot. */
  public long version() {
    return version;
  }

  /** Quorums of all configurations up to this version have promised. */
  public void promisedUpTo(long newVersion) {
    version = newVersion;
  }

  /** The slot in which this leader has last proposed a change of the configuration; −1 if none. */
  public long changeSlot() {
    return changeSlot;
  }

  /** Notes that a change is proposed in this slot. */
  void proposesChange(long slot) {
    changeSlot = Math.max(changeSlot, slot);
  }

  /** Ticks before the one in which a heartbeat is due. */
  int ticksToHeartbeat() {
    return Math.max(0, heartbeatIn - 1);
  }

  /** One tick; true when a heartbeat is due. */
  boolean heartbeatDue() {
    if (--heartbeatIn > 0) {
      return false;
    }
    heartbeatIn = timing.heartbeatTicks();
    return true;
  }

  /**
   * One tick; true when slots have been open for the longest election timeout, and none was
   * delivered: then this node has lost its quorum.
   *
   * @param delivered the next slot to be delivered here
   * @param blocked true if it may give no slot out until more members promise
   * @param boundTicks for which members may be bound to another, and promise nothing
   */
  boolean isStuck(long delivered, boolean blocked, int boundTicks) {
    boolean waits = delivered == deliveredBefore && (delivered < nextSlot || blocked);
    stuckTicks = waits ? stuckTicks + 1 : 0;
    deliveredBefore = delivered;
    return stuckTicks >= timing.electionTicksMax() + (blocked ? boundTicks : 0);
  }

  /** Takes back one of the ticks that {@link #isStuck} has counted. */
  void extendPatience() {
    stuckTicks = Math.max(0, stuckTicks - 1);
  }
}
