package io.quorate.paxos.replica;

import io.quorate.paxos.Durability;
import io.quorate.paxos.Limits;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.catchup.CatchUp;
import io.quorate.paxos.catchup.StateCopies;
import io.quorate.paxos.consensus.Election;
import io.quorate.paxos.consensus.FailureDetector;
import io.quorate.paxos.consensus.Leadership;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.consensus.Phase1;
import io.quorate.paxos.consensus.Phase2;
import io.quorate.paxos.consensus.Proposer;
import io.quorate.paxos.machine.Execution;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.paxos.membership.HandOver;
import io.quorate.paxos.membership.PreferredLeader;
import io.quorate.paxos.membership.Reconfiguration;
import io.quorate.paxos.membership.Retirement;
import io.quorate.paxos.membership.SharedRules;
import io.quorate.paxos.membership.Transition;
import io.quorate.paxos.restart.Checkpoints;
import io.quorate.paxos.restart.ClusterIdentity;
import io.quorate.paxos.restart.Identity;
import io.quorate.paxos.restart.IncarnationTracker;
import io.quorate.paxos.restart.RecoveringMember;
import io.quorate.paxos.restart.RecoveryServer;
import io.quorate.paxos.restart.Rejoin;
import io.quorate.paxos.restart.Replay;
import io.quorate.paxos.restart.StoreCheck;
import io.quorate.paxos.state.AppliedState;
import io.quorate.paxos.state.ClientReplies;
import io.quorate.paxos.state.Epochs;
import io.quorate.paxos.state.MemberIndex;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Creates the parts of one replica and connects them. */
public final class Components {

  public final Member member;
  public final Identity identity;
  public final SharedRules rules;
  public final AppliedState appliedState;
  final ClientReplies replies;

  public final Leadership leadership;
  final Phase2 phase2;
  final Proposer proposer;
  final Phase1 phase1;
  final Election election;

  public final Transition transition;
  public final HandOver handOver;
  final PreferredLeader preferredLeader;
  final Retirement retirement;

  final StateCopies copies;
  public final CatchUp catchUp;

  public final Checkpoints checkpoints;
  final Replay replay;
  public final StoreCheck storeCheck;
  public final Rejoin rejoin;
  final RecoveryServer recoveryServer;

  final ClientRequests requests;
  final ReadIndex reads;
  final Delivery delivery;

  /**
   * @param starts the host's count of starts
   * @param incarnation that count, or a higher one after a replaced disk
   * @param members open if the replica is {@code Replica.hosted}
   */
  public Components(
      ReplicaConfig config,
      MemberIndex members,
      Epochs configurations,
      int starts,
      int incarnation,
      @Nullable StateMachine machine,
      RandomGenerator random) {
    FailureDetector detector = FailureDetector.of(config, random);
    int drawn = random.nextInt();
    int firstPeer = (drawn >>> 1) % config.members().size();
    int nonce = config.durability() == Durability.VOLATILE ? 0 : nonce(drawn, starts);
    IncarnationTracker tracker = new IncarnationTracker(config, members, incarnation);
    identity = new Identity(new ClusterIdentity(members), tracker, nonce);
    rules = new SharedRules(config, members);
    member = Member.fresh(config, members, configurations, rules.own(), tracker::told);
    Limits limits = config.limits();
    Execution execution = new Execution(limits.sessionsMax(), limits.valueBytesMax(), machine);
    appliedState = new AppliedState(configurations, execution);
    replies = new ClientReplies(limits, execution);

    leadership = new Leadership(member, detector);
    phase2 = new Phase2(member, leadership);
    proposer = new Proposer(member, leadership, phase2);
    transition = new Transition(member, leadership, proposer);
    phase1 = new Phase1(member, detector, leadership, proposer, transition::proceed);
    election = new Election(member, detector, leadership, phase1);
    handOver = new HandOver(member, leadership);
    preferredLeader = new PreferredLeader(member, leadership, handOver);
    retirement = new Retirement(member, leadership, handOver);

    Reconfiguration changes = new Reconfiguration(member, appliedState);
    requests =
        new ClientRequests(
            member, leadership, proposer, transition, changes, appliedState, replies);
    reads = new ReadIndex(member, leadership, transition, appliedState, replies);
    copies = new StateCopies(member, appliedState);
    checkpoints = new Checkpoints(member, identity, appliedState, copies, members.isOpen());
    delivery =
        new Delivery(
            member,
            leadership,
            phase2,
            requests,
            appliedState,
            replies,
            changes,
            copies,
            checkpoints);
    catchUp = new CatchUp(member, delivery, appliedState, copies, firstPeer);
    replay = new Replay(member, identity, appliedState, delivery::replay);
    storeCheck = new StoreCheck(member, identity, leadership, transition);
    rejoin = new Rejoin(member, identity, leadership, catchUp);
    recoveryServer = new RecoveryServer(member, identity, leadership, storeCheck);
  }

  /** Differs between starts even if the generator repeats. The top bit sets it apart from 0. */
  private static int nonce(int drawn, int incarnation) {
    return (drawn + incarnation - 1) | 1 << 31;
  }

  RecoveringMember recoveringMember(int incarnation) {
    return new RecoveringMember(
        member, identity, leadership, phase2, catchUp, checkpoints, replies, incarnation);
  }

  /** Frees the memory that only a busy group needs. */
  public void trim() {
    delivery.trim();
    requests.trim();
    reads.trim();
    catchUp.server().trim();
  }

  public void limitKeptValues(long bytes) {
    delivery.limitKeptValues(bytes);
  }
}
