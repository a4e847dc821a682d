package io.quorate.paxos;

import io.quorate.paxos.Configurations.Epoch;
import io.quorate.paxos.message.Message.Canvass;
import io.quorate.paxos.message.Message.HandOver;
import io.quorate.paxos.message.Message.Prepare;
import io.quorate.paxos.message.Message.Promise;
import io.quorate.paxos.message.Message.Recover;
import io.quorate.paxos.message.Message.Support;
import io.quorate.paxos.role.Acceptor;
import io.quorate.paxos.role.Candidate;
import io.quorate.paxos.role.FailureDetector;
import io.quorate.paxos.role.Learner;
import io.quorate.paxos.role.PreVote;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Elects a leader: a pre-vote, then phase 1.
 *
 * <p>The pre-vote (Ongaro, "Consensus: Bridging Theory and Practice", 2014, section 9.6) asks
 * whether members would support a candidacy. Members that hear a leader do not answer, so an
 * isolated node cannot depose a working leader.
 *
 * <p>Phase 1 ("Paxos Made Simple", section 2.2): before a node proposes in a ballot of its own, a
 * quorum promises to accept nothing lower any more, and tells what it has accepted so far. Whatever
 * a lower ballot has chosen, or may yet be thought to have chosen, is among that.
 *
 * <p>One PREPARE is for all slots at once, from the first that the candidate has not delivered.
 */
final class Election {

  private final Member member;
  private final SharedRules rules;
  private final ReplicaConfig config;
  private final Members members;
  private final Configurations configurations;
  private final Membership membership;
  private final Acceptor acceptor;
  private final Learner learner;
  private final FailureDetector detector;
  private final Leadership leadership;
  private final Proposer proposer;
  private final CatchUp catchUp;
  private final Window window;
  private final IncarnationTracker incarnationTracker;
  private final Counters counters;
  private int repeatIn;

  /** A lease kept this node from standing at its last election timeout. */
  private boolean wasBound;

  /**
   * By member index, the end of this node's votes when the member asked for its first page. Later
   * votes are not reported: they were cast with knowledge of the restart, and under load the pages
   * would never end.
   */
  private long[] lostBelow;

  /** The pre-vote for a candidacy of this node; null while there is none. */
  private @Nullable PreVote preVote;

  Election(
      Member member,
      FailureDetector detector,
      Leadership leadership,
      Proposer proposer,
      CatchUp catchUp) {
    this.member = member;
    this.rules = member.rules();
    this.config = member.config();
    this.members = member.members();
    this.configurations = member.configurations();
    this.membership = member.membership();
    this.acceptor = member.acceptor();
    this.learner = member.learner();
    this.window = member.window();
    this.incarnationTracker = member.incarnationTracker();
    this.counters = member.counters();
    this.detector = detector;
    this.leadership = leadership;
    this.proposer = proposer;
    this.catchUp = catchUp;
    this.lostBelow = new long[members.size()];
    Arrays.fill(lostBelow, Long.MAX_VALUE);
    members.onGrowth(this::addMember);
  }

  private void addMember(int size) {
    lostBelow = Arrays.copyOf(lostBelow, size);
    lostBelow[size - 1] = Long.MAX_VALUE;
  }

  /**
   * One tick of a replica that does not lead.
   *
   * @param mayStand false while the replica rejoins
   */
  void tick(boolean mayStand, Effects out) {
    Candidate standing = leadership.candidate();
    if (leadership.trusted() != 0) {
      preVote = null; // There is a leader, so the pre-vote ends.
    }
    if (detector.tick()) {
      lookForLeader(mayStand, out);
    } else if (standing != null && --repeatIn <= 0) {
      repeatPrepare(standing, out);
    } else if (preVote != null && --repeatIn <= 0) {
      repeatCanvass(preVote, out);
    }
  }

  /** Ticks that would do nothing but count, while nothing is heard. */
  int quietTicks() {
    return leadership.candidate() == null && preVote == null ? detector.quietTicks() : 0;
  }

  /** A member said something: this node is not deaf. */
  void heardMember() {
    detector.heardMember();
  }

  // ---------------------------------------------------------------- the candidate

  private void canvassIfFree(Effects out) {
    if (!leadership.isResting() && isFreeFor(members.self())) {
      canvass(out);
    }
  }

