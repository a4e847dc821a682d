package io.quorate.fabric.fastpath;

import io.quorate.fabric.fastpath.SharedMemory.Table;
import io.quorate.fabric.fastpath.SharedMemory.Template;
import io.quorate.fabric.fastpath.SharedMemory.Word;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.switchprogram.SessionId;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Routine;
import io.quorate.paxos.machine.Execution;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Tells the program what a volatile replica would do in phase 2. */
final class PaxosTerms {

  /** Packets get lost on their way to the leader, so their sequences have gaps. */
  private static final int PACKETS_LEAP = 1 << 10;

  /** For a state machine, the process proposes for so long after requests have overlapped. */
  private static final long REST_NS = 2_000_000;

  private static final int HAS_VALUE = 24;

  final Routine routine;
  private final Replica replica;
  private final SharedMemory memory;
  private final SessionCache sessions;

  /** False for a state machine, which the process executes while only the leader's client waits. */
  private final boolean feedsHosts;

  /** The sessions that have had a delivery since the last terms. */
  private long[] delivered = new long[64];

  private int deliveredCount;
  private long evictions;
  private long restEndNs;
  private Routine.@Nullable Round written;
  private boolean isUrgent;

  PaxosTerms(
      Replica replica, SharedMemory memory, SessionCache sessions, boolean feedsHosts, long nowNs) {
    this.replica = replica;
    this.routine = new Routine(replica);
    this.memory = memory;
    this.sessions = sessions;
    this.feedsHosts = feedsHosts;
    this.restEndNs = nowNs;
    memory.put(Word.LEAP, feedsHosts ? PACKETS_LEAP : 1);
    memory.put(Word.IN_FLIGHT_MAX, feedsHosts ? replica.config().limits().inFlightSlots() : 1);
  }

  void delivered(Effect.Deliver delivery) {
    long session = delivery.value().session();
    if (delivery.outcome() == Execution.Outcome.EXECUTED && session != SessionId.OPERATOR) {
      if (deliveredCount == delivered.length) {
        delivered = Arrays.copyOf(delivered, 2 * deliveredCount);
      }
      delivered[deliveredCount++] = session;
    }
  }

  /** The replica has installed a snapshot. */
  void installed() {
    evictions = -1;
  }

  /** The program never passes a slot that the replica cannot deliver from the same frames. */
  void check() {
    if (written != null && memory.get(Word.FROM_SLOT) > replica.nextSlot()) {
      throw new IllegalStateException(
          "the fast path has passed slot " + replica.nextSlot() + ", and the replica has not");
    }
  }

  /**
   * Writes the terms, and returns their duties; none if the replica must get no more deliveries.
   */
  int write(long nowNs, boolean isBacklogFull) {
    // The program finishes each request of a burst before the next, so only deliveries show one.
    if (!feedsHosts && replica.isLeader() && (deliveredCount > 1 || routine.isCrowded())) {
      restEndNs = nowNs + REST_NS; // Batches are cheaper, since the process must run anyway.
    }
    writeSessions();
    Routine.Terms terms = isBacklogFull || nowNs - restEndNs < 0 ? null : routine.terms();
    if (terms == null) {
      written = null;
      isUrgent = false;
      return 0;
    }
    Routine.Round ballot = terms.round();
    if (!ballot.equals(written)) {
      begin(ballot);
    }
    memory.put(Word.NEXT_SLOT, terms.proposesIn());
    memory.put(Word.FROM_SLOT, replica.nextSlot());
    memory.put(Word.END_SLOT, terms.endSlot());
    isUrgent = (ballot.leads() ? !feedsHosts : ballot.hasNonVoters()) || lacksValue();
    return SharedMemory.LEARNS | (ballot.leads() ? SharedMemory.PROPOSES : SharedMemory.VOTES);
  }

  /** True if somebody waits for the replica to repeat the program's steps. */
  boolean isUrgent() {
    return isUrgent;
  }

  private void writeSessions() {
    if (evictions != routine.evictions()) {
      evictions = routine.evictions();
      sessions.clear();
    } else {
      for (int i = 0; i < deliveredCount; i++) {
        sessions.putFresh(delivered[i], routine.nextSequence(delivered[i]));
      }
    }
    deliveredCount = 0;
  }

  /** Votes of another ballot, or of a member that has restarted since, do not count. */
  private void begin(Routine.Round ballot) {
    written = ballot;
    memory.fill(Table.SLOTS, 0, -1);
    memory.putTemplate(Template.ACCEPT, ballot.accept());
    memory.putTemplate(Template.LEARN, ballot.learn());
    memory.put(Word.QUORUM, ballot.quorum());
    memory.put(Word.PEER_COUNT, ballot.peers().size());
    // Nobody waits for a state machine's followers, so their processes tell each other later.
    memory.put(Word.TELLS_ALL, feedsHosts && ballot.tellsAll());
    for (int index = 0; index < ballot.peers().size(); index++) {
      Routine.Peer peer = ballot.peers().get(index);
      int at = SharedMemory.PEERS + SharedMemory.PEER_BYTES * index;
      memory.putMac(at, Addressing.ofNode(ballot.accept().group(), peer.node()));
      memory.bytes.putShort(at + 6, SharedMemory.bigEndian(peer.node()));
      memory.bytes.putInt(at + 8, Integer.reverseBytes(peer.incarnation()));
      if (peer.node() == ballot.accept().sender()) {
        memory.put(Word.LEADER, index);
      }
    }
  }

  /** True if an open slot has passed the process alone, so that only the replica can deliver it. */
  private boolean lacksValue() {
    for (long slot = replica.nextSlot(); slot < replica.votedBelow(); slot++) {
      int at = memory.row(Table.SLOTS, slot);
      if (memory.bytes.getLong(at) != slot || memory.bytes.getLong(at + HAS_VALUE) == 0) {
        return true;
      }
    }
    return false;
  }
}
