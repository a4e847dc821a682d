package io.quorate.paxos.replica;

import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.catchup.CatchUp;
import io.quorate.paxos.catchup.LogRetention;
import io.quorate.paxos.catchup.StateCopies;
import io.quorate.paxos.consensus.Acceptor;
import io.quorate.paxos.consensus.Leader;
import io.quorate.paxos.consensus.Leadership;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.consensus.Phase2;
import io.quorate.paxos.machine.Execution;
import io.quorate.paxos.machine.SnapshotBytes;
import io.quorate.paxos.membership.Reconfiguration;
import io.quorate.paxos.message.Message.Refusal.Reason;
import io.quorate.paxos.restart.Checkpoints;
import io.quorate.paxos.state.AppliedState;
import io.quorate.paxos.state.ClientReplies;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.Records;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Executes chosen values in slot order, reports them to the host, and has the leader answer their
 * clients.
 */
final class Delivery implements CatchUp.Receiver {

  private final Acceptor acceptor;
  private final Learner learner;
  private final Records records;
  private final Leadership leadership;
  private final Phase2 phase2;
  private final ClientRequests requests;
  private final AppliedState appliedState;
  private final ClientReplies replies;
  private final Reconfiguration reconfiguration;
  private final StateCopies copies;
  private final Checkpoints checkpoints;
  private final LogRetention retention;

  Delivery(
      Member member,
      Leadership leadership,
      Phase2 phase2,
      ClientRequests requests,
      AppliedState appliedState,
      ClientReplies replies,
      Reconfiguration reconfiguration,
      StateCopies copies,
      Checkpoints checkpoints) {
    this.acceptor = member.acceptor();
    this.learner = member.learner();
    this.records = member.records();
    this.leadership = leadership;
    this.phase2 = phase2;
    this.requests = requests;
    this.appliedState = appliedState;
    this.replies = replies;
    this.reconfiguration = reconfiguration;
    this.copies = copies;
    this.checkpoints = checkpoints;
    this.retention = new LogRetention(member, appliedState, copies);
  }

  @Override
  public void repair(long slot, Value value, EffectSink out) {
    phase2.choose(slot, value);
    deliver(out);
  }

  @Override
  public void skipTo(long slot, SnapshotBytes state, EffectSink out) {
    long from = learner.nextSlot();
    learner.skipTo(slot);
    checkpoints.installed(state, out);
    out.add(new Effect.Installed(from, slot, appliedState.stateDigest()));
    reconfiguration.tell(out);
    requests.skippedTo(slot, out);
    phase2.takeNewValues();
    deliverKnown(out);
    deliver(out);
  }

  /**
   * Delivers, in order, the slots that this step has decided. A leader then proposes waiting
   * requests; if one vote is a quorum, that decides more slots.
   */
  void deliver(EffectSink out) {
    while (phase2.takeNewValues()) {
      deliverKnown(out);
    }
  }

  /** Delivers the next slots as far as their values are known, however long they have been. */
  void deliverKnown(EffectSink out) {
    Leader leader = leadership.leader();
    boolean outvoted = false;
    long slot = learner.nextSlot();
    for (Value value = learner.deliverNext(); value != null; value = learner.deliverNext()) {
      outvoted |= leader != null && isOutvoted(leader, slot, value);
      if (records.areKept()) {
        records.delivered(slot, value, acceptor.votedValue(slot), out);
      }
      execute(leader, slot, value, out);
      copies.delivered(value);
      retention.delivered(value);
      reconfiguration.tell(out);
      slot += value.slots();
    }
    if (outvoted) {
      leadership.abdicate(out);
    } else if (leader != null) {
      requests.goOn(leader, slot, out);
    }
  }

  /** True if a value other than the leader's was chosen, which takes a higher ballot. */
  private boolean isOutvoted(Leader leader, long slot, Value chosen) {
    Value voted = acceptor.votedValue(slot);
    return voted != null
        && !voted.equals(chosen)
        && acceptor.votedBallot(slot) == leader.ballot().packed();
  }

  private void execute(@Nullable Leader leader, long slot, Value value, EffectSink out) {
    assert slot == learner.nextSlot() - value.slots()
        : "slot " + slot + " is executed out of order";
    if (value.isBatch()) {
      executeBatch(leader, slot, value.parts(), out);
    } else {
      report(leader, slot, 0, true, value, reconfiguration.execute(slot, value), out);
    }
  }

  private void executeBatch(@Nullable Leader leader, long slot, List<Value> parts, EffectSink out) {
    int last = parts.size() - 1;
    appliedState.execute(
        parts,
        (outcome, index) ->
            report(leader, slot, index, index == last, parts.get(index), outcome, out));
  }

  /** Reports a value that was just executed to the host, and to its client. */
  private void report(
      @Nullable Leader leader,
      long slot,
      int index,
      boolean last,
      Value value,
      Execution.Outcome outcome,
      EffectSink out) {
    if (out.wantsDeliveries()) {
      out.add(new Effect.Deliver(slot, index, last, value, outcome, appliedState.stateDigest()));
    }
    if (leader != null) {
      settle(leader, value, outcome, out);
    }
  }

  /** Tells the client what became of its request; the sessions remember it from now on. */
  private void settle(Leader leader, Value value, Execution.Outcome outcome, EffectSink out) {
    switch (outcome) {
      case EXECUTED, RECONFIGURED, REJECTED -> replies.reply(value, leadership.trusted(), out);
      case STALE -> requests.refuse(value, Reason.STALE, out);
      case EXPIRED -> replies.expired(value, leadership.trusted(), out);
      case REPEATED, NOOP -> {}
    }
    leader.pendingRequests().remove(value);
  }

  /** Applies the next slot to the state again, after a restart. */
  void replay(EffectSink out) {
    long slot = learner.nextSlot();
    Value value = learner.deliverNext();
    assert value != null : "the replayed slot has no value";
    execute(null, slot, value, out);
  }

  /** After a start, reports to the host the configurations that have followed the first. */
  void tellConfigurations(EffectSink out) {
    reconfiguration.tell(out);
  }

  /** Discards the delivered values that an idle group does not need. */
  void trim() {
    retention.trim();
  }

  void limitKeptValues(long bytes) {
    retention.limit(bytes);
  }
}
