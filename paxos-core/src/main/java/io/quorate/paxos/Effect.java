package io.quorate.paxos;

import io.quorate.paxos.machine.Execution;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.StoreRecord;
import java.util.List;

/**
 * What a step asks of the host. Effects are carried out in order, also across steps.
 *
 * <p>In durable mode the host must follow one more rule: <b>nothing that comes after a {@link
 * Store} leaves the node before that record is durable</b>, whether a message, an answer to a
 * client or a delivery. The rule is external synchrony (Nightingale, Veeraraghavan, Chen and Flinn,
 * "Rethink the Sync", OSDI 2006): from outside, the replica appears to wait for its disk, although
 * it keeps being stepped. So the host need not report when a record is durable. It may sync the
 * records of many steps at once, and then release their effects (group commit). A crash loses the
 * held effects, as the network may lose messages; everything that was sent remains true after the
 * restart. A host that does not act on deliveries may let some effects overtake the records of
 * deliveries; docs/guarantees/durability.md says which.
 */
public sealed interface Effect {

  /** Append the record to the store and make it durable; in durable mode only. */
  record Store(StoreRecord record) implements Effect {}

  /**
   * The replica was restored from its store, starting from a checkpoint of this slot and state. The
   * {@link Redelivered} effects that follow repeat the later deliveries.
   *
   * @param slot the first slot that is not in the checkpoint; 0 without one
   * @param stateDigest digest of the state machine, as after slot − 1; 0 without a machine
   */
  record Restored(long slot, long stateDigest) implements Effect {}

  /**
   * A delivery from before the restart, replayed from the store. A host that acts on deliveries
   * itself must know how far it had come, and act once on those that it missed. No other member has
   * checked the store yet, so the host must also know that {@link Replica#clusterId} is that of its
   * earlier deliveries.
   */
  record Redelivered(Deliver before) implements Effect {}

  /** Send to one member. */
  record Send(int to, Message message) implements Effect {}

  /**
   * Send to every other member that plays a role ({@link Replica#audience}); the replica has
   * already processed its own copy.
   */
  record Broadcast(Message message) implements Effect {}

  /** Answer a client: a {@code Reply} or a {@code Refusal}. */
  record Answer(long session, Message message) implements Effect {}

  /**
   * A value is delivered: exactly once in a replica's life, in slot order, without gaps except for
   * {@link Installed} and the further slots of a {@linkplain Value#isRange range}. Only an {@link
   * Execution.Outcome#EXECUTED} value is to be acted on.
   *
   * @param slot the value's slot; those of a batch have the same one
   * @param index of the value in its slot, from 0
   * @param last true if the slot has no further value
   * @param stateDigest digest of the state machine after this value, and of the configurations that
   *     have followed the first; 0 without either
   */
  record Deliver(
      long slot, int index, boolean last, Value value, Execution.Outcome outcome, long stateDigest)
      implements Effect {

    /** Delivers a slot's only value. */
    public Deliver(long slot, Value value, Execution.Outcome outcome, long stateDigest) {
      this(slot, 0, true, value, outcome, stateDigest);
    }

    /** The slot of the next delivery. */
    public long nextSlot() {
      return last ? slot + value.slots() : slot;
    }
  }

  /**
   * The replica has installed a snapshot and continues at a later slot: the slots between are not
   * delivered here. A host that acts on deliveries by itself has missed them for good.
   *
   * @param fromSlot the slot that would have been next
   * @param slot the slot that is next now
   * @param stateDigest digest of the state machine, as after slot − 1; 0 without a machine
   */
  record Installed(long fromSlot, long slot, long stateDigest) implements Effect {}

  /**
   * So many members have lost their state at once that none can recover, and a chosen value may be
   * lost. The replica takes no part unless the report turns out to be wrong; an operator must act.
   *
   * @param members the members without state, including this one, ascending; empty to withdraw the
   *     report
   */
  record MemoryLost(List<Integer> members) implements Effect {
    public MemoryLost {
      members = List.copyOf(members);
    }
  }

  /** The replica now trusts this leader ({@code 0}: nobody); client flows point there. */
  record LeaderChanged(int leader, Ballot ballot) implements Effect {}

  /**
   * A configuration is known, or has come into force. It is reported once when it is known and once
   * when it is in force, unless both came at once, as with a snapshot. A member without a role in
   * it is needed until {@link Replica#isNeeded} says otherwise.
   *
   * @param fromSlot the first slot that it governs
   * @param inForce true if the next slot to be delivered here is that or a later one; then enough
   *     of its acceptors have all earlier slots to continue alone
   */
  record Reconfigured(Configuration configuration, long fromSlot, boolean inForce)
      implements Effect {}
}
