package io.quorate.paxos;

import io.quorate.paxos.consensus.Leader;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.machine.SnapshotBytes;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.replica.Components;
import io.quorate.paxos.replica.EventRouter;
import io.quorate.paxos.restart.IncarnationTracker;
import io.quorate.paxos.state.Epochs;
import io.quorate.paxos.state.MemberIndex;
import io.quorate.paxos.store.Recovered;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * One member of a Paxos group: acceptor, learner and, at times, candidate or leader.
 *
 * <p>The contract in one paragraph: the host feeds in one {@link Event} at a time, beginning with
 * {@link Event.Booted}, and carries the {@link Effects} out in order. Messages may be lost,
 * repeated, reordered and delayed at will; ticks may come at any pace. Whatever happens, no two
 * replicas deliver different values in a slot, and each delivers slots in order, once. When all
 * members that run can talk to each other long enough, and they are a quorum, one of them leads and
 * what it is asked to order is delivered. (A member that can send and not hear may depose leaders
 * meanwhile, ever more rarely.)
 *
 * <p>To learn the protocol, read the source of the package {@code consensus}.
 *
 * <p>Not thread-safe; deterministic given the generator.
 */
public final class Replica {

  private final Components parts;
  private final Member member;
  private final EventRouter router;
  private final Configurations configurations;
  private final Counters counters;

  /** What the last step has thrown; null while all is well. */
  private @Nullable Throwable broken;

  /**
   * Creates the replica for one start of a member.
   *
   * @param config the group, and which member this is; the same at every start except for timing
   * @param incarnation the unsigned count of the node's starts, including this one: higher than at
   *     any earlier start, and 1 only at the first. The host counts, or asks {@link
   *     Recovered#incarnation()}
   * @param machine executes delivered values and makes replies; null when the host acts on
   *     deliveries itself. It has executed nothing yet.
   * @param random a generator for this replica alone, seeded differently for each start
   * @param recovered the records read from the node's store. At the first start it is the record
   *     that the host has written ({@link Bootstrap}); nothing, if the members are to infer whether
   *     the group is new
   * @throws IllegalArgumentException if no earlier start of this member can have written it
   */
  public Replica(
      ReplicaConfig config,
      int incarnation,
      @Nullable StateMachine machine,
      RandomGenerator random,
      Recovered recovered) {
    this(config, incarnation, machine, random, recovered, false);
  }

  private Replica(
      ReplicaConfig config,
      int incarnation,
      @Nullable StateMachine machine,
      RandomGenerator random,
      Recovered recovered,
      boolean isHosted) {
    boolean isVolatile = config.durability() == Durability.VOLATILE;
    if (isVolatile && !recovered.records().isEmpty()) {
      throw new IllegalArgumentException("a volatile member has no store, but was given records");
    }
    if (incarnation == 0) {
      throw new IllegalArgumentException(
          "incarnation 0: starts count from 1, and this node's 2^32 - 1 are used up");
    }
    int effective = IncarnationTracker.afterReplacedDisk(incarnation, recovered.incarnation());
    MemberIndex members = new MemberIndex(config, isHosted);
    Epochs epochs = new Epochs(config, members, QuorumSystem::new);
    parts = new Components(config, members, epochs, incarnation, effective, machine, random);
    member = parts.member;
    router = new EventRouter(parts, effective, recovered);
    configurations = new Configurations(epochs);
    counters = new Counters(member.counts());
  }

  /** A member that starts for the first time. */
  public Replica(ReplicaConfig config, @Nullable StateMachine machine, RandomGenerator random) {
    this(config, 1, machine, random, Recovered.NOTHING);
  }

  /**
   * Creates a durable replica for a host that admits peers and keeps the service's state itself.
   * Its store must begin with {@link Bootstrap#hostedGroup}. It differs from other replicas in two
   * ways:
   *
   * <ul>
   *   <li>Any node id may join. {@code config.members()} need list only the founders and this node.
   *   <li>A long log causes no checkpoint. The host calls {@link #checkpoint} when it freezes a
   *       view of its state, and {@link #install} when it has received another member's.
   * </ul>
   */
  public static Replica hosted(
      ReplicaConfig config,
      int incarnation,
      @Nullable StateMachine machine,
      RandomGenerator random,
      Recovered recovered) {
    if (recovered.records().isEmpty()) {
      throw new IllegalArgumentException(
          "the store of a hosted replica must begin with Bootstrap.hostedGroup");
    }
    return new Replica(config, incarnation, machine, random, recovered, true);
  }

