package io.quorate.paxos.membership;

import io.quorate.paxos.Configuration;
import io.quorate.paxos.ConfigurationFormat;
import io.quorate.paxos.Timing;
import io.quorate.paxos.Value;
import io.quorate.paxos.consensus.Followers;
import io.quorate.paxos.consensus.Leader;
import io.quorate.paxos.consensus.Leadership;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.message.Message.Refusal.Reason;
import io.quorate.paxos.state.ActiveMembers;
import io.quorate.paxos.state.ClientReplies;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.Epochs;
import io.quorate.paxos.state.MemberIndex;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A configuration change that waits at the leader before it is proposed. It waits for two things.
 *
 * <p><b>New acceptors catch up.</b> The leader sends them heartbeats until, within one election
 * timeout, they reach the slot where the leader was at its start (Ongaro, "Consensus: Bridging
 * Theory and Practice", 2014, section 4.2.1).
 *
 * <p><b>A quorum answers.</b> A member that has just died still looks alive, so the leader starts a
 * heartbeat round and counts only members that answer it ({@link QuorumCheck}).
 *
 * <p>No other member knows of the change yet. The leader withdraws it if a new acceptor is silent,
 * too few answer the round, it steps down, or another change is requested during the catch-up. The
 * requester gets a refusal and may retry.
 */
public final class WaitingChange {

  private static final long NOT_BEGUN = 0;

  private final MemberIndex members;
  private final Epochs configurations;
  private final ActiveMembers activeMembers;
  private final Learner learner;
  private final Leadership leadership;
  private final ClientReplies replies;
  private final Timing timing;
  private final QuorumCheck quorumCheck;

  /** The waiting change; null if there is none. */
  private @Nullable Value change;

  private @Nullable Configuration next;
  private @Nullable Leader leader;

  /** The new acceptors. */
  private List<Integer> nodes = List.of();

  /** The slot that members must reach to count as caught up. */
  private long goal;

  /** The round that a quorum is to answer, once they keep up. */
  private long round = NOT_BEGUN;

  /** Since the goal was set, or the round was begun. */
  private int waitedTicks;

  public WaitingChange(Member member, Leadership leadership, ClientReplies replies) {
    this.members = member.members();
    this.configurations = member.configurations();
    this.activeMembers = member.activeMembers();
    this.learner = member.learner();
    this.timing = member.config().timing();
    this.quorumCheck = new QuorumCheck(member);
    this.leadership = leadership;
    this.replies = replies;
  }

  /** True if no change waits. */
  public boolean isEmpty() {
    return change == null;
  }

  /** True if another change is about to be proposed, and this one comes too soon. */
  public boolean isAheadOf(Value wanted) {
    return round != NOT_BEGUN && leader == leadership.leader() && !wanted.equals(change);
  }

  /** Makes a change wait, and withdraws the previous one. */
  public void begin(Leader leading, Value wanted, EffectSink out) {
    Value before = change;
    if (wanted.equals(before) && leader == leading) {
      return;
    }
    if (before != null) {
      replies.refuse(before, Reason.BUSY, leadership.trusted(), out);
    }
    Configuration wantedNext = ConfigurationFormat.read(wanted.bytes());
    List<Integer> brought = broughtBy(wantedNext);
    if (leader != leading || !nodes.equals(brought)) {
      invite(leading, brought, out);
    }
    change = wanted;
    next = wantedNext;
    if (areCaughtUp(leading.followers())) {
      beginRound(leading, out);
    }
  }

  /** The acceptors that the change adds. */
  private List<Integer> broughtBy(@Nullable Configuration wanted) {
    Configuration now = configurations.newest().configuration();
    return wanted == null
        ? List.of()
        : wanted.acceptors().stream()
            .filter(node -> node != members.self() && !now.isAcceptor(node))
            .toList();
  }

  private void invite(Leader leading, List<Integer> brought, EffectSink out) {
    leader = leading;
    nodes = brought;
    round = NOT_BEGUN;
    brought.forEach(node -> leading.followers().expect(members.indexOf(node)));
    List<Integer> strangers =
        brought.stream().filter(node -> !activeMembers.audience().contains(node)).toList();
    leadership.heartbeats().invite(leading, strangers, out);
    setGoal();
  }

  private void setGoal() {
    goal = learner.nextSlot();
    waitedTicks = 0;
  }

  private boolean areCaughtUp(Followers followers) {
    return nodes.stream()
        .map(members::indexOf)
        .allMatch(each -> followers.hasAnswered(each) && followers.deliveredBelow(each) >= goal);
  }

  private void beginRound(Leader leading, EffectSink out) {
    if (leading.rounds().begin()) { // Otherwise this tick has no round numbers left.
      round = leading.rounds().begun();
      setGoal();
      if (!isReady(leading)) {
        leading.rounds().wantForChange(true);
        leadership.heartbeats().send(leading, out);
      }
    }
  }

  /** True if the change waits for nothing but a slot. */
  public boolean isReady(Leader leading) {
    Configuration wanted = next;
    return wanted != null
        && leader == leading
        && round != NOT_BEGUN
        && quorumCheck.isGiven(leading, round, goal, wanted);
  }

  /** Removes and returns the change. */
  public Value take() {
    Value taken = change;
    if (taken == null) {
      throw new AssertionError("no change waits");
    }
    end();
    return taken;
  }

  /** One tick of the leader. */
  public void tick(Leader leading, EffectSink out) {
    if (change == null || leader != leading) {
      return;
    }
    waitedTicks++;
    if (round != NOT_BEGUN) {
      if (waitedTicks > timing.electionTicksMax()) {
        withdraw(Reason.BUSY, out);
      }
      return;
    }
    Followers followers = leading.followers();
    if (!nodes.stream().map(members::indexOf).allMatch(followers::isFollowing)) {
      withdraw(Reason.BUSY, out);
    } else if (areCaughtUp(followers)) {
      if (waitedTicks <= timing.electionTicksMin()) {
        beginRound(leading, out);
      } else {
        setGoal();
      }
    }
  }

  /** Drops the change if it is the one that was refused. */
  public void forget(Value refused) {
    if (change != null && refused.equals(change)) {
      end();
    }
  }

  /** Ends the wait, and the heartbeats to invited nodes. */
  private void end() {
    if (leader != null) {
      leader.invite(List.of());
      leader.rounds().wantForChange(false);
    }
    change = null;
    next = null;
    leader = null;
    nodes = List.of();
    round = NOT_BEGUN;
  }

  /** Refuses the change if its leader has stepped down in this step. */
  public void refuseAbandoned(EffectSink out) {
    if (change != null && leader != leadership.leader()) {
      withdraw(Reason.NOT_LEADER, out);
    }
  }

  private void withdraw(Reason reason, EffectSink out) {
    Value waiting = change;
    if (waiting != null) {
      replies.refuse(waiting, reason, leadership.trusted(), out);
    }
    end();
  }
}
