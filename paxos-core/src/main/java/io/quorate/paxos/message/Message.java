package io.quorate.paxos.message;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.Value;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Everything that goes between replicas, and between a client and the leader. Slots are 64-bit and
 * not negative. In a volatile group, every message that counts in a quorum says which incarnations
 * its sender knows of ({@code known}); elsewhere that is {@link Incarnations#FIRST}.
 */
public sealed interface Message {

  /**
   * A replica has started, and describes its store. Durable members answer with {@link Recovered},
   * and the leader also with TRUST.
   *
   * @param deliveredBelow every slot below it is delivered by the sender
   * @param last a hash of the last delivered value; 0 if it is not known, or there is none
   * @param votedBelow it has voted in no slot from this one on
   * @param promised the highest ballot that it has promised, which durable members promise too
   *     before they answer; null if it does not say
   * @param rules as in {@link Trust}
   * @param nonce drawn for this start, and echoed in the answers; 0 if it wants none
   */
  record Join(
      long deliveredBelow,
      int last,
      long votedBelow,
      @Nullable Ballot promised,
      int rules,
      int nonce)
      implements Message {

    /** Describes no store, and only asks who leads. */
    public Join(long deliveredBelow) {
      this(deliveredBelow, 0, 0, null, 0, 0);
    }

    /** The same question, to which the receiver must first promise this ballot. */
    public Join withPromise(Ballot ballot) {
      return new Join(deliveredBelow, last, votedBelow, ballot, rules, nonce);
    }
  }

  /** A client's request to the leader: put this value into the log. */
  record Client(Value value) implements Message {}

  /** A client's question to the leader, which changes nothing and takes no slot. */
  record Read(Value query) implements Message {}

  /**
   * Phase 2a: the owner of the ballot proposes the value for the slot.
   *
   * @param lean votes go only to the members that need them; in a volatile group this message is
   *     also its sender's vote
   */
  record Accept(Ballot ballot, long slot, Value value, boolean lean) implements Message {

    /** A proposal whose votes go to every member. */
    public Accept(Ballot ballot, long slot, Value value) {
      this(ballot, slot, value, false);
    }
  }

  /** Phase 2b: the sender voted in this ballot for this slot; the value stays with the voters. */
  record Learn(Ballot ballot, long slot, Incarnations known) implements Message {

    /** With an empty incarnation vector. */
    public Learn(Ballot ballot, long slot) {
      this(ballot, slot, Incarnations.FIRST);
    }
  }

  /**
   * The leader's heartbeat.
   *
   * @param chosenBelow every slot below it is chosen
   * @param watermark every slot below it is delivered by a member of any quorum that can elect a
   *     leader, and may be forgotten
   * @param round a heartbeat round for members to confirm, at least 1; 0 for none
   * @param rules the hash of the settings that all members must share; 0 if not sent
   */
  record Trust(Ballot ballot, long chosenBelow, long watermark, long round, int rules)
      implements Message {

    /** Without a hash of the rules. */
    public Trust(Ballot ballot, long chosenBelow, long watermark, long round) {
      this(ballot, chosenBelow, watermark, round, 0);
    }
  }

  /**
   * The answer to TRUST: the sender follows, and has delivered every slot below this one.
   *
   * @param round as in the TRUST that is answered
   * @param pledged false if the sender is bound to another leader, and this one may build no lease
   *     on the answer
   * @param lean the sender consents to lean proposals ({@link Accept#lean})
   */
  record Ack(
      Ballot ballot,
      long deliveredBelow,
      long round,
      boolean pledged,
      Incarnations known,
      boolean lean)
      implements Message {

    /** From a member that wants every vote. */
    public Ack(
        Ballot ballot, long deliveredBelow, long round, boolean pledged, Incarnations known) {
      this(ballot, deliveredBelow, round, pledged, known, false);
    }

    /** Grants the lease, with an empty incarnation vector. */
    public Ack(Ballot ballot, long deliveredBelow, long round) {
      this(ballot, deliveredBelow, round, true, Incarnations.FIRST);
    }
  }

  /**
   * The request of a pre-vote, before phase 1a: would the receiver promise this ballot, or does it
   * hear a leader?
   *
   * @param rules as {@link Trust} has them
   */
  record Canvass(Ballot ballot, int rules) implements Message {

    /** Without a hash of the rules. */
    public Canvass(Ballot ballot) {
      this(ballot, 0);
    }
  }

  /** The answer to a pre-vote, from a member that hears no leader. It is not a promise. */
  record Support(Ballot ballot) implements Message {}

  /**
   * Phase 1a: requests a promise, and the votes at {@code fromSlot} and above.
   *
   * @param handedOver the ballot whose owner has told the sender to take its place, which releases
   *     everybody from a lease promised to that ballot; null for an ordinary candidacy
   * @param rules as {@link Trust} has them
   */
  record Prepare(Ballot ballot, long fromSlot, @Nullable Ballot handedOver, int rules)
      implements Message {

    /** Without a hash of the rules. */
    public Prepare(Ballot ballot, long fromSlot, @Nullable Ballot handedOver) {
      this(ballot, fromSlot, handedOver, 0);
    }

    /** An ordinary candidacy, without a hash of the rules. */
    public Prepare(Ballot ballot, long fromSlot) {
      this(ballot, fromSlot, null);
    }
  }

  /**
   * The leader in this ballot tells its successor to take its place. It proposes nothing meanwhile,
   * and serves no read from a lease in this ballot any more.
   *
   * @param deliveredBelow every slot that it has proposed lies below, is chosen, and is known to be
   *     delivered by the successor
   */
  record HandOver(Ballot ballot, long deliveredBelow) implements Message {}

  /**
   * A frame of another protocol, which runs in place of Paxos. A replica ignores it.
   *
   * @param slot that the frame is about, or {@link #NO_SLOT}
   * @param number counts the sender's frames
   */
  record Custom(long slot, long number, Value value) implements Message {
    public static final long NO_SLOT = -1;
  }

  /**
   * Phase 1b: no lower ballot will be accepted any more; one page of votes.
   *
   * @param ballot the ballot promised
   * @param fromSlot as asked for
   * @param votes ascending by slot, all at {@code fromSlot} or above
   * @param nextSlot where the next page starts; meaningless when {@code last}
   * @param last no vote lies beyond this page
   * @param watermark as {@link Trust} has it
   * @param heldFrom votes below it may be forgotten, and everything below it is delivered by the
   *     sender
   * @param known goes with the last page only
   */
  record Promise(
      Ballot ballot,
      long fromSlot,
      List<Vote> votes,
      long nextSlot,
      boolean last,
      long watermark,
      long heldFrom,
      Incarnations known)
      implements Message {
    public Promise {
      votes = List.copyOf(votes);
    }

    /** With an empty incarnation vector. */
    public Promise(
        Ballot ballot,
        long fromSlot,
        List<Vote> votes,
        long nextSlot,
        boolean last,
        long watermark,
        long heldFrom) {
      this(ballot, fromSlot, votes, nextSlot, last, watermark, heldFrom, Incarnations.FIRST);
    }
  }

  /** What an acceptor holds for a slot. */
  record Vote(long slot, Ballot ballot, Value value) {

    /** The last slot that the value fills. */
    public long lastSlot() {
      return slot + value.slots() - 1;
    }
  }

  /**
   * A refusal of a PREPARE, ACCEPT or TRUST: the sender has promised a higher ballot. With ballot
   * 0.0 it refuses a message from another cluster.
   */
  record Nack(Ballot promised) implements Message {}

  /**
   * The result of executing a client's request, or the answer to its read: that request's session
   * and sequence, and bytes.
   */
  record Reply(Value result) implements Message {}

  /**
   * A client's request was refused and has had no effect, unless it had been executed before.
   *
   * @param leader the node that the sender believes to lead; 0 if it knows of none
   * @param horizon of {@link Reason#EXPIRED}: the client goes on above it; else 0
   */
  record Refusal(long session, long sequence, Reason reason, int leader, long horizon)
      implements Message {

    /** For a reason without a horizon. */
    public Refusal(long session, long sequence, Reason reason, int leader) {
      this(session, sequence, reason, leader, 0);
    }

    /** Why; {@code code} is what the wire carries. */
    public enum Reason {
      /** The sender does not lead; {@code leader} names the one that does, or is 0. */
      NOT_LEADER(1),
      /** Too many slots are open; retry later. */
      BUSY(2),
      /** The sequence is older than the session's memory reaches. */
      STALE(3),
      /** The value does not fit a message; or it was executed, and its result does not. */
      TOO_LARGE(4),
      /**
       * The session was forgotten, so nobody knows whether the request was executed, and it will
       * not be any more; or its sequence leaps too far.
       */
      EXPIRED(5),
      /** The leader stepped down before it could answer a read; retry. */
      READ_ABANDONED(7),
      /** An earlier change of the configuration is not in force yet; retry later. */
      CHANGING(6),
      /** The requested configuration cannot follow the present one. */
      UNFIT(8);

      private final int code;

      Reason(int code) {
        this.code = code;
      }

      public int code() {
        return code;
      }
    }
  }

  /** A learner requests chosen values, {@code count} slots from {@code fromSlot} on. */
  record Repair(long fromSlot, int count) implements Message {}

  /** The slot is chosen, with this value; the answer to {@link Repair}. */
  record Chosen(long slot, Value value) implements Message {}

  /** Part of a snapshot; the first is the answer to a {@link Repair} of forgotten slots. */
  final class Piece implements Message {
    private final SnapshotName snapshot;
    private final int offset;
    private final byte[] bytes;

    /**
     * @param snapshot of which snapshot
     * @param offset of the part's first byte, below the snapshot's size
     * @param bytes at least one; not copied
     */
    public Piece(SnapshotName snapshot, int offset, byte[] bytes) {
      if (offset < 0 || bytes.length == 0 || bytes.length > snapshot.totalBytes() - offset) {
        throw new IllegalArgumentException("a piece lies outside its snapshot");
      }
      this.snapshot = snapshot;
      this.offset = offset;
      this.bytes = bytes;
    }

    public SnapshotName snapshot() {
      return snapshot;
    }

    public int offset() {
      return offset;
    }

    /** The part's bytes; read only. */
    public byte[] bytes() {
      return bytes;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Piece that
          && snapshot.equals(that.snapshot)
          && offset == that.offset
          && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
      return (snapshot.hashCode() * 31 + offset) * 31 + Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
      return "Piece[" + snapshot + " at " + offset + ", " + bytes.length + " bytes]";
    }
  }

  /** Requests the parts of a snapshot from an offset on. */
  record Fetch(SnapshotName snapshot, int offset) implements Message {}

  /**
   * Asks for the receiver's promise and its votes from a slot on. Only a member without state asks
   * from slot 0; a rejoining member gets that page by {@link Join}.
   *
   * @param rules as {@link Trust} has them
   * @param nonce drawn for this start, and echoed in the answers; with 0 they echo the incarnation
   */
  record Recover(long fromSlot, int rules, int nonce) implements Message {

    /** Without a hash of the rules, and without a nonce. */
    public Recover(long fromSlot) {
      this(fromSlot, 0, 0);
    }
  }

  /**
   * One page of a member's acceptor state. The next page begins after the last vote of this one.
   *
   * @param incarnation the asker's nonce, or its incarnation if it sent none
   * @param promised the highest ballot that the sender has promised
   * @param fromSlot as asked for; {@link #TO_JOIN} for the verdict on a {@link Join}, whose fields
   *     docs/internals/wire-format.md describes
   * @param votes ascending by slot, all at {@code fromSlot} or above; at least one, if not last
   * @param last no vote lies beyond this page that was cast before the first page was asked for
   * @param watermark as {@link Trust} has it
   * @param deliveredBelow every slot below it is delivered by the sender; votes for those are left
   *     out
   * @param known goes with the last page only
   */
  record Recovered(
      int incarnation,
      Ballot promised,
      long fromSlot,
      List<Vote> votes,
      boolean last,
      long watermark,
      long deliveredBelow,
      Incarnations known)
      implements Message {

    /** The {@code fromSlot} that marks a verdict. */
    public static final long TO_JOIN = Long.MAX_VALUE;

    public Recovered {
      votes = List.copyOf(votes);
      assert last || !votes.isEmpty() : "only the last page may have no votes";
    }

    /** Where the next page begins; meaningless when {@code last}. */
    public long nextSlot() {
      return votes.isEmpty() ? fromSlot : votes.getLast().slot() + 1;
    }
  }
}
