package io.quorate.paxos.consensus;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.message.Message.Ack;
import io.quorate.paxos.message.Message.Canvass;
import io.quorate.paxos.message.Message.HandOver;
import io.quorate.paxos.message.Message.Support;
import io.quorate.paxos.message.Message.Trust;
import io.quorate.paxos.state.ActiveMembers;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.MemberIndex;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this node runs {@link Phase1}, so that there is mostly one proposer ("Paxos Made
 * Simple", section 2.4). It follows a leader while heartbeats arrive. After an election timeout it
 * holds a pre-vote, and becomes a candidate if it wins that.
 *
 * <p>The pre-vote (Ongaro, "Consensus: Bridging Theory and Practice", 2014, section 9.6; CANVASS
 * and SUPPORT on the wire) asks whether members would support a candidacy. Members that hear a
 * leader do not answer, so an isolated node cannot depose a working leader.
 */
public final class Election {

  private final Member member;
  private final ReplicaConfig config;
  private final MemberIndex members;
  private final ActiveMembers activeMembers;
  private final Acceptor acceptor;
  private final Learner learner;
  private final FailureDetector detector;
  private final Leadership leadership;
  private final Phase1 phase1;

  /** Ticks until the pre-vote or the PREPARE is sent again. */
  private int repeatIn;

  /** True if a lease kept this node from starting a pre-vote at its last election timeout. */
  private boolean wasBound;

  /** Ticks for which this node has followed a leader without a heartbeat. */
  private int ticksWithoutHeartbeat;

  /** This node's pre-vote; null while there is none. */
  private @Nullable PreVote preVote;

  public Election(Member member, FailureDetector detector, Leadership leadership, Phase1 phase1) {
    this.member = member;
    this.config = member.config();
    this.members = member.members();
    this.activeMembers = member.activeMembers();
    this.acceptor = member.acceptor();
    this.learner = member.learner();
    this.detector = detector;
    this.leadership = leadership;
    this.phase1 = phase1;
  }

  // ---------------------------------------------------------------- while there is a leader

  /**
   * Acknowledges a heartbeat. That of a deposed leader is refused, so that it steps down.
   *
   * @return true if its sender leads
   */
  public boolean onTrust(int sender, Trust trust, EffectSink out) {
    Ballot ballot = trust.ballot();
    if (!leadership.owns(sender, ballot)) {
      return false;
    }
    if (acceptor.refuses(ballot)) {
      acceptor.refuse(sender, out);
      return false;
    }
    member.window().raise(trust.watermark());
    acceptor.promiseAndStore(ballot, out);
    leadership.follow(ballot, out);
    ticksWithoutHeartbeat = 0;
    // A heartbeat from below the forgotten votes may come from a leader that was deposed long ago.
    long round = acceptor.hasForgotten(trust.chosenBelow()) ? 0 : trust.round();
    boolean granted = round == 0 || leadership.leaseGrant().give(ballot);
    boolean lean = member.leanVotes().consents();
    Ack ack =
        new Ack(ballot, learner.nextSlot(), round, granted, member.incarnations().get(), lean);
    out.add(new Effect.Send(sender, ack));
    return true;
  }

  /** Notes a message from any member, which shows that this node can receive. */
  public void heardMember() {
    detector.heardMember();
  }

  /**
   * One tick of a replica that does not lead.
   *
   * @param mayElect false while the replica rejoins
   */
  public void tick(boolean mayElect, EffectSink out) {
    Candidate candidate = leadership.candidate();
    if (leadership.trusted() != 0) {
      preVote = null; // There is a leader, so the pre-vote ends.
    }
    remindLeader(out);
    if (detector.tick()) {
      onTimeout(mayElect, out);
    } else if (candidate != null && --repeatIn <= 0) {
      repeatIn = config.timing().retransmitTicks();
      phase1.repeatPrepare(candidate, out);
    } else if (preVote != null && --repeatIn <= 0) {
      repeatPreVote(preVote, out);
    }
  }

  /**
   * Proposals show that a leader is alive, but not that its timers run. Say its clock has nearly
   * stopped, and a LEARN is lost: this node then waits at that slot for a heartbeat that tells it
   * what is chosen. So it asks for one, by a pre-vote that goes to the leader alone.
   */
  private void remindLeader(EffectSink out) {
    ticksWithoutHeartbeat = leadership.trusted() == 0 ? 0 : ticksWithoutHeartbeat + 1;
    if (ticksWithoutHeartbeat > config.timing().electionTicksMax()) {
      ticksWithoutHeartbeat = 0;
      if (detector.hasJustHeard() && hasNextBallot()) {
        Canvass request = new Canvass(nextBallot(), member.rulesHash());
        out.add(new Effect.Send(leadership.trusted(), request));
      }
    }
  }

  /** The number of coming ticks that have no effect, unless a message arrives. */
  public int quietTicks() {
    int toReminder = config.timing().electionTicksMax() - ticksWithoutHeartbeat;
    boolean isQuiet = leadership.candidate() == null && preVote == null;
    return isQuiet ? Math.min(toReminder, detector.quietTicks()) : 0;
  }

  // ---------------------------------------------------------------- the pre-vote

  /**
   * A member that may not lead waits for the others to hold an election. If leases outlast the
   * timeout, all members become free at once, so the timers restart to give the backup its head
   * start.
   */
  private void onTimeout(boolean mayElect, EffectSink out) {
    if (!mayElect || !activeMembers.mayLead()) {
      leadership.suspect(out);
      detector.rearm();
      return;
    }
    boolean isFree = leadership.isFreeFor(members.self());
    if (isFree && wasBound && config.succession().backup() != 0) {
      detector.rearm();
    } else {
      beginPreVote(out);
    }
    wasBound = !isFree;
  }

  /** Starts a pre-vote at once if the link that went down leads to the leader. */
  public void linkDown(int node, EffectSink out) {
    if (leadership.leader() == null && leadership.trusted() == node && activeMembers.mayLead()) {
      member.counts().preVotesAtHints++;
      beginPreVote(out);
    }
  }

  private void beginPreVote(EffectSink out) {
    if (leadership.isResting() || !leadership.isFreeFor(members.self()) || !hasNextBallot()) {
      return;
    }
    PreVote begun = new PreVote(nextBallot(), phase1.openEpochs());
    begun.support(members.selfIndex());
    preVote = begun;
    detector.beganPreVote();
    repeatIn = config.timing().retransmitTicks();
    leadership.suspect(out);
    out.add(new Effect.Broadcast(new Canvass(begun.ballot(), member.rulesHash())));
    prepareIfWon(begun, out);
  }

  private void repeatPreVote(PreVote open, EffectSink out) {
    repeatIn = config.timing().retransmitTicks();
    for (int node : activeMembers.audience()) {
      if (!open.supports(members.indexOf(node))) {
        out.add(new Effect.Send(node, new Canvass(open.ballot(), member.rulesHash())));
      }
    }
  }

  /**
   * Supports a pre-vote, unless this node leads, hears a leader, or has promised as high a ballot,
   * or the sender has just failed as its leader.
   */
  public void onPreVote(int sender, Canvass request, EffectSink out) {
    if (!leadership.owns(sender, request.ballot())) {
      return;
    }
    if (leadership.leader() != null) {
      leadership.onJoin(sender, out);
    } else if (acceptor.promised().compareTo(request.ballot()) >= 0) {
      acceptor.refuse(sender, out);
    } else if (leadership.admitPreVote(sender) && mayBeFollowed(sender)) {
      out.add(new Effect.Send(sender, new Support(request.ballot())));
    }
  }

  private boolean mayBeFollowed(int node) {
    return (leadership.isOpen() || !detector.hearsLeader()) && leadership.isFreeFor(node);
  }

  /** Counts a supporter. Phase 1 starts at a quorum, unless a leader was heard meanwhile. */
  public void onSupport(int index, Support support, EffectSink out) {
    PreVote open = preVote;
    if (open != null && open.ballot().equals(support.ballot()) && leadership.trusted() == 0) {
      open.support(index);
      prepareIfWon(open, out);
    }
  }

  // ---------------------------------------------------------------- on to phase 1

  private void prepareIfWon(PreVote open, EffectSink out) {
    if (open.hasQuorum() && hasNextBallot() && leadership.isFreeFor(members.self())) {
      prepare(null, out);
    }
  }

  /** The leader asks this node to take over, so it becomes a candidate without a pre-vote. */
  public void onHandOver(int sender, HandOver handOver, EffectSink out) {
    boolean follows =
        leadership.owns(sender, handOver.ballot())
            && activeMembers.mayLead()
            && acceptor.hasPromised(handOver.ballot())
            && leadership.trusted() == sender
            && learner.nextSlot() >= handOver.deliveredBelow();
    if (!follows) {
      return;
    }
    leadership.leaseGrant().release(handOver.ballot());
    if (hasNextBallot() && leadership.isFreeFor(members.self())) {
      detector.rearm();
      prepare(handOver.ballot(), out);
    }
  }

  private void prepare(@Nullable Ballot handedOver, EffectSink out) {
    preVote = null;
    repeatIn = config.timing().retransmitTicks();
    phase1.prepare(nextBallot(), handedOver, out);
  }

  /** Only a forged ballot can use up the rounds. */
  private boolean hasNextBallot() {
    return leadership.highestRound() < Integer.MAX_VALUE;
  }

  private Ballot nextBallot() {
    return new Ballot(leadership.highestRound() + 1, members.self());
  }
}