  /**
   * Processes one event and adds its effects to {@code out}.
   *
   * <p>If it throws, for example from the state machine, the host must discard both the step's
   * effects and the replica, which may have missed a value. It can make a new replica from the
   * store.
   *
   * @throws IllegalStateException if an earlier step has thrown
   */
  public void step(Event event, Effects out) {
    if (event instanceof Event.Received(Envelope envelope)) {
      receive(envelope, out);
      return;
    }
    requireWhole();
    try {
      router.step(event, out.sink());
    } catch (RuntimeException | Error e) {
      broken = e;
      throw e;
    }
  }

  /** As {@link #step(Event, Effects)}, for hosts that do not count allocations. */
  public List<Effect> step(Event event) {
    Effects out = new Effects();
    step(event, out);
    return out.toList();
  }

  private void requireWhole() {
    if (broken != null) {
      throw new IllegalStateException(
          "this replica has stopped at slot %s, make a new one from its store: %s"
              .formatted(nextSlot(), broken),
          broken);
    }
  }

  /** As a step with {@link Event.Received}, for hosts that count every allocation. */
  public void receive(Envelope envelope, Effects out) {
    requireWhole();
    try {
      router.receive(envelope, out.sink());
    } catch (RuntimeException | Error e) {
      broken = e;
      throw e;
    }
  }

  /**
   * A step in which a durable replica stores a checkpoint of its state before {@link #nextSlot}.
   */
  public void checkpoint(Effects out) {
    hostStep(() -> parts.checkpoints.takeCurrent(out.sink()), out);
  }

  /**
   * A step that installs another member's state, unless this replica has reached the slot already.
   *
   * @param slot the next slot of that member's {@link #checkpoint}
   * @param state the state in that checkpoint
   * @throws IllegalArgumentException if it is not a state of this group; discard the replica then
   */
  public void install(long slot, byte[] state, Effects out) {
    hostStep(() -> parts.catchUp.install(slot, SnapshotBytes.of(state), out.sink()), out);
  }

  /**
   * A step in which a leader sends a heartbeat ahead of time, so that the watermark rises sooner.
   */
  public void heartbeat(Effects out) {
    Leader leader = parts.leadership.leader();
    if (leader != null) {
      hostStep(() -> parts.leadership.heartbeats().send(leader, out.sink()), out);
    }
  }

  /** Extends the running timeouts by a tick, because what they wait for is on its way. */
  public void extendTimeouts() {
    parts.leadership.extendTimeouts();
  }

  private void hostStep(Runnable work, Effects out) {
    requireWhole();
    try {
      if (!parts.storeCheck.isDisowned()) {
        work.run();
        router.conclude(out.sink());
      }
    } catch (RuntimeException | Error e) {
      broken = e;
      throw e;
    }
  }

  // ---------------------------------------------------------------- what the host may ask

  /**
   * The number of coming ticks that have no effects unless another event intervenes. A host may
   * sleep through them, and deliver them together before the next event.
   */
  public int quietTicks() {
    return router.quietTicks();
  }

  /**
   * Frees the memory that only a busy group needs: delivered values below the watermark, and empty
   * queues. A host of many groups calls this for one that has been idle for a few heartbeats. It is
   * safe between any two steps; a member that lacks the discarded values gets a snapshot.
   */
  public void trim() {
    parts.trim();
  }

  /**
   * From now on keeps only the newest delivered values below the watermark: between one and two
   * times this many bytes, instead of a whole window. Checkpoints shrink alike. A member that lacks
   * the discarded values gets a snapshot. So without a state machine, the host must have a log of
   * its own, from which that member gets the skipped values.
   *
   * @throws IllegalArgumentException unless {@code bytes} is positive
   */
  public void limitKeptValues(long bytes) {
    if (bytes <= 0) {
      throw new IllegalArgumentException("the limit must be positive, not " + bytes);
    }
    parts.limitKeptValues(bytes);
  }

  /**
   * Sets whether this replica, as a leader, ends a configuration with one range of no-ops, which is
   * the default. Turn that off while a member cannot read wire version 3: each slot then gets a
   * no-op of its own.
   */
  public void useRanges(boolean areUsed) {
    parts.transition.useRanges(areUsed);
  }

  /** Wraps a message of this replica for the wire. */
  public Envelope envelope(Message message) {
    return new Envelope(config().group(), clusterId(), config().self(), incarnation(), message);
  }

  /**
   * The id drawn when the group was created; 0 if it has none, or this member has yet to learn it.
   */
  public int clusterId() {
    return parts.identity.cluster().id();
  }

  public ReplicaConfig config() {
    return member.config();
  }

  /** The incarnation that this replica sends: the host's count, or higher after a lost disk. */
  public int incarnation() {
    return router.incarnation();
  }

  /**
   * True while this replica is recovering lost state, and so does not promise, vote, lead or
   * answer.
   */
  public boolean isRecovering() {
    return router.isRecovering();
  }

