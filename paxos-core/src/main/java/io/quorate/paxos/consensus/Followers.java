package io.quorate.paxos.consensus;

import io.quorate.paxos.QuorumSystem;
import java.util.Arrays;
import java.util.BitSet;

/**
 * What a leader knows of the members that follow it, from their answers to its heartbeats: how far
 * each has delivered, and how long ago it was last heard.
 */
public final class Followers {

  private long[] deliveredBelow;
  private int[] silentTicks;

  private final BitSet answered = new BitSet();
  private final BitSet lean = new BitSet();
  private final int self;
  private final int patienceTicks;

  /**
   * @param members size of the group
   * @param self the leader's index, which needs no answer
   * @param patienceTicks of silence after which a member no longer counts as following
   */
  Followers(int members, int self, int patienceTicks) {
    this.deliveredBelow = new long[members];
    this.silentTicks = new int[members];
    this.self = self;
    this.patienceTicks = patienceTicks;
  }

  /** Makes room for a group that has grown to this size. */
  void grow(int size) {
    deliveredBelow = Arrays.copyOf(deliveredBelow, size);
    silentTicks = Arrays.copyOf(silentTicks, size);
  }

  /** The member has answered. */
  void heard(int member, long delivered) {
    silentTicks[member] = 0;
    answered.set(member);
    deliveredBelow[member] = Math.max(deliveredBelow[member], delivered);
  }

  /** Notes whether the member's last answer consents to {@link LeanVotes}. */
  void consent(int member, boolean toLean) {
    lean.set(member, toLean);
  }

  boolean consentsToLean(int member) {
    return lean.get(member);
  }

  /** True unless the member with this index has been silent for too long. */
  public boolean isFollowing(int member) {
    return silentTicks[member] < patienceTicks;
  }

  /** True once the member with this index has answered this leader. */
  public boolean hasAnswered(int member) {
    return answered.get(member);
  }

  /** Discards the acknowledgements of a member's earlier incarnation. */
  void voidAcks(int member) {
    lean.clear(member);
    deliveredBelow[member] = 0;
    answered.clear(member);
  }

  /** The slot below which the member has acknowledged every delivery. */
  public long deliveredBelow(int member) {
    return deliveredBelow[member];
  }

  /** Ticks since the member with this index was last heard. */
  public int silentTicks(int member) {
    return silentTicks[member];
  }

  /**
   * Gives acceptors that have never answered a full timeout, since they may be new to the group.
   */
  public void expect(QuorumSystem quorums) {
    for (int member = 0; member < silentTicks.length; member++) {
      boolean isNew = quorums.isAcceptor(member) && !answered.get(member);
      silentTicks[member] = isNew ? 0 : silentTicks[member];
    }
  }

  /** Gives a newly contacted member a full timeout to answer. */
  public void expect(int member) {
    silentTicks[member] = 0;
    answered.clear(member);
  }

  /** One tick; true while those who follow, the leader among them, can choose values. */
  boolean areQuorum(QuorumSystem quorums) {
    for (int member = 0; member < silentTicks.length; member++) {
      if (member != self && silentTicks[member] < patienceTicks) {
        silentTicks[member]++;
      }
    }
    return wouldBeQuorum(quorums, 0);
  }

  /** True if they could choose values after so many more ticks in which nobody is heard. */
  boolean wouldBeQuorum(QuorumSystem quorums, int ticks) {
    int following = 0;
    for (int member = 0; member < silentTicks.length; member++) {
      boolean follows = member == self || silentTicks[member] + ticks < patienceTicks;
      following += follows && quorums.isAcceptor(member) ? 1 : 0;
    }
    return following >= quorums.phase2();
  }

  /**
   * By member's index, the slot below which it has delivered everything; read only.
   *
   * @param own the leader's next slot
   */
  public long[] deliveredBelow(long own) {
    deliveredBelow[self] = own;
    return deliveredBelow;
  }
}
