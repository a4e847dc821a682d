package io.quorate.paxos.consensus;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Lease;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.state.Counts;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.MemberIndex;
import org.jspecify.annotations.Nullable;

/**
 * This replica's role as leader, candidate or follower, and which node it believes to lead. A
 * leader or candidate steps down as soon as it hears of a higher ballot.
 *
 * <p>Only liveness depends on which leader a node trusts. If two nodes believe that they lead,
 * members that promised the higher ballot vote only for that one.
 */
public final class Leadership {

  private final MemberIndex members;
  private final Acceptor acceptor;
  private final Learner learner;
  private final FailureDetector detector;
  private final ReplicaConfig config;
  private final Counts counts;
  private final Heartbeats heartbeats;

  private final LeaseGrant leaseGrant;
  private final LeanVotes leanVotes;
  private final FailedLeaders failedLeaders;

  private @Nullable Leader leader;
  private @Nullable Candidate candidate;
  private int trusted;

  /** The incarnation of the trusted node in its last heartbeat; 0 until one has arrived. */
  private int trustedIncarnation;

  private int highestRound;
  private long askedFrom;

  /** True while some candidate, perhaps this node, is fetching further pages of votes. */
  private boolean paging;

  /** Ticks for which this node does not start a pre-vote. */
  private int restTicks;

  public Leadership(Member member, FailureDetector detector) {
    this.members = member.members();
    this.acceptor = member.acceptor();
    this.learner = member.learner();

    this.counts = member.counts();

    this.heartbeats = new Heartbeats(member);
    this.detector = detector;

    this.config = member.config();
    this.leaseGrant = new LeaseGrant(config.reads().lease().ticks());
    this.leanVotes = member.leanVotes();
    this.failedLeaders = new FailedLeaders(config.timing().electionTicksMax());
    members.onGrowth(this::addMember);
  }

  private void addMember(int size) {
    if (leader != null) {
      leader.followers().grow(size);
      leader.rounds().grow(size);
    }
  }

  /** The lease that this member has granted. */
  public LeaseGrant leaseGrant() {
    return leaseGrant;
  }

  public Heartbeats heartbeats() {
    return heartbeats;
  }

  /** This node's leadership; null while it does not lead. */
  public @Nullable Leader leader() {
    return leader;
  }

  /** This node's candidacy; null while it is not a candidate. */
  public @Nullable Candidate candidate() {
    return candidate;
  }

  /** The node that is believed to lead; 0 if none is known. */
  public int trusted() {
    return trusted;
  }

  /** The highest round heard of: a candidate that wants to win goes above it. */
  int highestRound() {
    return Math.max(highestRound, acceptor.promised().round());
  }

  /** True if the sender owns the ballot; other messages in it are counted and ignored. */
  public boolean owns(int sender, Ballot ballot) {
    if (sender == ballot.node()) {
      return true;
    }
    counts.unauthorised++;
    return false;
  }

  /** False, and counted, while a lease keeps this member from supporting the node. */
  boolean isFreeFor(int node) {
    if (leaseGrant.bindsAgainst(node)) {
      counts.heldByLease++;
      return false;
    }
    return true;
  }

  /** Notes a node's pre-vote. True unless the node is among the {@link FailedLeaders}. */
  boolean admitPreVote(int node) {
    int index = members.indexOf(node);
    if (trusted == node) {
      failedLeaders.add(index);
    }
    return !failedLeaders.contains(index);
  }

  public void tick() {
    leaseGrant.tick();
    leanVotes.tick();
    failedLeaders.tick();
    restTicks = Math.max(0, restTicks - 1);
    if (leader != null) {
      leader.rounds().tick();
    }
  }

  // ---------------------------------------------------------------- leading

  /** Every member starts having promised the first leader's ballot, so it may lead at once. */
  public void boot(EffectSink out) {
    if (members.self() == config.firstLeader()) {
      lead(acceptor.promised(), 0, out);
    } else {
      trust(config.firstLeader(), out);
    }
  }

  /** After a restart the node knows neither the leader nor the leases that it had granted. */
  public void forgets(EffectSink out) {
    leaseGrant.startedAgain();
    trusted = 0;
    trustedIncarnation = 0;
    out.add(new Effect.LeaderChanged(0, acceptor.promised()));
  }

  /** Notes the leader while this node has lost its promises and cannot follow it. */
  public void overhear(Ballot ballot, EffectSink out) {
    if (trusted != ballot.node()) {
      trusted = ballot.node();
      trustedIncarnation = 0;
      out.add(new Effect.LeaderChanged(trusted, ballot));
    }
  }

  /** The leader has been silent for too long: this node stops trusting it. */
  public void suspect(EffectSink out) {
    paging = false;
    trust(0, out);
  }

  void becomeCandidate(Candidate candidacy, EffectSink out) {
    assert leader == null : "a leader must step down before it becomes a candidate";
    paging = false;
    candidate = candidacy;
    trust(0, out);
  }

