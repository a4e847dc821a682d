package io.quorate.paxos;

import io.quorate.paxos.message.MessageSizes;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The settings of a replica; the same on every member except for {@code self}.
 *
 * @param group id of the Paxos group, 0 to 65535
 * @param self this node's id
 * @param members ids of all nodes that may ever belong to the group, 1 to 65535 each, distinct,
 *     ascending
 * @param firstLeader the acceptor that leads at first boot, without phase 1
 * @param initial the initial roles, and the quorums; every later configuration is a value in the
 *     log (see {@link Configurations})
 * @param timing intervals in ticks
 * @param limits bounds on memory and messages
 * @param durability what a node keeps across a restart
 * @param succession who should lead, if it matters
 * @param reads how reads without a slot are served
 * @param leanVotes whether to leave out the LEARNs that no member needs, while all members consent
 *     and nothing is lost. Members may differ in it. A follower then depends on the leader's vote,
 *     and so on the leader's disk.
 */
public record ReplicaConfig(
    int group,
    int self,
    List<Integer> members,
    int firstLeader,
    Configuration initial,
    Timing timing,
    Limits limits,
    Durability durability,
    Succession succession,
    ReadRules reads,
    boolean leanVotes) {

  /** Node ids and group ids are 16 bits on the wire. */
  public static final int ID_MAX = 0xFFFF;

  public ReplicaConfig {
    members = List.copyOf(members);
    if (group < 0 || group > ID_MAX) {
      throw new IllegalArgumentException("group " + group + " is not in 0.." + ID_MAX);
    }
    if (!List.copyOf(new TreeSet<>(members)).equals(members)) {
      throw new IllegalArgumentException("members must be distinct and ascending: " + members);
    }
    for (int member : members) {
      if (member < 1 || member > ID_MAX) {
        throw new IllegalArgumentException("member " + member + " is not in 1.." + ID_MAX);
      }
    }
    if (!members.contains(self) || !members.contains(firstLeader)) {
      throw new IllegalArgumentException(
          "self " + self + " and first leader " + firstLeader + " must be members of " + members);
    }
    if (durability == Durability.VOLATILE
        && MessageSizes.HEADER + MessageSizes.ofIncarnations(members.size())
            > limits.messageBytesMax()) {
      throw new IllegalArgumentException(
          "messages of %s bytes are too short for the incarnations of %s members"
              .formatted(limits.messageBytesMax(), members.size()));
    }
    if ((succession.preferred() != 0 && !members.contains(succession.preferred()))
        || (succession.backup() != 0 && !members.contains(succession.backup()))) {
      throw new IllegalArgumentException(
          succession + " names a node that is not among the members " + members);
    }
    if (!members.containsAll(initial.acceptors()) || !members.containsAll(initial.learners())) {
      throw new IllegalArgumentException(
          initial + " names a node that is not among the members " + members);
    }
    if (initial.version() != 0 || !initial.isAcceptor(firstLeader)) {
      throw new IllegalArgumentException(
          "first leader "
              + firstLeader
              + " must be an acceptor of the initial configuration, "
              + initial);
    }
  }

  /** Settings with which every vote goes to every member. */
  public ReplicaConfig(
      int group,
      int self,
      List<Integer> members,
      int firstLeader,
      Configuration initial,
      Timing timing,
      Limits limits,
      Durability durability,
      Succession succession,
      ReadRules reads) {
    this(
        group,
        self,
        members,
        firstLeader,
        initial,
        timing,
        limits,
        durability,
        succession,
        reads,
        false);
  }

  /** Quorum sizes of the first configuration. */
  public Quorums quorums() {
    return initial.quorums();
  }

  /**
   * A group in which every member plays both roles at first, and all are alike, and which serves
   * reads as {@link ReadRules#DEFAULT} says.
   */
  public ReplicaConfig(
      int group,
      int self,
      List<Integer> members,
      int firstLeader,
      Quorums quorums,
      Timing timing,
      Limits limits,
      Durability durability) {
    this(
        group,
        self,
        members,
        firstLeader,
        Configuration.of(members, quorums),
        timing,
        limits,
        durability,
        Succession.NONE,
        ReadRules.DEFAULT);
  }

  /** A copy with another group id. */
  public ReplicaConfig withGroup(int wanted) {
    return new ReplicaConfig(
        wanted,
        self,
        members,
        firstLeader,
        initial,
        timing,
        limits,
        durability,
        succession,
        reads,
        leanVotes);
  }

  /** A copy with another succession. */
  public ReplicaConfig withSuccession(Succession wanted) {
    return new ReplicaConfig(
        group,
        self,
        members,
        firstLeader,
        initial,
        timing,
        limits,
        durability,
        wanted,
        reads,
        leanVotes);
  }

  /** A copy with another initial configuration. */
  public ReplicaConfig withInitial(Configuration wanted) {
    return new ReplicaConfig(
        group,
        self,
        members,
        firstLeader,
        wanted,
        timing,
        limits,
        durability,
        succession,
        reads,
        leanVotes);
  }

  /** A copy with other limits. */
  public ReplicaConfig withLimits(Limits wanted) {
    return new ReplicaConfig(
        group,
        self,
        members,
        firstLeader,
        initial,
        timing,
        wanted,
        durability,
        succession,
        reads,
        leanVotes);
  }

  /** A copy with other read rules. */
  public ReplicaConfig withReads(ReadRules wanted) {
    return new ReplicaConfig(
        group,
        self,
        members,
        firstLeader,
        initial,
        timing,
        limits,
        durability,
        succession,
        wanted,
        leanVotes);
  }

  /**
   * A copy for many concurrent commands. It has lean votes, and commands share slots as {@link
   * Limits#batchValues} says. Neither a lone command nor a full batch waits, until half of the
   * window is in flight. Call it again after {@link #withLimits}.
   */
  public ReplicaConfig withBatches() {
    int slots = Math.max(2, limits.windowSlots() / 2);
    return withLimits(limits.withPipeline(slots, Limits.BATCH_VALUES_MOST)).withLeanVotes(true);
  }

  /** A copy with or without lean votes. */
  public ReplicaConfig withLeanVotes(boolean wanted) {
    return new ReplicaConfig(
        group,
        self,
        members,
        firstLeader,
        initial,
        timing,
        limits,
        durability,
        succession,
        reads,
        wanted);
  }

  /**
   * Settings for a <b>volatile</b> group: a member that stops forgets everything, and must ask
   * others what it had promised. So a group of three tolerates one such member at a time, and when
   * all stop, all is lost; {@link #durable} makes one that keeps its state. Members 1 to {@code
   * members}, majority quorums, default timing and limits, and {@linkplain #withBatches batches}.
   */
  public static ReplicaConfig of(int self, int members) {
    return of(self, members, Durability.VOLATILE);
  }

  /**
   * Settings for a durable group: every member stores its state, and all may stop at once. The host
   * must write what {@link Effect.Store} asks for, and begin each member's store with {@link
   * Bootstrap#newGroup}. Members 1 to {@code members}, majority quorums, default timing and limits,
   * and {@linkplain #withBatches batches}.
   */
  public static ReplicaConfig durable(int self, int members) {
    return of(self, members, Durability.DURABLE);
  }

  private static ReplicaConfig of(int self, int members, Durability durability) {
    List<Integer> ids = IntStream.rangeClosed(1, members).boxed().toList();
    Quorums quorums = Quorums.majority(members);
    return new ReplicaConfig(1, self, ids, 1, quorums, Timing.DEFAULT, Limits.DEFAULT, durability)
        .withBatches();
  }
}
