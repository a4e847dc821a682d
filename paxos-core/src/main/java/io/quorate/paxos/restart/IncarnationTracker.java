package io.quorate.paxos.restart;

import io.quorate.paxos.Durability;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.state.MemberIndex;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Tracks the latest known incarnation of each node. Messages from earlier incarnations are dropped,
 * because their sender may no longer remember them.
 *
 * <p>In a volatile group that is not enough, since an old message can arrive before the restart is
 * known here. So every message that counts in a quorum carries its sender's incarnation vector. The
 * receiver merges the vector first, and discards what it had counted from earlier incarnations.
 * {@link Recovery} explains why this suffices.
 */
public final class IncarnationTracker {

  /** The bits of an incarnation above these count the member's replaced disks. */
  private static final int DISK_SHIFT = 12;

  private final int selfIndex;
  private final boolean tells;
  private Incarnations known;

  /** The same by member index, because every message needs it. */
  private int[] latest;

  /** By member index, the incarnation in which it last took part; 0 if it never has. */
  private int[] taken;

  /**
   * @param incarnation of this node
   */
  public IncarnationTracker(ReplicaConfig config, MemberIndex members, int incarnation) {
    this.selfIndex = members.selfIndex();
    this.tells = config.durability() == Durability.VOLATILE;
    this.known = Incarnations.FIRST.with(members.self(), incarnation);
    this.latest = new int[members.size()];
    this.taken = new int[members.size()];
    Arrays.fill(latest, 1);
    latest[members.selfIndex()] = incarnation;
    members.onGrowth(this::addMember);
  }

  private void addMember(int size) {
    taken = Arrays.copyOf(taken, size);
    latest = Arrays.copyOf(latest, size);
    latest[size - 1] = 1;
  }

  /** The vector to send with counted messages; empty in a durable group. */
  public Incarnations told() {
    return tells ? known : Incarnations.FIRST;
  }

  /**
   * Notes that a member takes part, unless the message only asks for state.
   *
   * @return true if this is its first participation with its present disk
   */
  public boolean note(int index, Message message) {
    if (taken[index] == latest[index] || isQuestion(message)) {
      return false;
    }
    boolean isNewDisk = taken[index] == 0 || disk(taken[index]) != disk(latest[index]);
    taken[index] = latest[index];
    return isNewDisk;
  }

  /** The incarnation in which the member last took part; 0 if it never has. */
  int lastParticipation(int index) {
    return taken[index];
  }

  /**
   * Lets a member return to its disk after a start with an empty one that never took part, as when
   * a volume was not mounted.
   */
  public void reinstate(int index, int incarnation) {
    if (disk(latest[index]) > disk(incarnation)
        && Incarnations.isLater(taken[index], incarnation)) {
      latest[index] = incarnation;
    }
  }

  /** A late question of a start with an empty disk does not outdate the start that takes part. */
  public void keepReinstated(int index, int incarnation) {
    if (!tells && incarnation == taken[index] && disk(latest[index]) > disk(incarnation)) {
      latest[index] = incarnation;
    }
  }

  /** Indexes of the members that are known to have taken part. */
  int[] takenPart() {
    return IntStream.range(0, taken.length).filter(this::hasTakenPart).toArray();
  }

  /** True if the store says that this member has taken part before. */
  boolean hasTakenPart() {
    return hasTakenPart(selfIndex);
  }

  boolean hasTakenPart(int index) {
    return taken[index] != 0;
  }

  /** The latest start of the member with this index that is known. */
  int latest(int index) {
    return latest[index];
  }

  /** Restores a participant from the store. */
  void recall(int node, int index, int incarnation) {
    hear(node, index, incarnation);
    taken[index] = incarnation;
  }

  private static boolean isQuestion(Message message) {
    return message instanceof Message.Recover
        || message instanceof Message.Repair
        || message instanceof Message.Fetch;
  }

  /**
   * The vector for a recovering member. If a durable member has taken part before, the vector
   * assigns it the first incarnation of a new disk, unless it already uses one. Otherwise nobody
   * relies on its earlier incarnations, and it may restart its count.
   */
  Incarnations toldTo(int node, int index, int incarnation) {
    if (tells) {
      return told();
    }
    if (!hasTakenPart(index)) {
      latest[index] = incarnation;
      return told();
    }
    if (disk(incarnation) > 0 && !isOutdated(index, incarnation)) {
      return Incarnations.FIRST.with(node, incarnation);
    }
    int last = Incarnations.isLater(latest[index], incarnation) ? incarnation : latest[index];
    return Incarnations.FIRST.with(node, (disk(last) + 1) << DISK_SHIFT);
  }

  /** A host that counts starts itself does not know that a replaced disk has advanced the count. */
  public static int afterReplacedDisk(int counted, int stored) {
    return disk(stored) > disk(counted) && stored != -1 ? stored + 1 : counted;
  }

  /** The first incarnation with the disk of this number; leaves room for further disks. */
  static int firstWithDisk(long disk) {
    return (int) Math.min(disk, Integer.MAX_VALUE >>> DISK_SHIFT) << DISK_SHIFT;
  }

  /** The number of the disk that a member had in this incarnation. */
  public static int disk(int incarnation) {
    return incarnation >>> DISK_SHIFT;
  }

  /** All known incarnations, also in a durable group. */
  public Incarnations known() {
    return known;
  }

  /** The incarnation vector in a message, if its type has one. */
  static Incarnations toldBy(Message message) {
    if (message instanceof Message.Learn learn) {
      return learn.known();
    }
    if (message instanceof Message.Ack ack) {
      return ack.known();
    }
    if (message instanceof Message.Promise promise) {
      return promise.known();
    }
    return message instanceof Message.Recovered page ? page.known() : Incarnations.FIRST;
  }

  /** True if the message comes from an earlier incarnation of the member with this index. */
  public boolean isOutdated(int index, int incarnation) {
    return Incarnations.isLater(incarnation, latest[index]);
  }

  /**
   * Notes an incarnation of a node.
   *
   * @param index the node's index; −1 for an unknown node, which is ignored
   * @return true if what was counted from its earlier incarnations must be discarded
   */
  boolean hear(int node, int index, int incarnation) {
    boolean isStranger = index < 0 || index == selfIndex;
    if (isStranger || !Incarnations.isLater(latest[index], incarnation)) {
      return false;
    }
    known = known.with(node, incarnation);
    latest[index] = incarnation;
    return tells;
  }
}
