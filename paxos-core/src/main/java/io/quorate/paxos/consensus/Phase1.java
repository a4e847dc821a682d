package io.quorate.paxos.consensus;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Configurations.Epoch;
import io.quorate.paxos.Effect;
import io.quorate.paxos.message.Message.Prepare;
import io.quorate.paxos.message.Message.Promise;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.MemberIndex;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Phase 1 ("Paxos Made Simple", section 2.2): before a node proposes in a ballot of its own, a
 * quorum promises to accept nothing lower, and reports what it has accepted so far. Any value that
 * a lower ballot has chosen, or may still choose, is in those reports.
 *
 * <p>One PREPARE covers all slots from the first that the candidate has not delivered (section 3).
 * A promise that does not fit a message comes in pages, each requested by another PREPARE.
 */
public final class Phase1 {

  private final Member member;
  private final MemberIndex members;
  private final Acceptor acceptor;
  private final FailureDetector detector;
  private final Leadership leadership;
  private final Proposer proposer;
  private final BiConsumer<Leader, EffectSink> onElected;

  /**
   * @param onElected called when a new leader has made its first proposals
   */
  public Phase1(
      Member member,
      FailureDetector detector,
      Leadership leadership,
      Proposer proposer,
      BiConsumer<Leader, EffectSink> onElected) {
    this.member = member;
    this.members = member.members();
    this.acceptor = member.acceptor();
    this.detector = detector;
    this.leadership = leadership;
    this.proposer = proposer;
    this.onElected = onElected;
  }

  /**
   * <b>Phase 1a</b>: becomes a candidate and sends PREPARE. Its own acceptor promises first, so the
   * ballot is not used again after a restart.
   *
   * @param ballot owned by this node, and higher than any that it has seen
   * @param handedOver the ballot of the leader that has handed over to this node, or null
   */
  void prepare(Ballot ballot, @Nullable Ballot handedOver, EffectSink out) {
    assert ballot.node() == members.self() && ballot.compareTo(acceptor.promised()) > 0
        : "a candidate needs a new ballot of its own, but takes " + ballot;
    acceptor.promiseAndStore(ballot, out);
    Candidate candidate =
        new Candidate(
            ballot,
            handedOver,
            member.learner().nextSlot(),
            windowSlots(),
            openEpochs(),
            member.rulesHash());
    member.counts().candidacies++;
    leadership.becomeCandidate(candidate, out);
    int self = members.selfIndex();
    out.add(new Effect.Broadcast(candidate.nextPrepare(self)));
    while (!candidate.isComplete(self)) {
      candidate.countPromise(self, page(candidate.nextPrepare(self).fromSlot()));
    }
    takeOverIfElected(candidate, out);
  }

  /**
   * <b>Phase 1b</b>: promises the ballot and reports its votes, unless it has promised a higher
   * one.
   */
  public void onPrepare(int sender, Prepare prepare, EffectSink out) {
    Ballot ballot = prepare.ballot();
    if (!leadership.owns(sender, ballot)) {
      return;
    }
    if (acceptor.refuses(ballot)) {
      acceptor.refuse(sender, out);
      return;
    }
    Ballot handedOver = prepare.handedOver();
    if (handedOver != null) {
      leadership.leaseGrant().release(handedOver);
    }
    if (!leadership.isFreeFor(sender)) {
      return; // A leader still holds this member's lease. The candidate will retry.
    }
    boolean isNew = acceptor.promiseAndStore(ballot, out);
    leadership.makeWayFor(ballot, isNew, prepare.fromSlot(), out);
    assert leadership.leader() == null && leadership.candidate() == null
        : "a node keeps its own ballot although it has promised " + ballot;
    out.add(new Effect.Send(sender, page(prepare.fromSlot())));
  }

  /**
   * Counts a page of a promise. With the promises of a quorum, the candidate starts phase 2.
   *
   * @param index the sender's index
   * @return the slot that this node must catch up to, if it is too far behind to lead; otherwise 0
   */
  public long onPromise(Candidate candidate, int index, Promise promise, EffectSink out) {
    if (!candidate.countPromise(index, promise)) {
      return 0;
    }
    member.window().raise(promise.watermark());
    detector.heard();
    if (candidate.isTooFarBehind()) {
      leadership.stepDown(candidate.ballot().round());
      return candidate.chosenBelow();
    }
    takeOverIfElected(candidate, out);
    if (leadership.candidate() == candidate && !candidate.isComplete(index)) {
      leadership.turnPage();
      out.add(new Effect.Send(members.node(index), candidate.nextPrepare(index)));
    }
    return 0;
  }

  private void takeOverIfElected(Candidate candidate, EffectSink out) {
    if (candidate.hasQuorum()) {
      member.counts().electionsWon++;
      member.counts().handOversTaken += candidate.isSuccessor() ? 1 : 0;
      Leader leader = proposer.takeOver(candidate, out);
      if (leader != null) {
        onElected.accept(leader, out);
      }
    }
  }

  /** Sends PREPARE again to the members whose promise is incomplete. */
  void repeatPrepare(Candidate candidate, EffectSink out) {
    for (int node : member.activeMembers().audience()) {
      int index = members.indexOf(node);
      if (!candidate.isComplete(index)) {
        out.add(new Effect.Send(node, candidate.nextPrepare(index)));
      }
    }
  }

  /** The configurations of all slots that are open to this node; it needs a quorum of each. */
  List<Epoch> openEpochs() {
    long nextSlot = member.learner().nextSlot();
    return member.configurations().governing(nextSlot, nextSlot + windowSlots());
  }

  private int windowSlots() {
    return member.config().limits().windowSlots();
  }

  private Promise page(long fromSlot) {
    return acceptor.page(fromSlot, member.window().watermark(), member.incarnations().get());
  }
}
