package io.quorate.paxos;

import io.quorate.paxos.consensus.Leader;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.replica.Components;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Foretells what a volatile replica sends in its next steps of phase 2, so that a datapath may send
 * it ahead. It changes nothing.
 *
 * <p>Internal: may change in any version.
 */
public final class Routine {

  private static final Value ANY = Value.of(0, 0, new byte[0]);

  /**
   * If the replica's next events are messages like {@code expected}, one for each slot in order, it
   * sends {@code answer} for that slot to the receivers. A leader's answer has the request's value,
   * which must have its session's {@link #nextSequence}. Any other event ends these terms.
   *
   * @param sendsMore true if the replica has to send its answer to further members
   */
  public record Terms(
      Envelope expected,
      Envelope answer,
      List<Integer> receivers,
      boolean sendsMore,
      long fromSlot,
      long endSlot) {

    public boolean leads() {
      return expected.message() instanceof Message.Client;
    }
  }

  private final Replica replica;
  private final Components parts;
  private final Member member;

  public Routine(Replica replica) {
    this.replica = replica;
    this.parts = replica.parts();
    this.member = parts.member;
  }

  /**
   * Null unless the next step is routine. A vote that must be stored first never is, and none is
   * while other work waits: a recovery, a snapshot, a read, a change or a hand-over.
   */
  public @Nullable Terms terms() {
    if (member.records().areKept() || replica.mayWait()) {
      return null;
    }
    Leader leader = parts.leadership.leader();
    return leader == null ? ofFollower() : ofLeader(leader);
  }

  /** Only a lone request is routine: those that overlap are cheaper in shared frames. */
  private @Nullable Terms ofLeader(Leader leader) {
    long slot = leader.nextSlot();
    boolean proposesAtOnce =
        slot == replica.nextSlot()
            && leader.pendingRequests().size() == 0
            && !leader.isPaused()
            && !replica.audience().isEmpty()
            && parts.transition.isOver(leader)
            && parts.transition.mayGiveOut(leader)
            && member.leanVotes().areAgreed(leader.followers());
    return proposesAtOnce
        ? new Terms(
            new Envelope(replica.config().group(), 0, 0, new Message.Client(ANY)),
            replica.envelope(new Message.Accept(leader.ballot(), slot, ANY, true)),
            replica.audience(),
            false,
            slot,
            Math.min(slot + 1, member.window().end()))
        : null;
  }

  /** A change that is chosen meanwhile governs no slot of the present window. */
  private @Nullable Terms ofFollower() {
    Ballot ballot = replica.promised();
    int leader = ballot.node();
    int incarnation = replica.incarnations().of(leader);
    long slot = Math.max(replica.votedBelow(), replica.nextSlot());
    Configuration group = replica.newestConfiguration();
    boolean votesAtOnce =
        replica.trusted() == leader
            && member.configurations().newest().fromSlot() <= slot
            && group.isAcceptor(leader)
            && group.isAcceptor(replica.config().self())
            && parts.rules.agrees(member.members().indexOf(leader), incarnation);
    Message proposal = new Message.Accept(ballot, slot, ANY, true);
    return votesAtOnce
        ? new Terms(
            new Envelope(
                replica.config().group(), replica.clusterId(), leader, incarnation, proposal),
            replica.envelope(new Message.Learn(ballot, slot, member.incarnations().get())),
            List.of(leader),
            !member.leanVotes().goesToLeaderAlone(slot),
            slot,
            member.window().end())
        : null;
  }

  /** A new sequence, until a value of the session is delivered or any session is evicted. */
  public long nextSequence(long session) {
    return parts.appliedState.highest(session) + 1;
  }

  /** The sessions that were evicted since the start or the last snapshot. */
  public long evictions() {
    return parts.appliedState.evictions();
  }

  /** True for a vote that comes after the decision and tells of no restart. It ends no terms. */
  public boolean isSpareVote(Envelope envelope) {
    return envelope.message() instanceof Message.Learn vote
        && vote.slot() < replica.nextSlot()
        && vote.known().equals(replica.incarnations())
        && envelope.incarnation() == vote.known().of(envelope.sender());
  }
}
