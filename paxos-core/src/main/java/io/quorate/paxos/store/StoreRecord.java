package io.quorate.paxos.store;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.SnapshotBytes;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A record in a replica's store. Records must be read in the order in which they were written;
 * every prefix of them is a state that the replica was in.
 */
public sealed interface StoreRecord {

  /** The node was started; stored before the incarnation sends anything. */
  record Started(int incarnation) implements StoreRecord {}

  /** Nothing is accepted in a lower ballot any more. */
  record Promised(Ballot ballot) implements StoreRecord {}

  /**
   * A vote, which replaces the slot's earlier one and also promises its ballot. A vote below the
   * promised ballot was adopted from another node at a start.
   */
  record Voted(Ballot ballot, long slot, Value value) implements StoreRecord {}

  /**
   * The next slot is delivered. Slots come in order, without gaps.
   *
   * @param value the chosen value; null if it is that of the vote for the slot, and no range
   */
  record Delivered(long slot, @Nullable Value value) implements StoreRecord {

    /** The slot of the next delivery. */
    public long nextSlot() {
      return slot + (value == null ? 1 : value.slots());
    }
  }

  /** Supersedes all earlier records, which may be discarded once this one is durable. */
  final class Checkpoint implements StoreRecord {
    private final int incarnation;
    private final Ballot promised;
    private final long nextSlot;
    private final long watermark;
    private final SnapshotBytes state;
    private final List<Value> since;
    private final List<Held> held;
    private final Group group;

    /**
     * @param incarnation of the replica that wrote it
     * @param promised the highest ballot promised
     * @param nextSlot every slot below it is delivered
     * @param watermark every slot below it is delivered by enough members
     * @param state sessions and machine after all slots below {@code nextSlot}; not copied
     * @param held votes and chosen values that the replica can still tell others, ascending by slot
     */
    public Checkpoint(
        int incarnation,
        Ballot promised,
        long nextSlot,
        long watermark,
        byte[] state,
        List<Held> held) {
      this(incarnation, promised, nextSlot, watermark, SnapshotBytes.of(state), List.of(), held);
    }

    /**
     * A checkpoint whose state was copied while further slots were delivered.
     *
     * @param state sessions and machine as they were before the values in {@code since}
     * @param since the values of the last slots below {@code nextSlot}, ascending
     */
    public Checkpoint(
        int incarnation,
        Ballot promised,
        long nextSlot,
        long watermark,
        SnapshotBytes state,
        List<Value> since,
        List<Held> held) {
      this(incarnation, promised, nextSlot, watermark, state, since, held, Group.UNKNOWN);
    }

    /**
     * A checkpoint that also describes the group.
     *
     * @param group its rules, participants and cluster id
     */
    public Checkpoint(
        int incarnation,
        Ballot promised,
        long nextSlot,
        long watermark,
        SnapshotBytes state,
        List<Value> since,
        List<Held> held,
        Group group) {
      this.group = group;
      this.incarnation = incarnation;
      this.promised = promised;
      this.nextSlot = nextSlot;
      this.watermark = watermark;
      this.state = state;
      this.since = List.copyOf(since);
      this.held = List.copyOf(held);
    }

    public int incarnation() {
      return incarnation;
    }

    public Ballot promised() {
      return promised;
    }

    public long nextSlot() {
      return nextSlot;
    }

    public long watermark() {
      return watermark;
    }

    /** Sessions and machine after all slots below {@link #stateSlot}; read only. */
    public byte[] state() {
      return state.toArray();
    }

    /** As {@link #state}, without a copy of all that is large. */
    public SnapshotBytes stateBytes() {
      return state;
    }

    /** True if the host wrote it before the first start, so that it has no state. */
    public boolean isBootstrap() {
      return incarnation == 0 && nextSlot == 0 && state.length() == 0;
    }

    /** The first slot that is not in the state; mostly the next slot. */
    public long stateSlot() {
      return nextSlot - since.stream().mapToLong(Value::slots).sum();
    }

    /** The values of the slots from {@link #stateSlot} to before the next slot. */
    public List<Value> since() {
      return since;
    }

    public List<Held> held() {
      return held;
    }

    public Group group() {
      return group;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Checkpoint that
          && incarnation == that.incarnation
          && promised.equals(that.promised)
          && nextSlot == that.nextSlot
          && watermark == that.watermark
          && state.equals(that.state)
          && since.equals(that.since)
          && held.equals(that.held)
          && group.equals(that.group);
    }

    @Override
    public int hashCode() {
      return Objects.hash(incarnation, promised, nextSlot, watermark, state, since, held, group);
    }

    @Override
    public String toString() {
      return "Checkpoint[promised " + promised + ", next slot " + nextSlot + ", held " + held + "]";
    }
  }

  /**
   * What a replica knows of its group.
   *
   * @param rules the hash of the settings that all members must share; 0 if it is not known
   * @param takenPart members that have said anything on which others may rely, ascending by node:
   *     one of them that comes with an empty store has lost it
   * @param clusterId drawn when the group was created; 0 if it has none, or it is not known yet
   */
  record Group(int rules, List<Participant> takenPart, int clusterId) {

    /** For a store that does not describe its group. */
    public static final Group UNKNOWN = new Group(0, List.of());

    public Group {
      takenPart = List.copyOf(takenPart);
    }

    /** A group without a cluster id. */
    public Group(int rules, List<Participant> takenPart) {
      this(rules, takenPart, 0);
    }

    /** True if the node has taken part. */
    public boolean names(int node) {
      return takenPart.stream().anyMatch(each -> each.node() == node);
    }
  }

  /**
   * A member that has taken part in the group.
   *
   * @param incarnation the latest of its starts that is known
   */
  record Participant(int node, int incarnation) {}

  /**
   * What is known of one slot.
   *
   * @param votedIn ballot of this member's vote; null without one
   * @param voted value of this member's vote; null without one
   * @param chosen the chosen value; null if it is not known
   */
  record Held(long slot, @Nullable Ballot votedIn, @Nullable Value voted, @Nullable Value chosen) {}
}
