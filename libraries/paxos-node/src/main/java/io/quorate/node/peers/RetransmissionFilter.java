package io.quorate.node.peers;

import io.quorate.node.engine.Ticks;
import io.quorate.paxos.Replica;
import io.quorate.paxos.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Sends an ACCEPT again only to members that may have lost it. A long value that is late is far
 * more often on a slow link or disk than lost, and sending it again would slow things further.
 */
public final class RetransmissionFilter {

  public static final int LONG_BYTES = 16 << 10;

  /** The time that a member gets to store a value and to vote. */
  private static final int PATIENCE_TICKS = Ticks.ELECTION / 2;

  private final Replica replica;
  private final Transfers transfers;

  /** For each member with a slow link, when a proposal was last seen on its way there. */
  private final Map<Integer, Long> underWayAt = new TreeMap<>();

  private long ballot;
  private long sentBelow;
  private long stalledSlot = -1;
  private long stalledAt;

  public RetransmissionFilter(Replica replica, Transfers transfers) {
    this.replica = replica;
    this.transfers = transfers;
  }

  /** Those of the members that are to get the ACCEPT. */
  public List<Integer> recipients(List<Integer> members, Message.Accept accept, long now) {
    if (accept.ballot().packed() != ballot || accept.slot() >= sentBelow) {
      ballot = accept.ballot().packed();
      sentBelow = accept.slot() + 1;
      return members;
    }
    if (replica.nextSlot() != stalledSlot) {
      stalledSlot = replica.nextSlot();
      stalledAt = now;
    }
    underWayAt.values().removeIf(tick -> now - tick >= PATIENCE_TICKS);
    boolean isDue = accept.value().length() < LONG_BYTES || now - stalledAt >= PATIENCE_TICKS;
    List<Integer> lacking = new ArrayList<>();
    for (int member : members) {
      if (transfers.isProposalUnderWay(member, accept.slot(), accept.ballot())) {
        underWayAt.put(member, now);
      } else if (isDue && !underWayAt.containsKey(member) && replica.awaitsVote(member, accept)) {
        lacking.add(member);
      }
    }
    return lacking;
  }
}
