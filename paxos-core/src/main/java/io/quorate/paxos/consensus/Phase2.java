package io.quorate.paxos.consensus;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message.Accept;
import io.quorate.paxos.message.Message.Learn;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.Epochs;
import io.quorate.paxos.state.MemberIndex;
import io.quorate.paxos.state.Records;
import java.util.function.Supplier;

/**
 * Phase 2 and learning ("Paxos Made Simple", sections 2.2 and 2.3): the leader proposes a value for
 * a slot, each acceptor votes and tells every learner, and a value is chosen when a quorum has
 * voted for it in one ballot. That takes two message delays, and is all that happens while nothing
 * fails. {@link LeanVotes} leaves out the messages that nobody needs then.
 */
public final class Phase2 {

  private final MemberIndex members;
  private final Epochs configurations;
  private final Acceptor acceptor;
  private final Learner learner;
  private final Window window;
  private final Supplier<Incarnations> incarnations;
  private final LeanVotes leanVotes;
  private final Records records;
  private final Leadership leadership;

  private boolean hasNewValues;

  public Phase2(Member member, Leadership leadership) {
    this.members = member.members();
    this.configurations = member.configurations();
    this.acceptor = member.acceptor();
    this.learner = member.learner();
    this.window = member.window();
    this.incarnations = member.incarnations();
    this.leanVotes = member.leanVotes();
    this.records = member.records();
    this.leadership = leadership;
  }

  /** <b>Phase 2a</b>: sends ACCEPT, and votes. {@link Proposer} picks the slot and the value. */
  void propose(Ballot ballot, long slot, Value value, boolean isLean, EffectSink out) {
    assert !acceptor.refuses(ballot)
        : "a leader proposes in "
            + ballot
            + ", but its own acceptor has promised "
            + acceptor.promised();
    out.add(new Effect.Broadcast(new Accept(ballot, slot, value, isLean)));
    vote(ballot, slot, value, isLean, out);
  }

  /**
   * <b>Phase 2b</b>: votes for the proposal, unless a higher ballot is promised.
   *
   * @param accept has passed {@code replica.MessageFilter}, which makes every other check
   */
  public void onAccept(int sender, Accept accept, EffectSink out) {
    Ballot ballot = accept.ballot();
    long slot = accept.slot();
    if (acceptor.refuses(ballot)) {
      acceptor.refuse(sender, out);
      offer(ballot.packed(), slot, accept.value());
      return;
    }
    acceptor.promiseAndStore(ballot, out);
    leadership.follow(ballot, out);
    if (accept.lean() && leanVotes.isAcceptAVote()) {
      learner.learn(members.indexOf(sender), ballot, slot);
    }
    vote(ballot, slot, accept.value(), accept.lean(), out);
  }

  /**
   * Votes and sends LEARN, also for a repeated ACCEPT, since the first LEARN may be lost. A member
   * that is not an acceptor of the slot only keeps the value.
   */
  private void vote(Ballot ballot, long slot, Value value, boolean isLean, EffectSink out) {
    if (acceptor.vote(ballot, slot, value)) {
      records.voted(ballot, slot, value, out);
    }
    if (configurations.at(slot).isAcceptor(members.selfIndex())) {
      Learn vote = new Learn(ballot, slot, incarnations.get());
      if (isLean) {
        leanVotes.send(vote, out);
      } else {
        leanVotes.sendToAll(vote, out);
      }
    }
    learn(members.selfIndex(), ballot, slot);
  }

  /** <b>Learning</b>: counts the vote of the member with this index. */
  public void onLearn(int member, Learn learn) {
    if (window.takes(learn.slot())) {
      learn(member, learn.ballot(), learn.slot());
    }
  }

  /** Counts a vote. LEARN carries no value, so at a quorum this member's own vote supplies it. */
  private void learn(int member, Ballot ballot, long slot) {
    boolean isChosenWithoutValue = learner.learn(member, ballot, slot);
    Value voted = isChosenWithoutValue ? acceptor.votedValue(slot) : null;
    if (voted != null) {
      offer(acceptor.votedBallot(slot), slot, voted);
    }
  }

  private void offer(long ballot, long slot, Value value) {
    learner.offer(ballot, slot, value);
    hasNewValues = true;
  }

  /** A recovering member keeps a proposal like a vote, for its learner, but sends no LEARN. */
  public void overhear(int sender, Accept accept, EffectSink out) {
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

  /** Takes a value that another replica knows to be chosen. */
  public void choose(long slot, Value value) {
    if (learner.chosen(slot) == null) {
      learner.choose(slot, value);
      hasNewValues = true;
    }
  }

  /** True if a value has become known since the last call. */
  public boolean takeNewValues() {
    boolean had = hasNewValues;
    hasNewValues = false;
    return had;
  }
}
