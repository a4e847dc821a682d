package io.quorate.paxos;

import io.quorate.paxos.machine.SnapshotBytes;
import io.quorate.paxos.membership.SharedRules;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.state.Records;
import io.quorate.paxos.store.StoreRecord.Checkpoint;
import io.quorate.paxos.store.StoreRecord.Group;
import io.quorate.paxos.store.StoreRecord.Participant;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The record that a host writes to an empty store before its member starts. It distinguishes a new
 * member from one that has lost its disk. Without it the members must infer whether the group is
 * new, which can go wrong if several disks are lost, or one is lost very early.
 *
 * <p>The creator of a group writes {@link #newGroup(ReplicaConfig, int)} to every member's store. A
 * store that is found empty later gets {@link #existingGroup}. Its member takes part after it has
 * recovered and, if it had a vote, after it was removed and added again.
 */
public final class Bootstrap {

  private Bootstrap() {}

  /** Draws the cluster id for a new group, from a generator that does not repeat between runs. */
  public static int newClusterId(RandomGenerator random) {
    int drawn = random.nextInt();
    return drawn == Envelope.NO_CLUSTER_ID ? 1 : drawn;
  }

  /**
   * The first record of a member's store in a group that is being created.
   *
   * @param clusterId from {@link #newClusterId}: the same for all members, and never used again
   */
  public static Checkpoint newGroup(ReplicaConfig config, int clusterId) {
    Ballot first = new Ballot(0, config.firstLeader());
    return checkpoint(config, first, group(config, SharedRules.number(config), clusterId));
  }

  /** The first record of a member's store if it is empty, and the group was created before. */
  public static Checkpoint existingGroup(ReplicaConfig config) {
    return checkpoint(config, Records.NO_PROMISE, group(config, 0, Envelope.NO_CLUSTER_ID));
  }

  /**
   * The first record of a {@link Replica#hosted} member's store.
   *
   * @param clusterId from {@link #newClusterId}; the host of a later member learns it from a peer
   * @param isNew true only for a founder, while the group is being created
   */
  public static Checkpoint hostedGroup(ReplicaConfig config, int clusterId, boolean isNew) {
    Ballot promised = isNew ? new Ballot(0, config.firstLeader()) : Records.NO_PROMISE;
    int rules = isNew ? SharedRules.number(config, true) : 0;
    return checkpoint(config, promised, group(config, rules, clusterId));
  }

  private static Checkpoint checkpoint(ReplicaConfig config, Ballot promised, Group group) {
    if (config.durability() == Durability.VOLATILE) {
      throw new IllegalArgumentException("members of a volatile group have no stores");
    }
    return new Checkpoint(
        0, promised, 0, 0, SnapshotBytes.of(List.of()), List.of(), List.of(), group);
  }

  /** The initial acceptors count as participants even before they have sent anything. */
  static Group group(ReplicaConfig config, int rules, int clusterId) {
    return new Group(
        rules,
        config.initial().acceptors().stream().map(node -> new Participant(node, 1)).toList(),
        clusterId);
  }
}
