package io.quorate.node;

import io.quorate.paxos.message.Envelope;
import java.util.List;
import java.util.Map;

/** What one node tells another about a group. Any frame may be lost, repeated or late. */
@SuppressWarnings("ArrayRecordComponent") // Frames are never compared.
sealed interface Frame {

  /** A message between replicas. */
  record Paxos(Envelope envelope) implements Frame {}

  /** Asks the leader to put an encoded {@link Batch} into the log. */
  record Forward(byte[] batch) implements Frame {}

  /** Asks the leader how far a member must be to answer a linearizable read. */
  record ReadIndexRequest(long id) implements Frame {}

  record ReadIndex(long id, long slot) implements Frame {}

  /** The sender does not have the group, and would found it with these nodes. */
  record Discover(long diskId, int format, List<Integer> founders) implements Frame {}

  /** Asks for a {@link Description}. */
  record Describe() implements Frame {}

  /** The sender does not have the group that it was asked to describe. */
  record Absent() implements Frame {}

  /**
   * The group as the sender knows it.
   *
   * @param votingAt the sender's next slot if it votes; otherwise 0
   */
  record Description(GroupIdentity identity, Map<Integer, PeerAddress> addresses, long votingAt)
      implements Frame {}

  /** Tells the leader that the sender has lost its disk, and cannot use its vote. */
  record DiskLost() implements Frame {}

  /** Asks the leader to hand over. */
  record HandOver(int to) implements Frame {}

  /** The sender no longer has the requested slots, and is writing a snapshot instead. */
  record SnapshotPending() implements Frame {}

  /** The sender no longer has the requested slots, but it has this snapshot. */
  record SnapshotOffer(long slot, long size) implements Frame {}

  record SnapshotFetch(long slot, long offset) implements Frame {}

  record SnapshotChunk(long slot, long offset, byte[] bytes) implements Frame {}

  /** The fetched snapshot had a wrong checksum, so its owner should write a new one. */
  record SnapshotDamaged(long slot) implements Frame {}
}
