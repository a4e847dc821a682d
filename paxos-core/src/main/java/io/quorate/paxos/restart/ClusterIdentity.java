package io.quorate.paxos.restart;

import io.quorate.paxos.Configuration;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.state.MemberIndex;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Keeps apart groups that were created with the same configuration and group id. The creator of a
 * group draws a cluster id ({@code Bootstrap}). Every checkpoint stores it, every message between
 * members carries it, and a member drops messages with another id before it looks at anything else
 * in them. So no state passes between two clusters, and no quorum has members of both.
 *
 * <p>A member with an empty store has no id yet. It takes that of a leader, or of most other nodes,
 * and until then accepts nothing that carries one. Volatile groups, and groups created without an
 * id, use {@link Envelope#NO_CLUSTER_ID}.
 */
public final class ClusterIdentity {

  private final MemberIndex members;

  /** The members whose last message had another id, and that id; both by index. */
  private final BitSet foreign = new BitSet();

  private int[] foreignIds;

  private int id = Envelope.NO_CLUSTER_ID;
  private boolean isOpen;
  private boolean groupExists;

  public ClusterIdentity(MemberIndex members) {
    this.members = members;
    this.foreignIds = new int[members.size()];
    members.onGrowth(this::addMember);
  }

  private void addMember(int size) {
    foreignIds = Arrays.copyOf(foreignIds, size);
  }

  public int id() {
    return id;
  }

  /** Sets the id found in the store. */
  void recall(int stored) {
    id = stored;
  }

  /**
   * Lets a member whose store holds nothing of any cluster take the id from others.
   *
   * @param exists false if the group may be starting without an id, and so without a leader
   */
  void open(boolean exists) {
    groupExists = exists;
    isOpen = id == Envelope.NO_CLUSTER_ID;
  }

  /**
   * Takes the sender's id if this member has none yet and the sender speaks for the group.
   *
   * @return true if it took the id; the caller must store it before anything else
   */
  public boolean adopt(int index, Envelope envelope) {
    if (!isOpen || isFromEmptyStore(envelope)) {
      return false;
    }
    int offered = envelope.clusterId();
    if (offered == id && !groupExists) {
      isOpen = false;
      return false;
    }
    noteForeign(index, offered);
    if (envelope.message() instanceof Message.Trust || isOfMostOthers(offered)) {
      id = offered;
      isOpen = false;
      foreign.clear();
    }
    return !isOpen;
  }

  /** True if the message is from this cluster, or from a member that has none yet. */
  public boolean admits(int index, Envelope envelope) {
    if ((isOpen || envelope.clusterId() != id) && !isFromEmptyStore(envelope)) {
      noteForeign(index, envelope.clusterId());
      return false;
    }
    foreign.clear(index);
    return true;
  }

  private void noteForeign(int index, int other) {
    foreign.set(index);
    foreignIds[index] = other;
  }

  private static boolean isFromEmptyStore(Envelope envelope) {
    return envelope.clusterId() == Envelope.NO_CLUSTER_ID
        && envelope.message() instanceof Message.Recover recover
        && recover.fromSlot() == 0;
  }

  private long holders(int other) {
    return foreign.stream().filter(index -> foreignIds[index] == other).count();
  }

  private boolean isOfMostOthers(int other) {
    return holders(other) > (members.size() - 1) / 2;
  }

  /** True if some member's last message had another id. */
  public boolean isDisputed() {
    return !foreign.isEmpty();
  }

  /** True if most acceptors of this member's configuration belong to another cluster. */
  public boolean isOutnumbered(Configuration own) {
    return !isOpen
        && !foreign.isEmpty()
        && foreign.stream().map(members::node).filter(own::isAcceptor).count()
            > own.acceptors().size() / 2;
  }

  /** True if the sender of a dropped message should get an answer, and so notice the mismatch. */
  public boolean shouldRefuse(Message message) {
    return !isOpen
        && (message instanceof Message.Join
            || message instanceof Message.Canvass
            || message instanceof Message.Recover);
  }

  /** Describes a mismatch for the operator; null if there is none. */
  public @Nullable String objection() {
    int index = foreign.nextSetBit(0);
    return isOpen || index < 0
        ? null
        : String.format(
            Locale.ROOT,
            "its cluster id is %08x and that of member %s is %08x: one of the two stores belongs to another group",
            id,
            members.node(index),
            foreignIds[index]);
  }
}
