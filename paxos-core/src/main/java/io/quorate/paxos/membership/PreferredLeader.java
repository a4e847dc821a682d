package io.quorate.paxos.membership;

import io.quorate.paxos.Succession;
import io.quorate.paxos.Timing;
import io.quorate.paxos.consensus.Leader;
import io.quorate.paxos.consensus.Leadership;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.MemberIndex;

/**
 * Hands the leadership back to the preferred leader once that has followed steadily for as long as
 * {@link Succession} says: it answers heartbeats, and has delivered what was delivered here an
 * interval before.
 *
 * <p>A preferred leader that keeps failing must not stall the group each time. So every hand-back
 * doubles the time that this node requires before the next, up to {@value #DOUBLINGS_MAX} times; a
 * preferred leader that has led for the required time resets the time. Each node keeps its own
 * count, so of n members there are at most n hand-backs in the first such time, and fewer in each
 * that follows.
 */
public final class PreferredLeader {

  private static final int DOUBLINGS_MAX = 6;

  private final MemberIndex members;
  private final Learner learner;
  private final Succession succession;
  private final Timing timing;
  private final Leadership leadership;
  private final HandOver handOver;
  private final int preferred;
  private int doublings;
  private long steadyTicks;
  private long ledTicks;
  private long deliveredBefore;
  private long deliveredNow;
  private int intervalLeft;

  public PreferredLeader(Member member, Leadership leadership, HandOver handOver) {
    this.members = member.members();
    this.learner = member.learner();
    this.succession = member.config().succession();
    this.timing = member.config().timing();
    this.leadership = leadership;
    this.handOver = handOver;
    this.preferred = members.indexOf(succession.preferred());
  }

  private long requiredTicks() {
    return (long) succession.steadyTicks() << doublings;
  }

  /** True if this node, should it lead, is to hand back to another in time. */
  public boolean isSought() {
    return succession.steadyTicks() > 0 && preferred != members.selfIndex();
  }

  /** One tick, whoever leads. */
  public void tick(EffectSink out) {
    if (!isSought()) {
      return;
    }
    Leader leader = leadership.leader();
    if (leader == null) {
      steadyTicks = 0;
      follow();
    } else if (!handOver.isUnderWay()) {
      ledTicks = 0;
      lead(leader, out);
    }
  }

  /** Resets the back-off once the preferred leader has led long enough. */
  private void follow() {
    ledTicks = leadership.trusted() == succession.preferred() ? ledTicks + 1 : 0;
    if (ledTicks >= requiredTicks()) {
      doublings = 0;
    }
  }

  private void lead(Leader leader, EffectSink out) {
    int intervalTicks = 2 * timing.heartbeatTicks();
    if (--intervalLeft <= 0) {
      intervalLeft = intervalTicks;
      deliveredBefore = deliveredNow;
      deliveredNow = learner.nextSlot();
    }
    boolean steady =
        leader.followers().silentTicks(preferred) <= intervalTicks
            && leader.followers().deliveredBelow(preferred) >= deliveredBefore;
    steadyTicks = steady ? steadyTicks + 1 : 0;
    if (steadyTicks >= requiredTicks()) {
      doublings = Math.min(doublings + 1, DOUBLINGS_MAX);
      steadyTicks = 0;
      handOver.begin(succession.preferred(), out);
    }
  }
}
