package io.quorate.paxos.membership;

import io.quorate.paxos.Configuration;
import io.quorate.paxos.consensus.Followers;
import io.quorate.paxos.consensus.Leader;
import io.quorate.paxos.consensus.Leadership;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.state.ActiveMembers;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.Epochs;
import io.quorate.paxos.state.MemberIndex;

/**
 * Retires a leader that was removed from the group. It leads while its configuration is needed (see
 * {@link Epochs}), and then hands over to the most advanced acceptor. If that fails, it steps down.
 */
public final class Retirement {

  private final MemberIndex members;
  private final ActiveMembers activeMembers;
  private final Epochs configurations;
  private final Leadership leadership;
  private final HandOver handOver;

  /** The leadership for which a hand-over was tried. */
  private @org.jspecify.annotations.Nullable Leader retiring;

  public Retirement(Member member, Leadership leadership, HandOver handOver) {
    this.members = member.members();
    this.activeMembers = member.activeMembers();
    this.configurations = member.configurations();
    this.leadership = leadership;
    this.handOver = handOver;
  }

  /** True if this node, should it lead, is to hand over to one that still votes. */
  public boolean isDue() {
    return !activeMembers.mayLead();
  }

  /** One tick of the leader. */
  public void tick(Leader leader, EffectSink out) {
    if (!isDue() || handOver.isUnderWay()) {
      return;
    }
    if (retiring == leader) {
      leadership.abdicate(out);
    } else {
      retiring = leader;
      handOver.begin(successor(leader.followers(), leader.nextSlot()), out);
    }
  }

  /**
   * The most advanced acceptor of both the current and the newest configuration; 0 if there is
   * none.
   */
  private int successor(Followers followers, long next) {
    int successor = 0;
    long furthest = -1;
    Configuration now = configurations.epochAt(next).configuration();
    for (int node : configurations.newest().configuration().acceptors()) {
      long delivered = followers.deliveredBelow(members.indexOf(node));
      if (node != members.self() && now.isAcceptor(node) && delivered > furthest) {
        successor = node;
        furthest = delivered;
      }
    }
    return successor;
  }
}
