package io.quorate.fabric.explore;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.fabric.trace.PaxosLabels;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.StoreRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The invariants of a single replica. Unlike the simulator's observers, this keeps nothing that
 * depends on the order of events, because all that it keeps tells states apart.
 */
final class AcceptorRules {
  private final int node;

  /** What the disk holds. */
  private final Map<Long, PaxosPast.Cast> votes = new TreeMap<>();

  private Ballot promised = new Ballot(0, 1);
  private long deliveredBelow;

  AcceptorRules(int node, StoreRecord bootstrap) {
    this.node = node;
    stored(bootstrap, List.of());
  }

  void stored(StoreRecord record, List<Past.Fact> facts) {
    switch (record) {
      case StoreRecord.Started _ -> {}
      case StoreRecord.Promised(Ballot ballot) -> promise(ballot);
      case StoreRecord.Voted voted -> vote(voted, facts);
      case StoreRecord.Delivered delivered -> decide(delivered, facts);
      case StoreRecord.Checkpoint checkpoint -> {
        promised = checkpoint.promised();
        deliveredBelow = checkpoint.nextSlot();
      }
    }
  }

  private void promise(Ballot ballot) {
    requireNotBelowPromise(ballot, "promised");
    promised = ballot;
  }

  /** A vote below the promise is a copy that a restarted member has taken from another. */
  private void vote(StoreRecord.Voted voted, List<Past.Fact> facts) {
    PaxosPast.Cast cast =
        new PaxosPast.Cast(node, voted.ballot(), voted.slot(), ReplicaActor.name(voted.value()));
    votes.put(voted.slot(), cast);
    if (voted.ballot().compareTo(promised) >= 0) {
      promised = voted.ballot();
      facts.add(cast);
    }
  }

  private void decide(StoreRecord.Delivered delivered, List<Past.Fact> facts) {
    if (delivered.slot() != deliveredBelow) {
      throw new BrokenRule(
          Invariant.DELIVERY_ORDER
              .broken(
                  "node %s delivered slot %s, but its next slot was %s"
                      .formatted(node, delivered.slot(), deliveredBelow))
              .by(node)
              .inSlot(delivered.slot())
              .inSlot(deliveredBelow));
    }
    deliveredBelow++;
    PaxosPast.Cast own = votes.get(delivered.slot());
    String voted = own == null ? "a vote that it has not stored" : own.value();
    String value = delivered.value() == null ? voted : ReplicaActor.name(delivered.value());
    facts.add(new PaxosPast.Learned(node, delivered.slot(), value));
  }

  void delivered(long slot, String value, List<Past.Fact> facts) {
    requireStored(slot < deliveredBelow, "the delivery of slot " + slot, slot);
    facts.add(new PaxosPast.Learned(node, slot, value));
  }

  void sent(Message message) {
    switch (message) {
      case Message.Prepare prepare -> requirePromised(prepare.ballot(), message);
      case Message.Promise promise -> {
        requirePromised(promise.ballot(), message);
        requireNotBelowPromise(promise.ballot(), "promised");
      }
      case Message.Accept accept -> requireFirstValue(accept);
      case Message.Ack ack -> {
        requirePromised(ack.ballot(), message);
        requireStored(ack.deliveredBelow() <= deliveredBelow, message);
      }
      case Message.Trust trust -> requireStored(trust.chosenBelow() <= deliveredBelow, message);
      case Message.Learn learn -> {
        PaxosPast.Cast vote = votes.get(learn.slot());
        requireStored(vote != null && vote.ballot().compareTo(learn.ballot()) >= 0, message);
        requireNotBelowPromise(learn.ballot(), "voted");
      }
      default -> {}
    }
  }

  /** A leader votes for what it proposes, and acceptors take a second proposal for a repeat. */
  private void requireFirstValue(Message.Accept accept) {
    PaxosPast.Cast vote = votes.get(accept.slot());
    if (vote != null) {
      String value = ReplicaActor.name(accept.value());
      PaxosPast.requireOneValue(
          vote, new PaxosPast.Cast(node, accept.ballot(), accept.slot(), value));
    }
  }

  private void requireNotBelowPromise(Ballot ballot, String did) {
    if (ballot.compareTo(promised) < 0) {
      throw new BrokenRule(
          Invariant.PROMISE
              .broken("node %s %s in %s after promising %s".formatted(node, did, ballot, promised))
              .by(node));
    }
  }

  private void requirePromised(Ballot ballot, Message message) {
    requireStored(ballot.compareTo(promised) <= 0, message);
  }

  private void requireStored(boolean isStored, Message message) {
    requireStored(isStored, message, PaxosLabels.slot(message));
  }

  private void requireStored(boolean isStored, Object what, long slot) {
    if (!isStored) {
      throw new BrokenRule(
          Invariant.STORED_FIRST
              .broken("node " + node + " acted before storing the state for: " + what)
              .by(node)
              .inSlot(slot));
    }
  }
}
