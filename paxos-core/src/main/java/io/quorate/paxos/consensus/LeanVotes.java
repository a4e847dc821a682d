package io.quorate.paxos.consensus;

import io.quorate.paxos.Durability;
import io.quorate.paxos.Effect;
import io.quorate.paxos.QuorumSystem;
import io.quorate.paxos.Quorums;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.message.Message.Learn;
import io.quorate.paxos.state.ActiveMembers;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.Epochs;
import io.quorate.paxos.state.MemberIndex;
import java.util.List;

/**
 * Leaves out the LEARNs that no member needs while nothing is lost. A follower consents in each
 * ACK, and while all do, the leader marks its ACCEPTs as lean. For such a proposal:
 *
 * <ul>
 *   <li><b>In a volatile group the ACCEPT is the leader's vote.</b> The leader votes in the step
 *       that sends it. The vote needs no incarnation vector: that only voids votes of incarnations
 *       that had ended when it was cast ({@code restart.Recovery}), and every other vote for the
 *       proposal is cast later. A durable leader still sends LEARN, because its ACCEPT leaves
 *       before its vote is stored, so that all members sync at the same time.
 *   <li><b>Followers do not tell each other of their votes</b> if the leader's and their own make a
 *       quorum, and the other followers' do not. To a learner that is a lost message, which is
 *       always safe.
 * </ul>
 *
 * <p>Every vote goes to every member again after an election, and while a member recovers, has
 * recently missed a value, or runs a release that does not consent. So do the followers' votes for
 * a retransmission.
 */
public final class LeanVotes {

  private final boolean isEnabled;
  private final boolean isVolatile;
  private final int pauseTicks;
  private final MemberIndex members;
  private final Epochs configurations;
  private final ActiveMembers activeMembers;

  /** Ticks for which this member still wants every vote. */
  private int pausedTicks;

  LeanVotes(
      ReplicaConfig config, MemberIndex members, Epochs configurations, ActiveMembers active) {
    this.isEnabled = config.leanVotes();
    this.isVolatile = config.durability() == Durability.VOLATILE;
    this.pauseTicks = config.timing().electionTicksMax();
    this.members = members;
    this.configurations = configurations;
    this.activeMembers = active;
  }

  /** True if this member consents to lean proposals. */
  boolean consents() {
    return isEnabled && pausedTicks == 0;
  }

  /** Withdraws the consent for an election timeout, because this member has missed a value. */
  public void pause() {
    pausedTicks = pauseTicks;
  }

  void tick() {
    pausedTicks = Math.max(0, pausedTicks - 1);
  }

  /** True if the leader's next proposal may be lean. */
  public boolean areAgreed(Followers followers) {
    List<Integer> audience = activeMembers.audience();
    boolean agreed = isEnabled;
    for (int i = 0; agreed && i < audience.size(); i++) {
      agreed = followers.consentsToLean(members.indexOf(audience.get(i)));
    }
    return agreed;
  }

  /** True if a lean ACCEPT counts as its sender's vote. */
  boolean isAcceptAVote() {
    return isVolatile;
  }

  /** True if this follower may hear of the slot from nobody but the leader. */
  public boolean dependsOnLeader(long slot) {
    QuorumSystem quorums = configurations.at(slot);
    return consents() && !followersNeedEachOther(slot) && quorums.isAcceptor(members.selfIndex());
  }

  /**
   * True if a follower needs a third vote, or if the other followers are a quorum, from which it
   * learns while it is cut off from the leader.
   */
  public boolean followersNeedEachOther(long slot) {
    Quorums quorums = configurations.epochAt(slot).configuration().quorums();
    return quorums.phase2() > 2 || quorums.members() - 2 >= quorums.phase2();
  }

  /** Sends this member's vote for a lean proposal to those who need it. */
  void send(Learn vote, EffectSink out) {
    int leader = vote.ballot().node();
    QuorumSystem quorums = configurations.at(vote.slot());
    if (leader == members.self()) {
      if (!isAcceptAVote()) {
        out.add(new Effect.Broadcast(vote));
      }
    } else if (followersNeedEachOther(vote.slot())
        || !quorums.isAcceptor(members.indexOf(leader))) {
      sendToAll(vote, out);
    } else {
      out.add(new Effect.Send(leader, vote));
      sendToNonVoters(vote, quorums, out);
    }
  }

  /**
   * Sends a vote to every member, and to a leader that is none any more: it hands over only once it
   * has learnt all that it proposed.
   */
  void sendToAll(Learn vote, EffectSink out) {
    out.add(new Effect.Broadcast(vote));
    int leader = vote.ballot().node();
    if (leader != members.self() && !activeMembers.audience().contains(leader)) {
      out.add(new Effect.Send(leader, vote));
    }
  }

  private void sendToNonVoters(Learn vote, QuorumSystem quorums, EffectSink out) {
    List<Integer> audience = activeMembers.audience();
    for (int i = 0; i < audience.size(); i++) {
      int node = audience.get(i);
      if (!quorums.isAcceptor(members.indexOf(node))) {
        out.add(new Effect.Send(node, vote));
      }
    }
  }
}
