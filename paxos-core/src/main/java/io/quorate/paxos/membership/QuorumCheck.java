package io.quorate.paxos.membership;

import io.quorate.paxos.Configuration;
import io.quorate.paxos.QuorumSystem;
import io.quorate.paxos.consensus.Followers;
import io.quorate.paxos.consensus.Leader;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.state.Epochs;
import io.quorate.paxos.state.MemberIndex;
import java.util.BitSet;
import java.util.function.IntPredicate;

/**
 * Checks that the group could continue in another configuration, because a change that leaves no
 * working quorum cannot be undone. A member that has not answered this leader yet does not count:
 * it may have been dead for long.
 *
 * <p>The leader checks when a change is requested, and again before it proposes it ({@link
 * WaitingChange}).
 */
final class QuorumCheck {

  private final MemberIndex members;
  private final Epochs configurations;

  QuorumCheck(Member member) {
    this.members = member.members();
    this.configurations = member.configurations();
  }

  /**
   * True if a quorum may still answer. New acceptors count, since they may not have been asked yet.
   */
  boolean isPossible(Followers followers, Configuration next) {
    members.admitAll(next);
    Configuration now = configurations.newest().configuration();
    return areQuorum(
        next,
        member ->
            (followers.hasAnswered(member) && followers.isFollowing(member))
                || !now.isAcceptor(members.node(member)));
  }

  /**
   * True if a quorum of the next acceptors has answered the round and delivered up to the goal, or
   * if acceptors and quorums stay the same. A member that answers but cannot catch up could not
   * vote.
   */
  boolean isGiven(Leader leader, long round, long goal, Configuration next) {
    Configuration now = configurations.newest().configuration();
    boolean isSame =
        next.acceptors().equals(now.acceptors()) && next.quorums().equals(now.quorums());
    return isSame
        || areQuorum(
            next,
            member ->
                leader.rounds().hasAnswered(member, round)
                    && leader.followers().deliveredBelow(member) >= goal);
  }

  private boolean areQuorum(Configuration next, IntPredicate isThere) {
    BitSet there = new BitSet();
    for (int node : next.acceptors()) {
      int member = members.indexOf(node);
      there.set(member, member == members.selfIndex() || isThere.test(member));
    }
    QuorumSystem quorums = configurations.quorumsOf(next);
    return quorums.isPhase1Quorum(there) && quorums.isPhase2Quorum(there);
  }
}
