package io.quorate.paxos.consensus;

import io.quorate.paxos.QuorumSystem;
import java.util.Arrays;

/**
 * Rounds of heartbeats by which a leader confirms that it still leads: each heartbeat may carry a
 * round's number, and each answer echoes it.
 *
 * <p>A round is confirmed once it, or a later one, is answered by members among whom every phase-1
 * quorum has one. Each of them had promised no higher ballot when it answered, so no leader of a
 * higher ballot had been elected when the round began, and none had got anything chosen. (A phase-2
 * quorum always has so many; where phase 1 is large, fewer will do.)
 *
 * <p>A round's number is the leader's tick at which it began, and a count within that tick. So an
 * answer says by itself when the heartbeat that it answers was sent, and nothing need be remembered
 * of rounds. If a tick runs out of numbers, reads wait for the next.
 */
public final class Rounds {

  private static final int COUNT_BITS = 16;
  private static final long LAST_OF_TICK = (1L << COUNT_BITS) - 1;
  private static final long NONE = 0;

  private long[] echoed;

  /** The latest round that each member has echoed with a grant. */
  private long[] granted;

  private final int self;
  private long tick = 1;
  private long begun = NONE;
  private boolean wanted;
  private boolean wantedForChange;

  /**
   * @param members size of the group
   * @param self the leader's index, which needs no answer
   */
  Rounds(int members, int self) {
    this.echoed = new long[members];
    this.granted = new long[members];
    this.self = self;
  }

  /** Makes room for a group that has grown to this size. */
  void grow(int size) {
    echoed = Arrays.copyOf(echoed, size);
    granted = Arrays.copyOf(granted, size);
  }

  /** One tick of the leader's clock. */
  void tick() {
    tick++;
  }

  /**
   * Begins a round, whose number the next heartbeat carries.
   *
   * @return false if this tick has no more numbers
   */
  public boolean begin() {
    long next = Math.max(begun + 1, tick << COUNT_BITS);
    if (next >>> COUNT_BITS != tick) {
      return false;
    }
    begun = next;
    return true;
  }

  /** The latest round; 0 if none was begun. */
  public long begun() {
    return begun;
  }

  /** Sets whether heartbeats carry the latest round for a waiting read. */
  public void want(boolean somebodyWaits) {
    wanted = somebodyWaits;
  }

  /** Sets whether heartbeats carry the latest round for a waiting configuration change. */
  public void wantForChange(boolean waits) {
    wantedForChange = waits;
  }

  /** The round that a heartbeat is to carry; 0 if nobody waits for it. */
  long wanted() {
    return wanted || wantedForChange ? begun : NONE;
  }

  /** Every round up to this one is confirmed; 0 if none is. */
  public long confirmed(QuorumSystem quorums) {
    echoed[self] = begun;
    return quorums.reachedInEveryPhase1Quorum(echoed);
  }

  /** True if the latest round is confirmed: none is under way. */
  public boolean isConfirmed(QuorumSystem quorums) {
    return confirmed(quorums) == begun;
  }

  /**
   * The member has answered a heartbeat of this round; one of no round proves nothing.
   *
   * @param leaseGrant true if it is bound to this leader from then on
   */
  void echo(int member, long round, boolean leaseGrant) {
    if (round > begun) {
      return;
    }
    echoed[member] = Math.max(echoed[member], round);
    if (leaseGrant) {
      granted[member] = Math.max(granted[member], round);
    }
  }

  /** True if the member has answered a heartbeat of this round, or of a later one. */
  public boolean hasAnswered(int member, long round) {
    return echoed[member] >= round;
  }

  /** True unless the member was bound to another leader when it answered last. */
  public boolean isFree(int member) {
    return granted[member] == echoed[member];
  }

  /**
   * True if every phase-1 quorum has a member that granted a lease for a heartbeat sent at most
   * this many ticks ago.
   */
  public boolean areFresh(int ticks, QuorumSystem quorums) {
    granted[self] = tick << COUNT_BITS | LAST_OF_TICK; // It relies on itself as of now.
    long oldest = quorums.reachedInEveryPhase1Quorum(granted);
    return oldest != NONE && tick - (oldest >>> COUNT_BITS) <= ticks;
  }
}
