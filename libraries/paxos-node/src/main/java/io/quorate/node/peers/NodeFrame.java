package io.quorate.node.peers;

import io.quorate.node.membership.GroupIdentity;
import io.quorate.paxos.message.Envelope;
import java.util.List;
import java.util.Map;

/** What one node tells another about a group. Any frame may be lost, repeated or late. */
@SuppressWarnings("ArrayRecordComponent") // Frames are never compared.
public sealed interface NodeFrame {

  /** A message between replicas. */
  record Paxos(Envelope envelope) implements NodeFrame {}

  /** Asks the leader to put an encoded {@code Batch} into the log. */
  record Forward(byte[] batch) implements NodeFrame {}

  /** Asks the leader how far a member must be to answer a linearizable read. */
  record ReadIndexRequest(long id) implements NodeFrame {}

  record ReadIndex(long id, long slot) implements NodeFrame {}

  /** The sender does not have the group, and would found it with these nodes. */
  record Discover(long diskId, int format, List<Integer> founders) implements NodeFrame {}

  /** Asks for a {@link Description}. */
  record Describe() implements NodeFrame {}

  /** The sender does not have the group that it was asked to describe. */
  record Absent() implements NodeFrame {}

  /**
   * The group as the sender knows it.
   *
   * @param votingAt the sender's next slot if it votes; otherwise 0
   */
  record Description(GroupIdentity identity, Map<Integer, PeerAddress> addresses, long votingAt)
      implements NodeFrame {}

  /** Tells the leader that the sender has lost its disk, and cannot use its vote. */
  record DiskLost() implements NodeFrame {}

  /** Asks the leader to hand over. */
  record HandOver(int to) implements NodeFrame {}

  /** The sender no longer has the requested slots, and is writing a snapshot instead. */
  record SnapshotPending() implements NodeFrame {}

  /** The sender no longer has the requested slots, but it has this snapshot. */
  record SnapshotOffer(long slot, long size) implements NodeFrame {}

  record SnapshotFetch(long slot, long offset) implements NodeFrame {}

  record SnapshotChunk(long slot, long offset, byte[] bytes) implements NodeFrame {}

  /** The fetched snapshot had a wrong checksum, so its owner should write a new one. */
  record SnapshotDamaged(long slot) implements NodeFrame {}

  /** The digest of the sender's state when it had applied the slots below this one. Format 3. */
  record Digest(long slot, int version, long value) implements NodeFrame {}

  /** Asks the leader for {@link Progress}. Format 3. */
  record ProgressRequest() implements NodeFrame {}

  /** For each member that follows the sender, its next slot. Format 3. */
  record Progress(Map<Integer, Long> nextSlots) implements NodeFrame {}
}
