package io.quorate.sim.explore;

import io.quorate.paxos.Effect;
import io.quorate.paxos.Replica;
import io.quorate.paxos.machine.Execution.Outcome;
import io.quorate.paxos.message.Message;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Something that a replica does in a step. A pass says nothing of a situation that no run had. */
public enum Situation {
  /** A value is delivered. */
  DELIVERY,
  LEAN_PROPOSAL,
  /** A candidate wins phase 1. */
  ELECTION,
  /** A candidate asks for promises because the leader has told it to. */
  HAND_OVER,
  /** A member sends a chosen value to one that has missed it. */
  REPAIR,
  /** A batch is delivered. */
  BATCH,
  /** A request is delivered in a second slot. */
  REPEATED_REQUEST,
  ANSWERED_READ,
  /** A leader gives up a read that it had accepted. */
  ABANDONED_READ,
  READ_BY_LEASE,
  /** A slot is delivered that has taken the place of an earlier one in the window. */
  WRAPPED_WINDOW,
  /** A snapshot is installed. */
  SNAPSHOT,
  /** A range of no-ops is delivered. */
  RANGE,
  CHANGE_IN_FORCE,
  /** A member restores its state from its disk. */
  RESTART_FROM_DISK,
  /** A member without state has recovered it from the others, and takes part again. */
  RECOVERY,
  /** A member that has lost its state delivers a value before it takes part again. */
  DELIVERY_WITHOUT_A_VOTE,
  /** A member stops because the others have found that its disk lacks records. */
  DETECTED_ROLLBACK;

  /** Its name in summaries. */
  public String words() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ').replace("hand over", "hand-over");
  }

  /** What a replica was before a step. */
  record Before(boolean isLeader, boolean isRecovering, boolean isDisowned, long readsByLease) {
    Before(Replica replica) {
      this(
          replica.isLeader(),
          replica.isRecovering(),
          replica.isDisowned(),
          replica.counters().readsByLease());
    }
  }

  /** The situations of a step that has had these effects. */
  static Set<Situation> of(Before before, List<Effect> effects, Replica after) {
    Set<Situation> found = EnumSet.noneOf(Situation.class);
    ELECTION.addIf(!before.isLeader() && after.isLeader() && after.promised().round() > 0, found);
    RECOVERY.addIf(before.isRecovering() && !after.isRecovering(), found);
    DETECTED_ROLLBACK.addIf(!before.isDisowned() && after.isDisowned(), found);
    READ_BY_LEASE.addIf(after.counters().readsByLease() > before.readsByLease(), found);
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Deliver delivery -> addOfDelivery(delivery, after, found);
        case Effect.Send(int _, Message message) -> addOfMessage(message, found);
        case Effect.Broadcast(Message message) -> addOfMessage(message, found);
        case Effect.Answer(long _, Message message) -> addOfMessage(message, found);
        case Effect.Installed _ -> found.add(SNAPSHOT);
        case Effect.Restored _ -> found.add(RESTART_FROM_DISK);
        case Effect.Reconfigured change -> CHANGE_IN_FORCE.addIf(change.inForce(), found);
        case Effect.Store _, Effect.Redelivered _, Effect.LeaderChanged _, Effect.MemoryLost _ -> {}
      }
    }
    return found;
  }

  private static void addOfDelivery(Effect.Deliver delivery, Replica after, Set<Situation> found) {
    found.add(DELIVERY);
    RANGE.addIf(delivery.value().isRange(), found);
    BATCH.addIf(delivery.index() > 0, found);
    REPEATED_REQUEST.addIf(delivery.outcome() == Outcome.REPEATED, found);
    WRAPPED_WINDOW.addIf(delivery.slot() >= after.config().limits().windowSlots(), found);
    DELIVERY_WITHOUT_A_VOTE.addIf(after.isRecovering(), found);
  }

  private static void addOfMessage(Message message, Set<Situation> found) {
    switch (message) {
      case Message.Accept accept -> LEAN_PROPOSAL.addIf(accept.lean(), found);
      case Message.Prepare prepare -> HAND_OVER.addIf(prepare.handedOver() != null, found);
      case Message.Chosen _ -> found.add(REPAIR);
      case Message.Reply reply -> ANSWERED_READ.addIf(ClientValues.isRead(reply.result()), found);
      case Message.Refusal refusal ->
          ABANDONED_READ.addIf(refusal.reason() == Message.Refusal.Reason.READ_ABANDONED, found);
      default -> {}
    }
  }

  private void addIf(boolean holds, Set<Situation> found) {
    if (holds) {
      found.add(this);
    }
  }
}