  /**
   * Handles an election timeout. If leases outlast it, all members become free at once, so the
   * timers restart to give the backup its head start.
   */
  private void canvassInTurn(Effects out) {
    boolean isFree = isFreeFor(members.self());
    if (isFree && wasBound && config.succession().backup() != 0) {
      detector.rearm();
    } else {
      canvassIfFree(out);
    }
    wasBound = !isFree;
  }

  /** False, and counted, while a lease keeps this member from supporting the node. */
  private boolean isFreeFor(int node) {
    if (leadership.leaseGrant().bindsAgainst(node)) {
      counters.heldByPledge++;
      return false;
    }
    return true;
  }

  /** A member that may not stand waits for others to hold an election. */
  private void lookForLeader(boolean mayStand, Effects out) {
    if (mayStand && membership.mayLead()) {
      canvassInTurn(out);
    } else {
      leadership.suspect(out);
      detector.rearm();
    }
  }

  /** The configurations of all slots that are open to this node. */
  private List<Epoch> open() {
    long nextSlot = learner.nextSlot();
    return configurations.governing(nextSlot, nextSlot + config.limits().windowSlots());
  }

  private void canvass(Effects out) {
    int round = leadership.highestRound();
    if (round == Integer.MAX_VALUE) {
      return; // No higher round exists; only a forged ballot can have brought us here.
    }
    PreVote opened = new PreVote(new Ballot(round + 1, members.self()), open());
    opened.support(members.selfIndex());
    preVote = opened;
    detector.stood();
    repeatIn = config.timing().retransmitTicks();
    leadership.suspect(out);
    out.add(new Effect.Broadcast(new Canvass(opened.ballot(), member.rules().own())));
    standIfWelcome(opened, out);
  }

  private void repeatCanvass(PreVote open, Effects out) {
    repeatIn = config.timing().retransmitTicks();
    for (int node : membership.audience()) {
      if (!open.supports(members.indexOf(node))) {
        out.add(new Effect.Send(node, new Canvass(open.ballot(), member.rules().own())));
      }
    }
  }

  /** Welcomes a candidacy, unless this node leads or hears who leads, or has promised more. */
  void onCanvass(int sender, Canvass canvass, Effects out) {
    if (!leadership.owns(sender, canvass.ballot())) {
      return;
    }
    if (leadership.leader() != null) {
      leadership.onJoin(sender, out);
    } else if (acceptor.promised().compareTo(canvass.ballot()) >= 0) {
      leadership.refuse(sender, out);
    } else if ((leadership.isOpen() || !detector.hearsLeader()) && isFreeFor(sender)) {
      out.add(new Effect.Send(sender, new Support(canvass.ballot())));
    }
  }

  /** Counts a pre-vote. Phase 1 starts at a quorum, unless a leader was heard meanwhile. */
  void onSupport(int member, Support support, Effects out) {
    PreVote open = preVote;
    if (open != null && open.ballot().equals(support.ballot()) && leadership.trusted() == 0) {
      open.support(member);
      standIfWelcome(open, out);
    }
  }

  private void standIfWelcome(PreVote open, Effects out) {
    int round = leadership.highestRound();
    if (open.isWelcome() && round < Integer.MAX_VALUE && isFreeFor(members.self())) {
      preVote = null;
      stand(new Ballot(round + 1, members.self()), null, out);
    }
  }

  /** The leader asks this node to take over, so it stands without a pre-vote. */
  void onHandOver(int sender, HandOver turn, Effects out) {
    boolean follows =
        leadership.owns(sender, turn.ballot())
            && membership.mayLead()
            && acceptor.hasPromised(turn.ballot())
            && leadership.trusted() == sender
            && learner.nextSlot() >= turn.deliveredBelow();
    if (!follows) {
      return;
    }
    leadership.leaseGrant().release(turn.ballot());
    int round = leadership.highestRound();
    if (round < Integer.MAX_VALUE && isFreeFor(members.self())) {
      preVote = null;
      detector.rearm();
      stand(new Ballot(round + 1, members.self()), turn.ballot(), out);
    }
  }

  /** Starts a pre-vote at once if the link that went down leads to the leader. */
  void linkDown(int node, Effects out) {
    if (leadership.leader() == null && leadership.trusted() == node && membership.mayLead()) {
      counters.pollsAtHints++;
      canvassIfFree(out);
    }
  }

