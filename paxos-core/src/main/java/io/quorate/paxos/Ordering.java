package io.quorate.paxos;

import io.quorate.paxos.message.Message.Accept;
import io.quorate.paxos.message.Message.Learn;
import io.quorate.paxos.role.Acceptor;
import io.quorate.paxos.role.Learner;

/**
 * Phase 2, the normal course of things: the leader proposes a value for the next slot, the
 * acceptors vote and tell every learner, and a value with a quorum of votes of one ballot is chosen
 * and delivered in slot order. Two message delays from the leader to all, with no word back to it.
 *
 * <p>This class votes and counts votes. {@link Proposer} comes before it, and {@link Delivery}
 * after.
 */
final class Ordering {

  private final Members members;
  private final Configurations configurations;
  private final Acceptor acceptor;
  private final Learner learner;
  private final Window window;
  private final IncarnationTracker incarnationTracker;
  private final Records records;
  private final Leadership leadership;

  private boolean hasNewValues;

  Ordering(Member member, Leadership leadership) {
    this.members = member.members();
    this.configurations = member.configurations();
    this.acceptor = member.acceptor();
    this.learner = member.learner();
    this.window = member.window();
    this.incarnationTracker = member.incarnationTracker();
    this.records = member.records();
    this.leadership = leadership;
  }

  // ---------------------------------------------------------------- the acceptor

  void onAccept(int sender, Accept accept, Effects out) {
    Ballot ballot = accept.ballot();
    long slot = accept.slot();
    if (!leadership.owns(sender, ballot)
        || !window.takes(slot, accept.value())
        || acceptor.hasForgotten(slot)) {
      return;
    }
    if (acceptor.refuses(ballot)) {
      leadership.refuse(sender, out);
      offer(ballot.packed(), slot, accept.value());
      return;
    }
    leadership.follow(ballot, out);
    vote(ballot, slot, accept.value(), out);
  }

  /** A recovering member keeps a proposal like a vote, for its learner, but sends no LEARN. */
  void overhear(int sender, Accept accept, Effects out) {
    Ballot ballot = accept.ballot();
    long slot = accept.slot();
    if (leadership.owns(sender, ballot) && window.takes(slot, accept.value())) {
      // After a restart it has the proposals that it kept, but no promise.
      boolean isOlder = acceptor.refuses(ballot) || ballot.packed() < acceptor.votedBallot(slot);
      if (!isOlder && !acceptor.hasForgotten(slot)) {
        acceptor.vote(ballot, slot, accept.value());
      }
      offer(ballot.packed(), slot, accept.value());
    }
  }

  /**
   * Votes and sends LEARN, also for a repeated ACCEPT, since the first LEARN may be lost. A member
   * that is not an acceptor of the slot only keeps the value.
   */
  void vote(Ballot ballot, long slot, Value value, Effects out) {
    if (acceptor.vote(ballot, slot, value)) {
      records.voted(ballot, slot, value, out);
    }
    if (configurations.at(slot).isAcceptor(members.selfIndex())) {
      out.add(new Effect.Broadcast(new Learn(ballot, slot, incarnationTracker.told())));
    }
    learn(members.selfIndex(), ballot, slot);
  }

  // ---------------------------------------------------------------- the learner

  void onLearn(int member, Learn learn) {
    if (window.takes(learn.slot())) {
      learn(member, learn.ballot(), learn.slot());
    }
  }

  /** Counts a vote. LEARN carries no value, so at a quorum this member's own vote supplies it. */
  private void learn(int member, Ballot ballot, long slot) {
    boolean lacksValueAlone = learner.learn(member, ballot, slot);
    Value voted = lacksValueAlone ? acceptor.votedValue(slot) : null;
    if (voted != null) {
      offer(acceptor.votedBallot(slot), slot, voted);
    }
  }

  private void offer(long ballot, long slot, Value value) {
    learner.offer(ballot, slot, value);
    hasNewValues = true;
  }

  /** Another replica knows the chosen value. */
  void choose(long slot, Value value) {
    if (learner.chosen(slot) == null) {
      learner.choose(slot, value);
      hasNewValues = true;
    }
  }

  /** True if a value has become known since the last call. */
  boolean takeNewValues() {
    boolean had = hasNewValues;
    hasNewValues = false;
    return had;
  }
}
