package io.quorate.node.peers;

import io.quorate.node.engine.GroupContext;
import io.quorate.node.spi.Transport;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Replica;
import java.util.List;

/** Tells which of a group's bulk data is on its way, so that slowness is not taken for loss. */
public final class Transfers {

  private final Transport transport;
  private final long groupKey;

  public Transfers(GroupContext group) {
    this.transport = group.node().environment().transport();
    this.groupKey = group.name().key();
  }

  public boolean isSending(int peer, BulkLane lane) {
    return transport.isSending(peer, lane.of(groupKey));
  }

  public boolean isReceiving(int peer, BulkLane lane) {
    return transport.isReceiving(peer, lane.of(groupKey));
  }

  boolean isProposalUnderWay(int peer, long slot, Ballot ballot) {
    return transport.isUnderWay(peer, BulkLane.proposal(groupKey, slot, ballot));
  }

  /** True if the slot's value is on its way, as chosen or as a proposal of this ballot. */
  public boolean isValueUnderWay(int peer, long slot, Ballot ballot) {
    return isProposalUnderWay(peer, slot, ballot)
        || transport.isUnderWay(peer, BulkLane.chosen(groupKey, slot));
  }

  public boolean isChunkUnderWay(int peer, long slot, long offset) {
    return transport.isUnderWay(peer, BulkLane.chunk(groupKey, slot, offset));
  }

  private boolean isSendingToAny(List<Integer> peers, BulkLane lane) {
    for (int peer : peers) {
      if (isSending(peer, lane)) {
        return true;
      }
    }
    return false;
  }

  /** True if an election, or a leader's proposal, waits for data that is crossing a link. */
  public boolean delay(Replica replica) {
    for (int peer : replica.audience()) {
      if (isSending(peer, BulkLane.VOTES) || isReceiving(peer, BulkLane.VOTES)) {
        return true;
      }
    }
    return replica.isLeader()
        && isSendingToAny(replica.configuration().acceptors(), BulkLane.VALUES);
  }
}
