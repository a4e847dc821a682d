package io.quorate.paxos.consensus;

import io.quorate.paxos.Ballot;
import org.jspecify.annotations.Nullable;

/**
 * The lease that a follower has granted. For the length of a lease after it answers a heartbeat, it
 * does not become a candidate, and neither promises nor supports another node. It still follows a
 * leader with a higher ballot, but grants that one a lease only after this one has ended.
 *
 * <p>The new leader may have been elected without this member. Keeping every grant to its end
 * avoids any reasoning about which quorum, of which configuration, elected it.
 *
 * <p>Only the holder can end a lease early: by becoming a candidate or leader in a higher ballot,
 * or by handing over.
 */
public final class LeaseGrant {

  private final int leaseTicks;

  /** The holder's ballot; null if it is not known. */
  private @Nullable Ballot ballot;

  private int ticksLeft;

  /**
   * @param leaseTicks length of a lease; 0 if there are none, and nothing ever binds
   */
  LeaseGrant(int leaseTicks) {
    this.leaseTicks = leaseTicks;
  }

  /**
   * Grants or renews the lease for the leader of the ballot.
   *
   * @return false if another leader still holds it
   */
  boolean give(Ballot to) {
    if (bindsAgainst(to.node())) {
      return false;
    }
    ballot = to;
    ticksLeft = leaseTicks;
    return true;
  }

  /** After a restart the holder is unknown, so the member refuses all candidates for one lease. */
  public void startedAgain() {
    ballot = null;
    ticksLeft = leaseTicks;
  }

  /** Names the only leader that can hold a lease from before the restart. */
  public void goesOn(Ballot to) {
    ballot = to;
  }

  /** The ballot's owner has handed it over, and relies on nobody in it any more. */
  void release(Ballot handedOver) {
    if (handedOver.equals(ballot)) {
      ticksLeft = 0;
    }
  }

  void tick() {
    if (ticksLeft > 0) {
      ticksLeft--;
    }
  }

  /** True if nothing may be promised to the node now. */
  boolean bindsAgainst(int node) {
    Ballot to = ballot;
    return ticksLeft > 0 && (to == null || to.node() != node);
  }
}
