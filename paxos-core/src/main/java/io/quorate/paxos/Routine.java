package io.quorate.paxos;

import io.quorate.paxos.consensus.Leader;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.replica.Components;
import java.util.ArrayList;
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

  /** Another member; its incarnation is 0 if it casts no votes. */
  public record Peer(int node, int incarnation) {}

  /**
   * What stays the same from slot to slot.
   *
   * @param accept the leader's proposal, but for its slot and value
   * @param learn this member's vote, but for its slot. Other votes differ only in their senders
   * @param tellsAll true if a follower's vote goes to all peers, and not only to the leader
   */
  public record Round(
      Envelope accept, Envelope learn, List<Peer> peers, int quorum, boolean tellsAll) {

    public boolean leads() {
      return accept.sender() == learn.sender();
    }

    /** True if some peers need the votes, and cast none. */
    public boolean hasNonVoters() {
      return peers.stream().anyMatch(each -> each.incarnation() == 0);
    }
  }

  /**
   * For the open slots below the end, the replica counts the round's votes, and a follower votes
   * for its proposals. A leader {@linkplain #propose proposes} from {@code proposesIn} on. Any
   * other event ends these terms.
   */
  public record Terms(Round round, long proposesIn, long endSlot) {}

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
    Ballot ballot = replica.promised();
    Configuration group = replica.newestConfiguration();
    Leader leader = parts.leadership.leader();
    // A change that is chosen meanwhile governs no slot of the present window.
    boolean isRoutine =
        !member.records().areKept()
            && !replica.router().mayWait()
            && replica.trusted() == ballot.node()
            && member.configurations().newest().fromSlot() <= replica.nextSlot()
            && group.isAcceptor(ballot.node())
            && group.isAcceptor(replica.config().self())
            && group.quorums().phase2() > 1
            && !member.learner().hasCountedAbove(ballot)
            && (leader == null ? votesAtOnce(ballot.node()) : proposesAtOnce(leader));
    return isRoutine
        ? new Terms(
            round(ballot, group), leader == null ? 0 : leader.nextSlot(), member.window().end())
        : null;
  }

  private boolean votesAtOnce(int leader) {
    return leader != replica.config().self()
        && replica.audience().contains(leader)
        && parts.rules.agrees(member.members().indexOf(leader), replica.incarnations().of(leader));
  }

  /** No delivery of an open slot may end the ballot, or change the group. */
  private boolean proposesAtOnce(Leader leader) {
    for (long slot = replica.nextSlot(); slot < leader.nextSlot(); slot++) {
      Value proposed = member.acceptor().votedValue(slot);
      Value chosen = replica.chosen(slot);
      if (proposed == null || proposed.isChange() || (chosen != null && !chosen.equals(proposed))) {
        return false;
      }
    }
    return member.learner().end() <= leader.nextSlot()
        && !leader.isPaused()
        && parts.transition.isOver(leader)
        && parts.transition.mayGiveOut(leader)
        && member.leanVotes().areAgreed(leader.followers());
  }

  private Round round(Ballot ballot, Configuration group) {
    Incarnations known = replica.incarnations();
    List<Peer> peers = new ArrayList<>();
    for (int node : replica.audience()) {
      peers.add(new Peer(node, group.isAcceptor(node) ? known.of(node) : 0));
    }
    int leader = ballot.node();
    return new Round(
        new Envelope(
            replica.config().group(),
            replica.clusterId(),
            leader,
            replica.isLeader() ? replica.incarnation() : known.of(leader),
            new Message.Accept(ballot, 0, ANY, true)),
        replica.envelope(new Message.Learn(ballot, 0, member.incarnations().get())),
        peers,
        group.quorums().phase2(),
        member.leanVotes().followersNeedEachOther(replica.nextSlot()));
  }

  /** True if a leader has requests that wait for a batch, but could otherwise give terms. */
  public boolean hasWaitingRequests() {
    Leader leader = parts.leadership.leader();
    return leader != null && replica.router().hasQueued() && proposesAtOnce(leader);
  }

  /** True if a leader has more than one request at a time. */
  public boolean isCrowded() {
    Leader leader = parts.leadership.leader();
    return leader != null && leader.pendingRequests().size() > 1;
  }

  /**
   * A step in which a leader proposes the requests that wait, and then a value, if there is one.
   * The value gets a slot even if it had one before.
   */
  public static void propose(Replica replica, @Nullable Value value, Effects out) {
    replica.router().proposeAtOnce(value, out.sink());
  }

  /** A new sequence, until a value of the session is delivered or any session is evicted. */
  public long nextSequence(long session) {
    return parts.appliedState.highest(session) + 1;
  }

  /** The sessions that were evicted since the start or the last snapshot. */
  public long evictions() {
    return parts.appliedState.evictions();
  }
}
