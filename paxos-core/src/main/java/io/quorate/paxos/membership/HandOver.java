package io.quorate.paxos.membership;

import io.quorate.paxos.Effect;
import io.quorate.paxos.Timing;
import io.quorate.paxos.consensus.Leader;
import io.quorate.paxos.consensus.Leadership;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.state.Counts;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.Epochs;
import io.quorate.paxos.state.MemberIndex;
import org.jspecify.annotations.Nullable;

/**
 * Planned change of leaders (Ongaro, "Consensus: Bridging Theory and Practice", 2014, section 3.10,
 * leadership transfer): the leader proposes nothing new, waits until all that it proposed is chosen
 * and its successor has delivered it, and then tells the successor to become a candidate at once,
 * without a pre-vote. The successor's phase 1 thus finds nothing to propose again.
 *
 * <p>Safety rests on the successor's ballot alone, which is higher and wins by the ordinary phase
 * 1; a hand-over that goes wrong at any point is at worst an election. The old leader still owns
 * its ballot. If the successor does not take over within the shortest election timeout, the leader
 * resumes. That is safe: either no higher ballot has a quorum, or the leader's proposals get no
 * quorum of votes.
 *
 * <p>A successor that is bound to another leader, as after a start of its own, cannot become a
 * candidate yet, so the leader waits for it.
 *
 * <p>The release of the lease is final. Members that have promised their leader a lease, and would
 * refuse others until it ends, need not refuse a successor: its PREPARE names the ballot that was
 * handed over, and every member that granted a lease to <em>that very ballot</em> is released. Only
 * the ballot's owner can release, since a HANDOVER from any other node is ignored; and since a
 * HANDOVER may arrive however late, the release is for good: the leader serves no lease read any
 * more <em>in this ballot</em>, from before HANDOVER is sent ({@link Leader#releaseLease}).
 */
public final class HandOver {

  private static final int NOBODY = -1;

  private final MemberIndex members;
  private final Epochs configurations;
  private final Learner learner;
  private final Leadership leadership;
  private final Timing timing;
  private final Counts counts;

  /** The leadership that is being handed over; null if there is none. */
  private @Nullable Leader leader;

  private int successor = NOBODY;
  private boolean asked;
  private boolean offered;
  private int ticksLeft;
  private int repeatIn;

  public HandOver(Member member, Leadership leadership) {
    this.members = member.members();
    this.configurations = member.configurations();
    this.learner = member.learner();
    this.counts = member.counts();
    this.timing = member.config().timing();
    this.leadership = leadership;
  }

  /** True while this node leads and is about to hand over. */
  public boolean isUnderWay() {
    return leader != null && leadership.leader() == leader;
  }

  /**
   * Starts a hand-over. Does nothing unless this node leads, is not handing over already, and the
   * target is another acceptor.
   */
  public void begin(int node, EffectSink out) {
    Leader leading = leadership.leader();
    int index = members.indexOf(node);
    if (leading == null || isUnderWay() || index < 0 || index == members.selfIndex()) {
      return;
    }
    if (!maySucceed(node, leading)) {
      return;
    }
    counts.handOversBegun++;
    leader = leading;
    successor = index;
    asked = false;
    offered = false;
    ticksLeft = timing.electionTicksMin();
    leading.pause();
    proceed(out);
  }

  /** True if the node is an acceptor of both the current and the newest configuration. */
  private boolean maySucceed(int node, Leader leading) {
    return configurations.epochAt(leading.nextSlot()).configuration().isAcceptor(node)
        && configurations.newest().configuration().isAcceptor(node);
  }

  /** True if nothing is being handed over, so that there is nothing to {@link #proceed} with. */
  public boolean isIdle() {
    return !isUnderWay();
  }

  /** True if this node has stepped down during a hand-over, until it leads again. */
  public boolean hasGivenWay() {
    return leader != null && isIdle();
  }

  /** Does what can be done now; to be called when something may have changed. */
  public void proceed(EffectSink out) {
    Leader leading = leader;
    if (leading == null || offered) {
      return;
    }
    if (leadership.leader() != leading) {
      leader = null;
    } else if (learner.nextSlot() >= leading.nextSlot()) {
      if (leading.followers().deliveredBelow(successor) >= leading.nextSlot()
          && leading.rounds().isFree(successor)) {
        offer(leading, out);
      } else if (!asked) {
        asked = true;
        leadership
            .heartbeats()
            .send(leading, out); // The answer will tell how far the successor has come.
      }
    }
  }

  private void offer(Leader leading, EffectSink out) {
    assert leading.isPaused() && learner.nextSlot() >= leading.nextSlot()
        : "a leader hands over while slot " + learner.nextSlot() + " is open";
    offered = true;
    repeatIn = timing.retransmitTicks();
    leading.releaseLease();
    Message turn = new Message.HandOver(leading.ballot(), leading.nextSlot());
    out.add(new Effect.Send(members.node(successor), turn));
  }

  /** One tick of a node that leads. */
  public void tick(EffectSink out) {
    Leader leading = leader;
    if (leading == null) {
      return;
    }
    if (leadership.leader() != leading) {
      leader = null;
    } else if (--ticksLeft <= 0) {
      counts.handOversGivenUp++;
      leader = null;
      leading.resume();
    } else if (offered && --repeatIn <= 0) {
      offer(leading, out);
    } else {
      proceed(out);
    }
  }
}
