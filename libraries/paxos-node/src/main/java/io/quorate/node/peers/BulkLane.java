package io.quorate.node.peers;

import io.quorate.node.RequestId;
import io.quorate.node.spi.Parcel;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import org.jspecify.annotations.Nullable;

/** The kinds of a group's bulk data. All other frames are short, and overtake these. */
public enum BulkLane {
  /** Proposed and chosen values. */
  VALUES(0),
  /** Commands on their way to the leader. */
  COMMANDS(1),
  /** The votes that a member reports to a candidate, or to a member that has restarted. */
  VOTES(2),
  SNAPSHOT(3);

  /** Stands for the ballot of a value that is known to be chosen. */
  private static final long CHOSEN = -1;

  private final int offset;

  BulkLane(int offset) {
    this.offset = offset;
  }

  long of(long groupKey) {
    return groupKey + offset;
  }

  /** The name of a frame if it is bulk data, except for commands; otherwise null. */
  static @Nullable Parcel parcel(long groupKey, NodeFrame frame) {
    return switch (frame) {
      case NodeFrame.Paxos(Envelope envelope) -> parcel(groupKey, envelope.message());
      case NodeFrame.SnapshotChunk chunk -> chunk(groupKey, chunk.slot(), chunk.offset());
      default -> null;
    };
  }

  private static @Nullable Parcel parcel(long groupKey, Message message) {
    return switch (message) {
      case Message.Accept accept -> proposal(groupKey, accept.slot(), accept.ballot());
      case Message.Chosen chosen -> chosen(groupKey, chosen.slot());
      case Message.Promise page when !page.votes().isEmpty() ->
          new Parcel(VOTES.of(groupKey), page.fromSlot(), page.ballot().packed());
      case Message.Recovered page when !page.votes().isEmpty() ->
          new Parcel(VOTES.of(groupKey), ~page.fromSlot(), page.incarnation());
      default -> null;
    };
  }

  static Parcel proposal(long groupKey, long slot, Ballot ballot) {
    return new Parcel(VALUES.of(groupKey), slot, ballot.packed());
  }

  static Parcel chosen(long groupKey, long slot) {
    return new Parcel(VALUES.of(groupKey), slot, CHOSEN);
  }

  public static Parcel commands(long groupKey, RequestId first) {
    return new Parcel(COMMANDS.of(groupKey), first.session(), first.sequence());
  }

  static Parcel chunk(long groupKey, long slot, long offset) {
    return new Parcel(SNAPSHOT.of(groupKey), slot, offset);
  }
}
