package io.quorate.sim.explore;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.fabric.trace.PaxosLabels;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.StoreRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The invariants of a single replica. Unlike the simulator's observers, this keeps nothing that
 * depends on the order of events, because all that it keeps tells states apart.
 */
final class AcceptorRules {
  private final int node;

  /** A volatile member stores nothing, so its messages show what it has promised. */
  private final boolean isVolatile;

  /** What the disk holds. */
  private final Map<Long, PaxosPast.Cast> votes = new TreeMap<>();

  private Ballot promised = new Ballot(0, 1);
  private long deliveredBelow;
  private boolean mustAbstain;

  /** For one start of a member, which has found these records. */
  AcceptorRules(int node, boolean isVolatile, List<StoreRecord> records) {
    this.node = node;
    this.isVolatile = isVolatile;
    records.forEach(record -> stored(record, new ArrayList<>()));
  }

  /** The member has lost its disk, and no change of the members can give it a new vote. */
  void hasLostItsVote() {
    mustAbstain = true;
  }

  void stored(StoreRecord record, List<Past.Fact> facts) {
    switch (record) {
      case StoreRecord.Started _ -> {}
      case StoreRecord.Promised(Ballot ballot) -> promise(ballot);
      case StoreRecord.Voted voted -> vote(voted, facts);
      case StoreRecord.Delivered delivered -> decide(delivered, facts);
      case StoreRecord.Checkpoint checkpoint -> restore(checkpoint);
    }
  }

  /** The checkpoint that ends a recovery holds votes that no other record has. */
  private void restore(StoreRecord.Checkpoint checkpoint) {
    promised = checkpoint.promised();
    deliveredBelow = checkpoint.nextSlot();
    for (StoreRecord.Held held : checkpoint.held()) {
      if (held.votedIn() != null && held.voted() != null) {
        votes.put(held.slot(), new PaxosPast.Cast(node, held.votedIn(), held.slot(), held.voted()));
      }
    }
  }

  private void promise(Ballot ballot) {
    requireNotBelowPromise(ballot, "promised");
    promised = ballot;
  }

  /** A vote below the promise is a copy that a restarted member has taken from another. */
  private void vote(StoreRecord.Voted voted, List<Past.Fact> facts) {
    PaxosPast.Cast cast = new PaxosPast.Cast(node, voted.ballot(), voted.slot(), voted.value());
    votes.put(voted.slot(), cast);
    if (voted.ballot().compareTo(promised) >= 0) {
      promised = voted.ballot();
      facts.add(cast);
    }
  }

  private void decide(StoreRecord.Delivered delivered, List<Past.Fact> facts) {
    long slot = delivered.slot();
    advance(slot, delivered.nextSlot());
    PaxosPast.Cast own = votes.get(slot);
    Value value = delivered.value() == null && own != null ? own.value() : delivered.value();
    if (value == null) {
      throw notStored("the decision of slot " + slot + " for its own vote", slot);
    }
    facts.add(new PaxosPast.Learned(node, slot, value));
  }

  private void advance(long slot, long nextSlot) {
    if (slot != deliveredBelow) {
      throw new BrokenRule(
          Invariant.DELIVERY_ORDER
              .broken(
                  "node %s delivered slot %s, but its next slot was %s"
                      .formatted(node, slot, deliveredBelow))
              .by(node)
              .inSlot(slot)
              .inSlot(deliveredBelow));
    }
    deliveredBelow = nextSlot;
  }

  /** Checks the last value of a slot, or its only one. */
  void delivered(long slot, long nextSlot) {
    if (isVolatile) {
      advance(slot, nextSlot);
    } else if (slot >= deliveredBelow) {
      throw notStored("the delivery of slot " + slot, slot);
    }
  }

  void installed(long slot) {
    if (isVolatile) {
      deliveredBelow = slot;
    } else if (slot > deliveredBelow) {
      throw notStored("the snapshot before slot " + slot, slot);
    }
  }

  void sent(Message message, List<Past.Fact> facts) {
    if (mustAbstain && (message instanceof Message.Promise || message instanceof Message.Learn)) {
      throw new BrokenRule(
          Invariant.NO_VOTE_AFTER_A_LOST_DISK
              .broken(
                  "node %s has lost its disk, but sent %s"
                      .formatted(node, PaxosLabels.describe(message)))
              .by(node));
    }
    if (isVolatile) {
      sentWithoutDisk(message);
    } else {
      sentWithDisk(message, facts);
    }
  }

  private void sentWithoutDisk(Message message) {
    switch (message) {
      case Message.Promise promise -> promise(promise.ballot());
      case Message.Ack ack -> promise(ack.ballot());
      case Message.Learn learn -> {
        requireNotBelowPromise(learn.ballot(), "voted");
        promised = learn.ballot();
      }
      default -> {}
    }
  }

  private void sentWithDisk(Message message, List<Past.Fact> facts) {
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
        facts.add(Objects.requireNonNull(vote)); // It is new only if a recovery has brought it.
      }
      default -> {}
    }
  }

  /** A leader votes for what it proposes, and acceptors take a second proposal for a repeat. */
  private void requireFirstValue(Message.Accept accept) {
    PaxosPast.Cast vote = votes.get(accept.slot());
    if (vote != null) {
      PaxosPast.requireOneValue(
          vote, new PaxosPast.Cast(node, accept.ballot(), accept.slot(), accept.value()));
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
    if (!isStored) {
      throw notStored(message, PaxosLabels.slot(message));
    }
  }

  private BrokenRule notStored(Object what, long slot) {
    return new BrokenRule(
        Invariant.STORED_FIRST
            .broken("node " + node + " acted before storing the state for: " + what)
            .by(node)
            .inSlot(slot));
  }
}
