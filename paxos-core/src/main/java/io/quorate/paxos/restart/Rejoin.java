package io.quorate.paxos.restart;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Timing;
import io.quorate.paxos.catchup.CatchUp;
import io.quorate.paxos.consensus.Acceptor;
import io.quorate.paxos.consensus.Leadership;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Recovered;
import io.quorate.paxos.message.Message.Vote;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.MemberIndex;
import io.quorate.paxos.state.Records;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The start of a durable member. A member cannot tell its own store from an older copy of it, so it
 * treats every start as a possible rollback: <b>it asks every node of the group for its acceptor
 * state and merges that into its own before it counts in a quorum</b>. It votes once it has adopted
 * each node's promise. It takes part in elections once it has also delivered what each node had
 * delivered and adopted the votes above that.
 *
 * <p><b>Why that is safe.</b> Whatever a copy lacks, and the group relies on, is also in another
 * node's store. The owner of a ballot stores its own promise before it asks for others, so the
 * merged promise is at least as high as any that the member has forgotten. A value chosen with a
 * forgotten vote was accepted by the rest of its quorum, and each of them holds a vote for it or
 * has delivered the slot. So the member now either reports that value to candidates, or tells them
 * that the slot is decided ({@link Acceptor#forgetBelow}). Reporting another node's vote does no
 * harm, because every proposal at or above the ballot that chose a value has that value ("Paxos
 * Made Simple", P2b). The member asks every node, since the configuration in the copy may be
 * outdated, and answers echo a nonce, since the count of starts in the copy may be too. The
 * argument relies on stores alone, so it holds however often the others have restarted.
 *
 * <p><b>The fence.</b> A leader's own vote is the exception: no other store has it while its
 * proposal is under way. So a node's answer is final only if the node has promised a
 * <em>fence</em>, a ballot above all that the member can have led in. The node has then voted for
 * that proposal already, or never will. Before a node answers a JOIN, it promises the JOIN's
 * ballot, or {@linkplain Ballot#notOf the next} if the member owns that one. The copy may lack
 * later ballots of the member, but a quorum has promised each of those. So the member raises the
 * fence to the highest promise that it is told, and asks the nodes that were below it again. A node
 * of release 0.8.0 ignores the fence, and then counts as absent until an election raises its
 * promise.
 *
 * <p><b>The limit.</b> A group must survive a restart while a member is down. So the member stops
 * waiting for a node that has not answered for an election timeout. If only such nodes hold what a
 * copy lacks, the start looks like an ordinary one to all others, and writes can be lost. The
 * member keeps asking these nodes, and {@link StoreCheck} raises the alarm when they return. In an
 * open group a member can ask only the nodes of the configurations that it knows, and those that it
 * learns of or hears from before it has rejoined.
 */
public final class Rejoin {

  /** Members that start together receive each other's first JOIN within this many ticks. */
  private static final int TOGETHER_TICKS = 2;

  /** The longest pause between two questions to an absent node, in election timeouts. */
  private static final int PAUSE_TIMEOUTS_MAX = 4;

  /** A node that runs commit 8906a56 never answers, however often it is heard and asked. */
  private static final int EARLY_REPEATS_MAX = 3;

  /** A node whose state is not fully merged yet. */
  private static final class Peer {
    final int index;
    RecoveryAnswer answer = new RecoveryAnswer();
    int incarnation;
    boolean acceptsStore;

    /** It was asked because it spoke, though no known configuration names it. */
    boolean isStranger;

    /** True once its votes were merged, but came with a promise below the fence. */
    boolean isAskedAgain;

    int votesMerged;
    int earlyRepeats;
    long answeredAt;
    long askedAt;

    Peer(int index) {
      this.index = index;
    }

    boolean hasAnswered() {
      return acceptsStore && answer.hasPages();
    }

    /** Forgets the pages that it has sent. */
    void beginAgain() {
      answer = new RecoveryAnswer();
      votesMerged = 0;
    }
  }

  private final Member member;
  private final Identity identity;
  private final Acceptor acceptor;
  private final Learner learner;
  private final Leadership leadership;
  private final CatchUp catchUp;
  private final Timing timing;
  private final List<Peer> pending = new ArrayList<>();

  /** The nodes whose state is merged, while a higher fence can still make them pending again. */
  private final List<Peer> merged = new ArrayList<>();

  private Ballot fence = Records.NO_PROMISE;

  /** The indexes of all nodes that are or were pending. */
  private final BitSet asked = new BitSet();

  /** True once the member has been free to take part in elections. */
  private boolean hasRejoined;

  /** Describes the store as it was at the start, however late it is repeated. */
  private Message.Join join = new Message.Join(0);

  /**
   * The highest watermark in an answer. The member fetches the slots below it even if the node that
   * answered is gone. That blocks no election, because every phase-1 quorum has a member that has
   * delivered them, unless that was this member and its store is an older copy.
   */
  private long settledBelow;

  private long now;
  private boolean mayVote = true;

  /**
   * False until an answer proves that the question has left; it waits for the store's first sync.
   */
  private boolean isTiming;

  public Rejoin(Member member, Identity identity, Leadership leadership, CatchUp catchUp) {
    this.member = member;
    this.identity = identity;
    this.acceptor = member.acceptor();
    this.learner = member.learner();
    this.leadership = leadership;
    this.catchUp = catchUp;
    this.timing = member.config().timing();
  }

  /** Sends the question to the other nodes. */
  public void begin(Message.Join question, EffectSink out) {
    join = question;
    raiseFence(acceptor.promised());
    out.add(new Effect.Broadcast(join));
    MemberIndex members = member.members();
    for (int index = 0; index < members.size(); index++) {
      if (member.activeMembers().isAskedAtStart(index)) {
        asked.set(index);
        pending.add(new Peer(index));
        if (!member.activeMembers().audience().contains(members.node(index))) {
          out.add(new Effect.Send(members.node(index), join));
        }
      }
    }
    mayVote = pending.isEmpty();
    isTiming = mayNeverBeAnswered();
  }

  /** True if the member can elect itself, or its group may have members that run commit 8906a56. */
  private boolean mayNeverBeAnswered() {
    Configuration current = member.configurations().newest().configuration();
    return identity.cluster().id() == Envelope.NO_CLUSTER_ID
        || (current.quorums().phase1() == 1 && current.isAcceptor(member.members().self()));
  }

  // ---------------------------------------------------------------- what the member may do

  /** True once the state of every node is merged. */
  public boolean isOver() {
    return pending.isEmpty();
  }

  /** True once the promise of every reachable node is adopted. */
  public boolean mayVote() {
    return mayVote;
  }

  /**
   * True if the member may promise and become a candidate: the state of every reachable node is
   * merged.
   */
  public boolean mayElect() {
    return pending.isEmpty()
        || (learner.nextSlot() >= settledBelow && pending.stream().allMatch(this::isAbsent));
  }

  /**
   * True once the peer with this index, and every other reachable peer, has checked this restarted
   * replica's stored state and found nothing wrong.
   */
  public boolean isStoreAcceptedBy(int index) {
    Peer peer = peer(index);
    return mayVote && (peer == null || peer.acceptsStore);
  }

  private boolean isAbsent(Peer peer) {
    return isTiming && now - peer.answeredAt >= timing.electionTicksMin() - 1;
  }

  /** True if the message asks for something that the member may not give yet. */
  public boolean isTooEarly(Message message) {
    return switch (message) {
      case Message.Accept _ -> !mayVote;
      // A member with an empty store would take this store's state for complete.
      case Message.Recover recover -> recover.fromSlot() == 0 && !mayElect();
      case Message.Prepare _, Message.Canvass _, Message.Support _, Message.HandOver _ ->
          !mayElect();
      // A NACK would depose the leader because of a store that is not checked yet.
      case Message.Trust trust -> !mayVote && acceptor.refuses(trust.ballot());
      default -> false;
    };
  }

  // ---------------------------------------------------------------- asking

  public void tick(EffectSink out) {
    now++;
    if (isOver()) {
      return;
    }
    for (Peer peer : pending) {
      if (now >= nextQuestionAt(peer)) {
        ask(peer, out);
      }
    }
  }

  /** The pause doubles while a node stays absent. */
  private long nextQuestionAt(Peer peer) {
    long shortest = Math.clamp(timing.electionTicksMin() / 3, 1, timing.retransmitTicks());
    long longest = (long) PAUSE_TIMEOUTS_MAX * timing.electionTicksMax();
    long silence = isAbsent(peer) ? peer.askedAt - peer.answeredAt : 0;
    return peer.askedAt + Math.clamp(silence, shortest, longest);
  }

  /** The number of ticks that will pass without a question. */
  public int quietTicks() {
    long quiet = Integer.MAX_VALUE;
    for (Peer peer : pending) {
      boolean isIdle = isAbsent(peer) && !peer.hasAnswered();
      quiet = Math.min(quiet, isIdle ? Math.max(0, nextQuestionAt(peer) - now - 1) : 0);
    }
    return (int) quiet;
  }

  /** A node that has sent all pages is still asked, to learn whether it remains reachable. */
  private void ask(Peer peer, EffectSink out) {
    peer.askedAt = now;
    Message question =
        peer.hasAnswered() && !peer.answer.isComplete()
            ? new Message.Recover(peer.answer.nextPage(), join.rules(), join.nonce())
            : peer.isAskedAgain ? join.withPromise(fence) : join;
    out.add(new Effect.Send(member.members().node(peer.index), question));
  }

  /** Asks a node at once that has just started, is reachable again, or was unknown. */
  public void heard(int index, Message message, EffectSink out) {
    if (member.members().isOpen() && !hasRejoined && !asked.get(index) && seeksQuorum(message)) {
      // All nodes that this member knows may be gone, and no leader may be left to tell it so.
      askAlso(index, out).isStranger = true;
      return;
    }
    Peer peer = peer(index);
    if (peer == null || peer.hasAnswered() || now - peer.askedAt < TOGETHER_TICKS) {
      return;
    }
    if (message instanceof Message.Join other && other.nonce() != 0 && !isAbsent(peer)) {
      ask(peer, out);
    } else if (isAbsent(peer) && peer.earlyRepeats < EARLY_REPEATS_MAX) {
      peer.earlyRepeats++;
      ask(peer, out);
    }
  }

  private static boolean seeksQuorum(Message message) {
    return message instanceof Message.Canvass
        || message instanceof Message.Prepare
        || message instanceof Message.Trust;
  }

  private Peer askAlso(int index, EffectSink out) {
    asked.set(index);
    Peer peer = new Peer(index);
    peer.answeredAt = now;
    pending.add(peer);
    mayVote = false;
    ask(peer, out);
    return peer;
  }

  private @Nullable Peer peer(int index) {
    for (Peer peer : pending) {
      if (peer.index == index) {
        return peer;
      }
    }
    return null;
  }

  /** Takes an answer to this start: a page, or the verdict that the node accepts the store. */
  public void onAnswer(int index, int incarnation, Recovered answer, EffectSink out) {
    Peer peer = peer(index);
    if (peer == null) {
      return;
    }
    if (peer.incarnation != incarnation) {
      // Pages of different starts do not add up: the node may have been rolled back itself.
      peer.incarnation = incarnation;
      peer.acceptsStore = false;
      peer.beginAgain();
    }
    if (!isTiming) {
      isTiming = true;
      pending.forEach(each -> each.answeredAt = now);
    }
    boolean isVerdict = answer.fromSlot() == Recovered.TO_JOIN;
    if (peer.isAskedAgain && (isVerdict || answer.promised().compareTo(fence) < 0)) {
      peer.acceptsStore |= isVerdict;
      return;
    }
    peer.answeredAt = now;
    if (isVerdict) {
      peer.acceptsStore = true;
    } else if (peer.answer.take(answer, member.config().limits().windowSlots())
        && !peer.answer.isComplete()) {
      ask(peer, out);
    }
    if (peer.hasAnswered()) {
      member.window().raise(peer.answer.watermark());
      settledBelow =
          Math.max(settledBelow, Math.min(peer.answer.watermark(), peer.answer.chosenBelow()));
      catchUp.chosenBelow(peer.answer.chosenBelow(), index);
      leadership.adopt(peer.answer.promised(), out);
      // Later promises may be for this start's own ballots.
      if (!mayVote && !peer.isAskedAgain) {
        raiseFence(peer.answer.promised());
      }
    }
  }

  /** A first start may use the first ballot, unless a node knows of an earlier start. */
  private void raiseFence(Ballot promised) {
    boolean isFounding = member.records().incarnation() == 1 && isFirstBallot(promised);
    Ballot above = isFounding ? promised : promised.notOf(member.members().self());
    fence = above.compareTo(fence) > 0 ? above : fence;
  }

  private boolean isFirstBallot(Ballot ballot) {
    return ballot.round() == 0 && ballot.node() == member.config().firstLeader();
  }

  // ---------------------------------------------------------------- merging

  /** Merges as much as the member's progress allows; called at the end of a step. */
  public void merge(EffectSink out) {
    if (isOver()) {
      return;
    }
    pending.removeIf(peer -> peer.hasAnswered() && merge(peer, out) && merged.add(peer));
    askAgainBelowFence(out);
    if (member.members().isOpen()) {
      followConfigurations(out);
    }
    mayVote =
        mayVote
            || pending.stream()
                .allMatch(each -> each.hasAnswered() || each.isAskedAgain || isAbsent(each));
    if (isOver()) {
      merged.clear();
    }
    if (isOver() && member.records().incarnation() == 1) {
      confirmFirstStart(out);
    }
  }

  private void askAgainBelowFence(EffectSink out) {
    for (Peer peer : List.copyOf(merged)) {
      if (peer.answer.isBelow(fence)) {
        merged.remove(peer);
        pending.add(peer);
        peer.beginAgain();
        peer.isAskedAgain = true;
        peer.answeredAt = now;
        ask(peer, out);
      }
    }
  }

  /**
   * Every node has answered this first start. If no election has happened, any forgotten lease was
   * granted to the first leader, which starts to lead unless something was proposed already.
   */
  private void confirmFirstStart(EffectSink out) {
    if (isFirstBallot(acceptor.promised())) {
      leadership.leaseGrant().goesOn(acceptor.promised());
      boolean isUndecided = leadership.trusted() == 0 && leadership.candidate() == null;
      if (isUndecided && learner.nextSlot() == 0 && acceptor.votesEnd() == 0) {
        leadership.boot(out);
      }
    }
  }

  /** Returns true if nothing of the node's state is left to merge. */
  private boolean merge(Peer peer, EffectSink out) {
    RecoveryAnswer answer = peer.answer;
    List<Vote> votes = answer.votes();
    while (peer.votesMerged < votes.size()
        && member.window().isOpen(votes.get(peer.votesMerged).lastSlot())) {
      adopt(votes.get(peer.votesMerged++), out);
    }
    acceptor.forgetBelow(Math.min(answer.chosenBelow(), learner.nextSlot()));
    return answer.isComplete()
        && peer.votesMerged == votes.size()
        && learner.nextSlot() >= answer.chosenBelow();
  }

  /**
   * In an open group, asks the nodes that catching up has revealed, and stops waiting for removed
   * ones.
   */
  private void followConfigurations(EffectSink out) {
    pending.removeIf(peer -> !peer.hasAnswered() && !isAwaited(peer));
    if (hasRejoined) {
      return;
    }
    for (int node : member.activeMembers().audience()) {
      int index = member.members().indexOf(node);
      if (!asked.get(index)) {
        askAlso(index, out);
      }
    }
    hasRejoined = mayElect();
  }

  private boolean isAwaited(Peer peer) {
    return member.activeMembers().isAskedAtStart(peer.index)
        || (peer.isStranger && !isAbsent(peer));
  }

  private void adopt(Vote vote, EffectSink out) {
    if (vote.ballot().packed() <= acceptor.votedBallot(vote.slot())) {
      return;
    }
    if (vote.slot() < learner.nextSlot()) {
      acceptor.forgetBelow(vote.slot() + 1);
    } else {
      acceptor.recall(vote.ballot(), vote.slot(), vote.value());
      member.records().voted(vote.ballot(), vote.slot(), vote.value(), out);
    }
  }
}