  /**
   * True if the others have found this replica's store to be an older copy, or another group's. It
   * takes no part. Read {@link #trouble} before you empty the store: it may have to be kept.
   */
  public boolean isDisowned() {
    return parts.storeCheck.isDisowned()
        || (trusted() == 0 && parts.identity.cluster().isOutnumbered(configuration()));
  }

  /**
   * True if a snapshot from the given node may overwrite this replica's stored state, which may
   * hold the only copy of some writes. That node must first have checked the stored state for a
   * rollback or a diverged log. Always false once such a problem was found.
   */
  public boolean mayInstallSnapshotOf(int node) {
    return !isDisowned()
        && parts.storeCheck.objection() == null
        && parts.rejoin.isStoreAcceptedBy(parts.member.members().indexOf(node));
  }

  /**
   * Describes a problem of this replica or another member that needs an operator; null if none is
   * known.
   */
  public @Nullable String trouble() {
    return router.trouble();
  }

  /** The latest incarnations that this replica knows of. */
  public Incarnations incarnations() {
    return parts.identity.incarnationTracker().known();
  }

  /**
   * Node ids of the other members that play any role in a configuration that is needed, ascending:
   * the recipients of {@link Effect.Broadcast}.
   */
  public List<Integer> audience() {
    return member.activeMembers().audience();
  }

  /** The configuration that governs the slot to be delivered next. */
  public Configuration configuration() {
    return configurations.epochAt(nextSlot()).configuration();
  }

  /** The newest configuration known, in force or to come. */
  public Configuration newestConfiguration() {
    return configurations.newest().configuration();
  }

  /**
   * True if the node plays a role in a configuration that is needed, as far as is known here, or is
   * about to. A node that has left may be switched off when this is false at the leader.
   */
  public boolean isNeeded(int node) {
    return node == config().self()
        ? member.activeMembers().isNeeded()
        : audience().contains(node) || parts.leadership.isInvited(node);
  }

  /** Why a configuration could not follow now, for the operator; null if it could. */
  public @Nullable String objection(Configuration next) {
    return configurations.objection(next, nextSlot());
  }

  /** The node that this replica believes to lead; 0 if it knows of no leader. */
  public int trusted() {
    return parts.leadership.trusted();
  }

  public boolean isLeader() {
    return parts.leadership.leader() != null;
  }

  /** True while this replica leads and is about to hand over to another: it orders nothing new. */
  public boolean isHandingOver() {
    return parts.handOver.isUnderWay();
  }

  /** True if this replica is a candidate. */
  public boolean isCandidate() {
    return parts.leadership.candidate() != null;
  }

  /** The parts, for {@link Routine}. */
  Components parts() {
    return parts;
  }

  /** The steps, for {@link Routine}. */
  EventRouter router() {
    return router;
  }

  /** The internal state, for {@link Rebuild}. */
  Member member() {
    return member;
  }

  /** A snapshot of the state, with these configurations in place of the group's own. */
  byte[] snapshot(Epochs governing) {
    return parts.appliedState.snapshot(governing);
  }

  /** The highest ballot promised. */
  public Ballot promised() {
    return member.acceptor().promised();
  }

  /** One more than the highest slot for which it holds a vote; 0 if there is none. */
  public long votedBelow() {
    return member.acceptor().votesEnd();
  }

  /** Packed ballot of its vote for the slot, or {@link Ballot#NONE}. */
  public long votedBallot(long slot) {
    return member.acceptor().votedBallot(slot);
  }

  /** True if the node is an acceptor of the proposal's slot, and its vote is not counted here. */
  public boolean awaitsVote(int node, Message.Accept proposal) {
    int index = member.members().indexOf(node);
    return index < 0 || member.learner().awaits(index, proposal);
  }

  /** The slot that will be delivered next. */
  public long nextSlot() {
    return member.learner().nextSlot();
  }

  /** The chosen value of a slot, if it is known here. */
  public @Nullable Value chosen(long slot) {
    return member.learner().chosen(slot);
  }

  /** Digest of the state machine after the slots delivered so far; 0 without a machine. */
  public long stateDigest() {
    return parts.appliedState.stateDigest();
  }

  /**
   * The highest sequence that any client session has used in the slots delivered so far. A client
   * that has lost its own count can go on above it. Takes time in proportion to the sessions.
   */
  public long highestSequence() {
    return parts.appliedState.highestSequence();
  }

  /** The sequence above which one session can go on, as of the slots delivered so far. */
  public long highestSequence(long session) {
    return parts.appliedState.highestSequence(session);
  }

  /** For diagnosis: which client sessions this replica has evicted; empty if none. */
  public String describeEvictions() {
    return parts.appliedState.describeEvictions();
  }

  /** For diagnosis: a summary of the session table, equal on all replicas at the same slot. */
  public String describeSessions() {
    return parts.appliedState.describeSessions();
  }

  public Counters counters() {
    return counters;
  }
}