  /** Leads in the ballot, from this slot on. */
  Leader lead(Ballot ballot, long nextSlot, EffectSink out) {
    int patienceTicks = config.timing().electionTicksMax();
    Followers followers = new Followers(members.size(), members.selfIndex(), patienceTicks);
    Rounds rounds = new Rounds(members.size(), members.selfIndex());
    Retransmission repeats = new Retransmission(config.timing(), learner, nextSlot);
    Leader elected = new Leader(ballot, nextSlot, config.timing(), followers, rounds, repeats);
    candidate = null;
    leader = elected;
    trust(members.self(), out);
    heartbeats.begin(elected, out);
    return elected;
  }

  // ---------------------------------------------------------------- following

  /** Follows the owner of the promised ballot, which was just heard to lead. */
  void follow(Ballot ballot, EffectSink out) {
    if (candidate != null || leader != null) {
      stepDown(ballot.round());
    }
    if (trusted == ballot.node()) {
      detector.heard();
    } else {
      detector.rearm();
      trust(ballot.node(), out);
    }
  }

  /** Notes the incarnation in a heartbeat of the leader that this node follows. */
  public void heardHeartbeat(int incarnation) {
    trustedIncarnation = incarnation;
  }

  /**
   * True if this node follows the sender, and has had a heartbeat from this start of it. A member
   * asks for the others' state before it leads, so such a JOIN or RECOVER was overtaken or is a
   * repetition, and does not show that the leader is gone.
   */
  public boolean isHeardLeading(int sender, int incarnation) {
    return trusted == sender && trustedIncarnation == incarnation;
  }

  /**
   * Steps down for a candidate whose ballot is promised, and restarts the election timer whenever
   * the candidate makes progress. A repeated request does not restart it, since the candidate may
   * be unable to receive; nor does a candidate that is too far behind to lead.
   *
   * @param isNew true if this PREPARE is the first of its ballot
   */
  void makeWayFor(Ballot ballot, boolean isNew, long fromSlot, EffectSink out) {
    if (isNew && (candidate != null || leader != null)) {
      stepDown(ballot.round());
      trust(0, out);
    }
    if ((isNew || fromSlot > askedFrom) && !acceptor.outruns(fromSlot)) {
      askedFrom = fromSlot;
      paging = !isNew;
      detector.heard();
    }
  }

  /** Gives an election, or a leader's open slots, one tick more. */
  public void extendTimeouts() {
    if (leader == null) {
      detector.extend();
    } else {
      leader.extendPatience();
    }
  }

  /** Steps down if some acceptor has promised a higher ballot than this node's own. */
  public void yieldTo(Ballot promised, EffectSink out) {
    highestRound = Math.max(highestRound, promised.round());
    boolean outbid =
        (leader != null && promised.compareTo(leader.ballot()) > 0)
            || (candidate != null && promised.compareTo(candidate.ballot()) > 0);
    if (outbid) {
      stepDown(promised.round());
      trust(0, out);
    }
  }

  /** Refuses all lower ballots from now on, unless it does so already. */
  public void adopt(Ballot promised, EffectSink out) {
    if (!acceptor.refuses(promised) && acceptor.promiseAndStore(promised, out)) {
      yieldTo(promised, out);
    }
  }

  /** Answers a member that asks who leads, and so cannot be the leader itself. */
  public void onJoin(int sender, EffectSink out) {
    if (trusted == sender) {
      suspect(out);
    }
    if (leader != null) {
      heartbeats.sendTo(sender, leader, out);
    }
  }

  /** Forgets the progress of a member that is recovering. */
  public void forgetProgress(int member) {
    if (leader != null) {
      leader.followers().voidAcks(member);
    }
  }

  /** True if this node leads, and a change waits that would give the node a vote. */
  public boolean isInvited(int node) {
    return leader != null && leader.invited().contains(node);
  }

  /** Discards the promises and acknowledgements of a member's earlier incarnation. */
  public void voidMessagesOf(int member) {
    if (candidate != null) {
      candidate.voidPromise(member);
    }
    if (leader != null) {
      leader.followers().voidAcks(member);
    }
  }

  /** A leader sends a heartbeat at once over a link that has come back. */
  public void linkUp(int node, EffectSink out) {
    if (leader != null) {
      heartbeats.sendTo(node, leader, out);
    }
  }

  /**
   * Steps down. Before it becomes a candidate again, this node lets the others' leases end and an
   * election pass.
   */
  public void abdicate(EffectSink out) {
    Lease lease = config.reads().lease();
    restTicks = lease.isOn() ? lease.endedAfter() + config.timing().electionTicksMax() : 0;
    stepDown(0);
    trust(0, out);
  }

  /** True while this node may not become a candidate because it has recently stepped down. */
  boolean isResting() {
    return restTicks > 0;
  }

  public void stepDown(int round) {
    highestRound = Math.max(highestRound, round);
    candidate = null;
    leader = null;
    detector.rearm();
  }

  /** This node's phase 1 has received a page of votes, and requests the next. */
  void turnPage() {
    paging = true;
  }

  /**
   * True if this node knows of neither a leader nor a candidate that is making progress. Phase 1 of
   * a full window takes many pages, and a member that has sent its own may time out before the
   * others finish.
   */
  boolean isOpen() {
    return trusted == 0 && !paging;
  }

  private void trust(int node, EffectSink out) {
    paging &= node == 0;
    if (trusted != node) {
      trusted = node;
      trustedIncarnation = 0;
      out.add(new Effect.LeaderChanged(node, acceptor.promised()));
    }
  }
}