  private void stand(Ballot ballot, @Nullable Ballot handedOver, Effects out) {
    leadership.promise(ballot, out);
    Candidate standing =
        new Candidate(
            ballot, handedOver, learner.nextSlot(), config.limits().windowSlots(), open());
    counters.candidacies++;
    repeatIn = config.timing().retransmitTicks();
    leadership.stand(standing, out);
    out.add(
        new Effect.Broadcast(rules.stamp(new Prepare(ballot, standing.fromSlot(), handedOver))));
    promiseToSelf(standing, out);
  }

  private void promiseToSelf(Candidate standing, Effects out) {
    int self = members.selfIndex();
    while (!standing.isComplete(self)) {
      standing.promise(self, page(standing.ask(self).fromSlot()));
    }
    takeOverIfElected(standing, out);
  }

  private Promise page(long fromSlot) {
    return acceptor.page(fromSlot, window.watermark(), incarnationTracker.told());
  }

  void onPromise(int sender, int member, Promise promise, Effects out) {
    Candidate standing = leadership.candidate();
    if (standing == null) {
      promisedToLeader(sender, member, promise, out);
      return;
    }
    if (!standing.promise(member, promise)) {
      return;
    }
    window.raise(promise.watermark());
    detector.heard();
    if (standing.isOutrun()) {
      catchUp.chosenBelow(standing.chosenBelow(), member);
      leadership.standDown(standing.ballot().round());
      return;
    }
    takeOverIfElected(standing, out);
    if (leadership.candidate() == standing && !standing.isComplete(member)) {
      leadership.turnPage();
      out.add(new Effect.Send(sender, rules.stamp(standing.ask(member))));
    }
  }

  private void promisedToLeader(int sender, int member, Promise promise, Effects out) {
    long chosenBelow = proposer.transition().promise(sender, member, promise, out);
    if (chosenBelow > 0) {
      catchUp.chosenBelow(chosenBelow, member);
      leadership.abdicate(out);
    }
  }

  private void takeOverIfElected(Candidate standing, Effects out) {
    if (standing.hasQuorum()) {
      counters.electionsWon++;
      counters.handOversTaken += standing.isHeir() ? 1 : 0;
      proposer.takeOver(standing, out);
    }
  }

  private void repeatPrepare(Candidate standing, Effects out) {
    repeatIn = config.timing().retransmitTicks();
    for (int node : membership.audience()) {
      int member = members.indexOf(node);
      if (!standing.isComplete(member)) {
        out.add(new Effect.Send(node, rules.stamp(standing.ask(member))));
      }
    }
  }

  // ---------------------------------------------------------------- the acceptor

  /** Promises and sends the requested page, unless a higher ballot is promised. */
  void onPrepare(int sender, Prepare prepare, Effects out) {
    if (!leadership.owns(sender, prepare.ballot())) {
      return;
    }
    if (acceptor.refuses(prepare.ballot())) {
      leadership.refuse(sender, out);
      return;
    }
    Ballot handedOver = prepare.handedOver();
    if (handedOver != null) {
      leadership.leaseGrant().release(handedOver);
    }
    if (!isFreeFor(sender)) {
      return; // It will ask again, and a leader may rely on this member until then.
    }
    leadership.makeWayFor(prepare.ballot(), prepare.fromSlot(), out);
    out.add(new Effect.Send(sender, page(prepare.fromSlot())));
  }

  /** Answers a RECOVER. In a volatile group its sender can no longer be the leader. */
  void onRecover(int sender, int incarnation, Recover recover, Effects out) {
    if (config.durability() == Durability.VOLATILE && leadership.trusted() == sender) {
      leadership.suspect(out);
    }
    int index = members.indexOf(sender);
    leadership.forgetProgress(index);
    int echo = recover.nonce() == 0 ? incarnation : recover.nonce();
    sendState(
        index,
        echo,
        recover.fromSlot(),
        incarnationTracker.toldTo(sender, index, incarnation),
        out);
  }

  /** Sends a page of this node's acceptor state to a member that recovers or rejoins. */
  void sendState(int index, int echo, long fromSlot, Incarnations known, Effects out) {
    if (fromSlot == 0) {
      lostBelow[index] = acceptor.votesEnd();
    }
    out.add(
        new Effect.Send(
            members.node(index),
            acceptor.tell(
                echo, fromSlot, lostBelow[index], window.watermark(), learner.nextSlot(), known)));
  }
}
