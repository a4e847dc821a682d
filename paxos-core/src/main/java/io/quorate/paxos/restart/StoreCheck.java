package io.quorate.paxos.restart;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.Value;
import io.quorate.paxos.consensus.Leader;
import io.quorate.paxos.consensus.Leadership;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.consensus.Rounds;
import io.quorate.paxos.membership.Transition;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Join;
import io.quorate.paxos.message.Message.Recovered;
import io.quorate.paxos.message.Message.Vote;
import io.quorate.paxos.restart.PeerHistory.Progress;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.Records;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Raises the alarm when a member starts with a wrong store. {@link Rejoin} and {@link
 * ClusterIdentity} keep the group safe; this class tells the operator, and contains the damage
 * beyond their limits. Each node checks a JOIN for two things:
 *
 * <ul>
 *   <li><b>A rollback:</b> the store holds less than its member had said ({@link PeerHistory}). The
 *       member is disowned and stops.
 *   <li><b>Different logs:</b> the two nodes have delivered different values in one slot, or the
 *       member has delivered more than the current leader has proposed. They ignore each other from
 *       then on, and both stores must be kept, because either may hold writes that the other lacks.
 * </ul>
 */
public final class StoreCheck {

  /** Verdicts, sent in place of the slot below which the member was heard to have delivered. */
  private static final long ROLLED_BACK = Long.MAX_VALUE;

  private static final long ANOTHER_LOG = ROLLED_BACK - 1;
  private static final long AHEAD_OF_LEADER = ROLLED_BACK - 2;

  /**
   * A member has delivered slots that this leader has not proposed. That is normal if the leader
   * was deposed, so it first confirms that it still leads.
   *
   * @param after a round later than this one must be confirmed
   */
  private record Doubt(int index, Join join, Leader leader, long after) {}

  private final Member member;
  private final Identity identity;
  private final Leadership leadership;
  private final Transition transition;
  private final Learner learner;
  private PeerHistory[] histories;

  /** The indexes of the members whose log differs from this member's. */
  private final BitSet differing = new BitSet();

  private @Nullable Doubt doubt;

  /** Why this member has stopped; null while it has not. */
  private @Nullable String disowned;

  public StoreCheck(
      Member member, Identity identity, Leadership leadership, Transition transition) {
    this.transition = transition;
    this.member = member;
    this.identity = identity;
    this.leadership = leadership;
    this.learner = member.learner();
    this.histories = new PeerHistory[member.members().size()];
    Arrays.setAll(histories, _ -> new PeerHistory());
    member.members().onGrowth(this::addMember);
  }

  private void addMember(int size) {
    histories = Arrays.copyOf(histories, size);
    histories[size - 1] = new PeerHistory();
  }

  public PeerHistory history(int index) {
    return histories[index].at(identity.incarnationTracker().latest(index));
  }

  public boolean isDisowned() {
    return disowned != null;
  }

  /** False if the sender's log differs, unless the message is about its store. */
  public boolean admits(int index, Message message) {
    if (!differing.get(index)) {
      return true;
    }
    if (message instanceof Message.Recover recover && recover.fromSlot() == 0) {
      differing.clear(index); // Its store has been emptied.
      return true;
    }
    return message instanceof Join
        || (message instanceof Recovered answer && answer.fromSlot() == Recovered.TO_JOIN);
  }

  /** Describes what was found, for the operator; null if nothing was. */
  public @Nullable String objection() {
    if (disowned != null || differing.isEmpty()) {
      return disowned;
    }
    return "its log differs from that of member "
        + member.members().node(differing.nextSetBit(0))
        + ": the group continued with an older copy of a store and lost writes, or one store"
        + " belongs to another group; keep all stores, and rebuild the group from the right ones";
  }

  // ---------------------------------------------------------------- the node that is asked

  /**
   * Sends the verdict on the store that a JOIN describes.
   *
   * @return true if nothing speaks against the store
   */
  boolean answer(int index, Join join, EffectSink out) {
    PeerHistory history = history(index);
    if (history.joined(join)) {
      learner.voidVotes(index); // The store may lack them; the leader will ask for them again.
    }
    if (history.provesRollback(join)) {
      disown(index, join, out);
      return false;
    }
    Value chosen = join.last() == 0 ? null : chosenBefore(join.deliveredBelow());
    if (chosen != null) {
      differing.set(index, join.last() != mark(chosen));
    }
    if (differing.get(index)) {
      tell(index, join, ANOTHER_LOG, out);
      return false;
    }
    tell(index, join, history.progress().deliveredBelow(), out);
    Leader leader = leadership.leader();
    // An earlier leader may have used a slot that phase 1 has not shown to be free.
    if (leader != null && join.deliveredBelow() > leader.nextSlot() && transition.admits(leader)) {
      confirmLeadership(index, join, leader, out);
      return false;
    }
    return true;
  }

