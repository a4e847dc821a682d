package io.quorate.paxos.membership;

import io.quorate.paxos.Configuration;
import io.quorate.paxos.ConfigurationFormat;
import io.quorate.paxos.Configurations.Epoch;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.consensus.Leader;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.machine.Execution;
import io.quorate.paxos.message.Message.Refusal.Reason;
import io.quorate.paxos.state.AppliedState;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.Epochs;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Changes of the configuration as values: what a leader refuses to propose, and what a delivered
 * one does. A change is a request like any other: it has a session and a sequence, is executed once
 * however often it is requested, and has a result, a line of text.
 */
public final class Reconfiguration {

  private final Epochs configurations;
  private final Learner learner;
  private final AppliedState appliedState;
  private final QuorumCheck quorumCheck;

  /** Versions that the host was told of: the newest, and the newest in force. */
  private long told;

  private long toldInForce;

  /** The value of {@link Epochs#changes} when the host was last fully informed. */
  private int toldAll = -1;

  public Reconfiguration(Member member, AppliedState appliedState) {
    this.quorumCheck = new QuorumCheck(member);
    this.configurations = member.configurations();
    this.learner = member.learner();
    this.appliedState = appliedState;
  }

  /** Why the leader does not propose a change now; null if it may. */
  public @Nullable Reason refusal(Leader leader, Value change) {
    boolean isUnderWay = leader.changeSlot() >= learner.nextSlot();
    if (isUnderWay || configurations.newest().fromSlot() > leader.nextSlot()) {
      return Reason.CHANGING;
    }
    Configuration next = ConfigurationFormat.read(change.bytes());
    if (next == null || configurations.objection(next, leader.nextSlot()) != null) {
      return Reason.UNFIT;
    }
    return quorumCheck.isPossible(leader.followers(), next) ? null : Reason.BUSY;
  }

  /** Executes a value of the next slot: a command or a configuration change. */
  public Execution.Outcome execute(long slot, Value value) {
    return value.isChange() ? change(slot, value) : appliedState.execute(value);
  }

  /** Applies a change, unless it does not follow the newest configuration. */
  private Execution.Outcome change(long slot, Value change) {
    Execution.Outcome admission = appliedState.admit(change);
    if (admission != Execution.Outcome.EXECUTED) {
      return admission;
    }
    Configuration next = ConfigurationFormat.read(change.bytes());
    String objection = next == null ? "no configuration" : configurations.objection(next, slot);
    if (next == null || objection != null) {
      remember(change, "refused: " + objection);
      return Execution.Outcome.REJECTED;
    }
    Epoch begun = configurations.change(next, slot);
    remember(change, "version " + next.version() + " from slot " + begun.fromSlot());
    return Execution.Outcome.RECONFIGURED;
  }

  private void remember(Value change, String result) {
    appliedState.remember(change, result.getBytes(StandardCharsets.UTF_8));
  }

  /** Tells the host what is new since it was last told. */
  public void tell(EffectSink out) {
    if (configurations.changes() == toldAll) {
      return; // As with nearly every slot.
    }
    Epoch newest = configurations.newest();
    if (newest.configuration().version() == toldInForce) {
      toldAll = configurations.changes();
      return;
    }
    Epoch now = configurations.epochAt(learner.nextSlot());
    if (now.configuration().version() > toldInForce) {
      tell(now, true, out);
    }
    if (newest.configuration().version() > told) {
      tell(newest, false, out);
    }
  }

  private void tell(Epoch epoch, boolean inForce, EffectSink out) {
    told = Math.max(told, epoch.configuration().version());
    toldInForce = inForce ? epoch.configuration().version() : toldInForce;
    out.add(new Effect.Reconfigured(epoch.configuration(), epoch.fromSlot(), inForce));
  }
}
