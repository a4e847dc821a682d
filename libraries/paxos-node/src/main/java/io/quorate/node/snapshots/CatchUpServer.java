package io.quorate.node.snapshots;

import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.Ticks;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.peers.Transfers;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import java.util.LinkedHashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves members that lag: with recent values if it still has them, and otherwise with a snapshot.
 */
public final class CatchUpServer {

  private static final Logger LOG = LoggerFactory.getLogger(CatchUpServer.class);

  private static final int SLOTS_PER_REQUEST_MAX = 256;
  private static final int READS_MAX = 64;
  private static final int REPEAT_TICKS = Ticks.HEARTBEAT / 2;
  private static final int KEEP_TICKS = 2 * Ticks.ELECTION;
  private static final int RESERVE_TICKS = 5 * Ticks.ELECTION;
  private static final long RESERVED_BYTES_MIN = 64 << 20;

  private record Served(int peer, long fromSlot) {}

  private final GroupContext group;
  private final Replica replica;
  private final RecentValues recent;
  private final Compaction snapshots;
  private final Transfers transfers;
  private Set<Served> served = new LinkedHashSet<>();
  private long forgetAt;
  private int reads;
  private long reservedUntil;

  public CatchUpServer(
      GroupContext group, Replica replica, RecentValues recent, Compaction snapshots) {
    this.group = group;
    this.replica = replica;
    this.recent = recent;
    this.snapshots = snapshots;
    this.transfers = new Transfers(group);
  }

  public void onRepair(int peer, Message.Repair repair) {
    if (replica.isRecovering() || replica.isDisowned()) {
      return;
    }
    if (repair.fromSlot() < recent.firstSlot()) {
      if (!transfers.isValueUnderWay(peer, repair.fromSlot(), replica.promised())) {
        offerSnapshot(peer);
      }
      return;
    }
    if (group.now() < reservedUntil) {
      reserveValues();
    }
    if (!isRepeat(peer, repair)) {
      sendValues(peer, repair);
    }
  }

  /**
   * Answers that overtake each other look like losses; serving every repeat would multiply them.
   */
  private boolean isRepeat(int peer, Message.Repair repair) {
    return !served.add(new Served(peer, repair.fromSlot()));
  }

  public void tick() {
    if (!served.isEmpty() && group.now() >= forgetAt) {
      served = new LinkedHashSet<>();
      forgetAt = group.now() + REPEAT_TICKS;
    }
  }

  private void sendValues(int peer, Message.Repair repair) {
    for (int i = 0; i < Math.min(repair.count(), SLOTS_PER_REQUEST_MAX); i++) {
      long slot = repair.fromSlot() + i;
      Value value = recent.get(slot);
      if (value == null || !group.peers().isWritable(peer)) {
        return;
      }
      if (!transfers.isValueUnderWay(peer, slot, replica.promised())) {
        group.send(peer, new NodeFrame.Paxos(replica.envelope(new Message.Chosen(slot, value))));
      }
    }
  }

  /** A snapshot is of use only if all the values after it are at hand. */
  private void offerSnapshot(int peer) {
    reserveValues();
    if (!snapshots.isBusy() && snapshots.slot() >= recent.firstSlot()) {
      snapshots.keepUntil(group.now() + Ticks.HEARTBEAT);
      group.send(peer, new NodeFrame.SnapshotOffer(snapshots.slot(), snapshots.size()));
      return;
    }
    snapshots.write();
    if (snapshots.problem() == null) {
      group.send(peer, new NodeFrame.SnapshotPending());
    }
  }

  /**
   * If more than a snapshot's worth is ordered during its transfer, keeping more would not help.
   */
  private void reserveValues() {
    reservedUntil = group.now() + RESERVE_TICKS;
    recent.reserve(Math.max(RESERVED_BYTES_MIN, snapshots.size()), reservedUntil);
  }

  public void onFetch(int peer, NodeFrame.SnapshotFetch fetch) {
    long size = snapshots.size();
    if (fetch.slot() != snapshots.slot() || fetch.offset() >= size || snapshots.isBusy()) {
      return;
    }
    snapshots.keepUntil(group.now() + KEEP_TICKS);
    reserveValues();
    if (reads >= READS_MAX
        || !group.peers().isWritable(peer)
        || transfers.isChunkUnderWay(peer, fetch.slot(), fetch.offset())) {
      return;
    }
    reads++;
    group.inBackground(
        () ->
            new SnapshotFile(group)
                .read(fetch.offset(), SnapshotDownload.chunkLength(fetch.offset(), size)),
        bytes -> {
          reads--;
          group.send(peer, new NodeFrame.SnapshotChunk(fetch.slot(), fetch.offset(), bytes));
        },
        cause -> {
          reads--;
          onDamaged(fetch.slot(), cause.toString());
        });
  }

  /** The stored snapshot cannot be read, or has reached a member with a wrong checksum. */
  public void onDamaged(long slot, String reason) {
    if (slot != 0 && slot == snapshots.slot()) {
      LOG.warn("{}: its snapshot is damaged, and will be written again: {}", group, reason);
      snapshots.replaceStored();
    }
  }
}
