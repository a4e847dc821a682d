package io.quorate.paxos;

import io.quorate.paxos.consensus.Acceptor;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.machine.SnapshotBytes;
import io.quorate.paxos.membership.SharedRules;
import io.quorate.paxos.message.HighestVotes;
import io.quorate.paxos.message.Message.Vote;
import io.quorate.paxos.state.Epochs;
import io.quorate.paxos.state.MemberIndex;
import io.quorate.paxos.store.StoreRecord.Checkpoint;
import io.quorate.paxos.store.StoreRecord.Held;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Makes a <em>new</em> group from the surviving stores of a durable group that has lost its quorum,
 * or from a backup. An answered write is lost if no survivor has voted for it or delivered it, and
 * nobody can tell whether there was one. So an operator must decide to do this.
 *
 * <p><b>What is kept.</b> The state and sessions of the survivor that has delivered most, and for
 * each later slot the survivors' highest vote, which the new first leader proposes again ("Paxos
 * Made Simple", section 2.2). A pending configuration change of the old group is dropped.
 *
 * <p><b>Isolation.</b> The new group has its own group id and cluster id, so it ignores members and
 * stores of the old one. Its incarnations and ballots also start far above those of the survivors.
 *
 * <p><b>Procedure.</b> Stop every reachable member. Make a replica from each readable store, with
 * the old configuration, and do not step it. Write the checkpoint as the only record of every new
 * acceptor's store, and start them. Only members without a vote may start with an empty store;
 * enough empty acceptors would begin an empty group. If the survivors are {@link Replica#hosted},
 * so is the new group.
 */
public final class Rebuild {

  /** More elections, and more starts, than the old group can have had unknown to the survivors. */
  private static final int ROUNDS_AHEAD = 1 << 24;

  private static final int STARTS_AHEAD = 1 << 16;

  private Rebuild() {}

  /**
   * True if the survivors could simply restart and continue as the same group, without loss.
   *
   * @param survivors made from their stores, and never stepped
   */
  public static boolean isNeedless(List<Replica> survivors) {
    if (survivors.isEmpty() || !areOfOneCluster(survivors)) {
      return false;
    }
    Member furthest = furthest(survivors).member();
    BitSet there = new BitSet();
    for (Replica each : survivors) {
      there.set(furthest.members().admit(each.config().self()), !each.isRecovering());
    }
    Stream<QuorumSystem> needed =
        furthest.configurations().needed(furthest.window().watermark()).stream()
            .map(Configurations.Epoch::quorums);
    return Stream.concat(needed, changesUnderWay(survivors).stream())
        .allMatch(each -> each.isPhase1Quorum(there) && each.isPhase2Quorum(there));
  }

  /** Changes that are voted for but not delivered; the next leader would propose them again. */
  private static List<QuorumSystem> changesUnderWay(List<Replica> survivors) {
    Member furthest = furthest(survivors).member();
    List<QuorumSystem> found = new ArrayList<>();
    undelivered(survivors)
        .forEach((slot, value) -> {
          Configuration next = value.isChange() ? ConfigurationFormat.read(value.bytes()) : null;
          if (next != null && furthest.configurations().objection(next, slot) == null) {
            found.add(furthest.configurations().quorumsOf(next));
          }
        });
    return found;
  }

  /** The survivor that has delivered most; the new group starts from its state. */
  public static Replica furthest(List<Replica> survivors) {
    return survivors.stream()
        .max(Comparator.comparingLong(Replica::nextSlot))
        .orElseThrow(
            () -> new IllegalArgumentException("there are no surviving stores to rebuild from"));
  }

  /**
   * The first record for the store of every acceptor of the new group. It lists them all as
   * participants, so one that starts without it counts as having lost its disk. Where the host
   * counts the starts, it goes on from {@link Checkpoint#incarnation()}.
   *
   * @param survivors members of the former group, made of their stores, and never stepped
   * @param next the new group: of another id, with any members, the same message size and no
   *     smaller limits
   * @throws IllegalArgumentException if the new group has the same id or unfit limits, or the
   *     survivors are not of one durable group
   */
  public static Checkpoint checkpoint(List<Replica> survivors, ReplicaConfig next) {
    Replica furthest = furthest(survivors);
    long origin = (furthest.clusterId() * 31L + next.group()) * 31 + furthest.nextSlot();
    return checkpoint(survivors, next, Long.hashCode(origin * 31 + furthest.stateDigest()) | 1);
  }

  /**
   * As above, but the cluster id is not derived from the survivors. Use this to restore a backup,
   * which may be restored more than once.
   *
   * @param clusterId from {@link Bootstrap#newClusterId}
   */
  public static Checkpoint checkpoint(List<Replica> survivors, ReplicaConfig next, int clusterId) {
    requireOneCluster(survivors);
    Replica furthest = furthest(survivors);
    for (Replica each : survivors) {
      require(each.config(), furthest.config(), next);
    }
    int round = survivors.stream().mapToInt(each -> each.promised().round()).max().orElseThrow();
    int ahead = round > Integer.MAX_VALUE / 2 ? round : round + ROUNDS_AHEAD;
    Ballot ballot = new Ballot(ahead, next.firstLeader());
    long slot = furthest.nextSlot();
    Epochs governing = new Epochs(next, new MemberIndex(next, false), QuorumSystem::new);
    boolean isOpen = furthest.member().members().isOpen();
    int rules = SharedRules.number(next, isOpen);
    // An open group numbers disks by its versions, and those begin again.
    int starts = isOpen ? 1 : starts(survivors) + STARTS_AHEAD;
    return new Checkpoint(
        starts,
        ballot,
        slot,
        slot,
        SnapshotBytes.of(furthest.snapshot(governing)),
        List.of(),
        held(survivors, ballot),
        Bootstrap.group(next, rules, clusterId));
  }

  private static void requireOneCluster(List<Replica> survivors) {
    if (!areOfOneCluster(survivors)) {
      throw new IllegalArgumentException(
          "the stores have different cluster ids: leave out those of the other group");
    }
  }

  /** True unless some of the stores belong to another group. An empty store belongs to none. */
  public static boolean areOfOneCluster(List<Replica> survivors) {
    return survivors.stream()
            .filter(each -> !each.isRecovering() || each.nextSlot() > 0)
            .mapToInt(Replica::clusterId)
            .distinct()
            .count()
        <= 1;
  }

  private static int starts(List<Replica> survivors) {
    return survivors.stream().map(Replica::incarnation).max(Integer::compareUnsigned).orElseThrow();
  }

  private static void require(ReplicaConfig each, ReplicaConfig former, ReplicaConfig next) {
    if (each.group() != former.group() || each.durability() == Durability.VOLATILE) {
      throw new IllegalArgumentException("all survivors must belong to one durable group");
    }
    if (next.group() == former.group()) {
      throw new IllegalArgumentException(
          "the new group needs an id other than "
              + former.group()
              + ", so that members of the old group cannot join it");
    }
    Limits had = each.limits();
    Limits has = next.limits();
    if (has.windowSlots() < had.windowSlots() || has.sessionsMax() < had.sessionsMax()) {
      throw new IllegalArgumentException(
          "the new limits %s are smaller than the old ones, %s".formatted(has, had));
    }
    // Sessions keep only the start of a result that was too long; a longer message would carry it.
    if (has.messageBytesMax() != had.messageBytesMax()) {
      throw new IllegalArgumentException(
          "the new group must keep messages of %s bytes".formatted(had.messageBytesMax()));
    }
  }

  /** What is not delivered yet, as votes in a ballot whose owner has asked all survivors. */
  private static List<Held> held(List<Replica> survivors, Ballot ballot) {
    List<Held> held = new ArrayList<>();
    undelivered(survivors)
        .forEach((slot, value) ->
            held.add(new Held(slot, ballot, value.isChange() ? Value.NOOP : value, null)));
    return held;
  }

  /** By slot, what a leader with the promises of all survivors would propose. */
  private static Map<Long, Value> undelivered(List<Replica> survivors) {
    long from = furthest(survivors).nextSlot();
    HighestVotes votes = new HighestVotes();
    for (Replica each : survivors) {
      Acceptor acceptor = each.member().acceptor();
      Learner learner = each.member().learner();
      for (long slot = from; slot < Math.max(acceptor.votesEnd(), learner.end()); slot++) {
        Value chosen = learner.chosen(slot);
        Value voted = acceptor.votedValue(slot);
        if (chosen != null) {
          votes.addChosen(slot, chosen);
        } else if (voted != null) {
          votes.add(new Vote(slot, Ballot.ofPacked(acceptor.votedBallot(slot)), voted));
        }
      }
    }
    return votes.from(from);
  }
}