  /** Tells a member that its store was rolled back. */
  public void disown(int index, Join join, EffectSink out) {
    tell(index, join, ROLLED_BACK, out);
  }

  /** Includes this node's last value, which the member can compare if its own log is longer. */
  private void tell(int index, Join join, long verdict, EffectSink out) {
    Progress heard = history(index).progress();
    long next = learner.nextSlot();
    Value last = chosenBefore(next);
    out.add(
        new Effect.Send(
            member.members().node(index),
            new Recovered(
                join.nonce(),
                Ballot.ofPacked(heard.ballot()),
                Recovered.TO_JOIN,
                last == null
                    ? List.of()
                    : List.of(new Vote(learner.slotBefore(next), Records.NO_PROMISE, last)),
                true,
                heard.votedBelow(),
                verdict,
                Incarnations.FIRST)));
  }

  private @Nullable Value chosenBefore(long slot) {
    return slot == 0 ? null : learner.chosen(learner.slotBefore(slot));
  }

  private void confirmLeadership(int index, Join join, Leader leader, EffectSink out) {
    Rounds rounds = leader.rounds();
    long after = rounds.begun();
    if (rounds.begin()) {
      if (doubt == null || doubt.leader() != leader) {
        doubt = new Doubt(index, join, leader, after);
      }
      rounds.want(true);
      leadership.heartbeats().ask(leader, out);
      settle(out);
    }
  }

  /** Called after each ACK, which may complete the confirmation that a doubt waits for. */
  public void settle(EffectSink out) {
    Doubt open = doubt;
    if (open == null) {
      return;
    }
    Leader leader = open.leader();
    if (leadership.leader() != leader) {
      doubt = null;
    } else if (leader.rounds().confirmed(member.configurations().at(leader.nextSlot()))
        > open.after()) {
      doubt = null;
      leader.rounds().want(member.config().reads().lease().isOn());
      differing.set(open.index());
      tell(open.index(), open.join(), AHEAD_OF_LEADER, out);
    }
  }

  // ---------------------------------------------------------------- the member that starts

  /** Describes this member's store as it is now. */
  public Join describe() {
    long next = learner.nextSlot();
    Value last = chosenBefore(next);
    return new Join(
        next,
        last == null ? 0 : mark(last),
        Math.max(next, member.acceptor().votesEnd()),
        member.acceptor().promised(),
        member.rulesHash(),
        identity.nonce());
  }

  /**
   * Takes a node's verdict on this member's store.
   *
   * @param hasVoted true if the member had stopped waiting for the node, and may have voted since
   * @return true if nothing speaks against the store
   */
  public boolean onVerdict(int index, Recovered verdict, boolean hasVoted, EffectSink out) {
    Progress heard =
        new Progress(verdict.promised().packed(), verdict.watermark(), verdict.deliveredBelow());
    if (verdict.deliveredBelow() != ROLLED_BACK && showsAnotherLog(verdict)) {
      differing.set(index);
      boolean mayBeForeign = identity.cluster().id() == Envelope.NO_CLUSTER_ID;
      if (mayBeForeign
          && (verdict.deliveredBelow() == AHEAD_OF_LEADER
              || differing.cardinality() > member.members().size() / 2)) {
        stop(
            "its log differs from that of most members: its store belongs to another group, or they have"
                + " lost writes; keep a copy of the store before you erase it",
            out);
      }
      return false;
    }
    if (heard.exceeds(describe())) {
      stop(
          hasVoted
              ? "its store is an older copy, and it took part before member "
                  + member.members().node(index)
                  + " could report it: writes may be lost and members may differ; keep all stores,"
                  + " and rebuild the group from the right ones"
              : "its store is an older copy, or belongs to another group: restore the right one, or"
                  + " erase it and restart",
          out);
    }
    return !isDisowned() && !differing.get(index);
  }

  private boolean showsAnotherLog(Recovered verdict) {
    boolean differs = verdict.deliveredBelow() >= AHEAD_OF_LEADER;
    for (Vote last : verdict.votes()) {
      Value own = learner.chosen(last.slot());
      differs |= own != null && !own.equals(last.value());
    }
    return differs;
  }

  private void stop(String reason, EffectSink out) {
    disowned = reason;
    leadership.stepDown(0);
    leadership.suspect(out);
  }

  /** The hash that stands for a value in a JOIN; never 0. */
  private static int mark(Value value) {
    int mark = Long.hashCode(value.session() * 31 + value.sequence());
    for (byte each : value.bytes()) {
      mark = mark * 31 + each;
    }
    return mark == 0 ? 1 : mark;
  }
}
