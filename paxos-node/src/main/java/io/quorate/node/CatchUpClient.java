package io.quorate.node;

import io.quorate.paxos.Replica;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a snapshot when this member lags too far. The replica asks the other members in turn for
 * what it misses; once one of them prepares a snapshot, all requests go to that one for as long as
 * it answers, because only it keeps the values that follow.
 */
final class CatchUpClient implements SnapshotDownload.Listener {

  private static final int PATIENCE_TICKS = 3 * Ticks.ELECTION;
  private static final int STALLS_TO_REPORT = 3;

  private final GroupContext group;
  private final Replica replica;
  private final Snapshots snapshots;
  private final Runnable onInstalled;
  private @Nullable SnapshotDownload download;
  private int source;
  private long sourceUntil;
  private long retryAt;

  /** The downloads that have stalled while this member stayed at {@code stalledAt}. */
  private int stalls;

  private long stalledAt;

  CatchUpClient(GroupContext group, Replica replica, Snapshots snapshots, Runnable onInstalled) {
    this.group = group;
    this.replica = replica;
    this.snapshots = snapshots;
    this.onInstalled = onInstalled;
  }

  /** Where to send a request for missed values that the replica has addressed to these nodes. */
  List<Integer> route(List<Integer> to) {
    return group.now() < sourceUntil ? List.of(source) : to;
  }

  void heardFrom(int peer) {
    if (peer == source && group.now() < sourceUntil) {
      sourceUntil = group.now() + PATIENCE_TICKS;
    }
  }

  void onPending(int peer) {
    if (download == null && (peer == source || group.now() >= sourceUntil)) {
      source = peer;
      sourceUntil = group.now() + PATIENCE_TICKS;
    }
  }

  void onOffer(int peer, Frame.SnapshotOffer offer) {
    if (offer.slot() <= replica.nextSlot() || replica.isDisowned()) {
      return;
    }
    onPending(peer);
    if (peer == source && !snapshots.isBusy() && group.now() >= retryAt) {
      snapshots.begin(peer);
      download = new SnapshotDownload(group, peer, offer, this);
      download.tick();
    }
  }

  void onChunk(int peer, Frame.SnapshotChunk chunk) {
    if (download != null && peer == source) {
      sourceUntil = group.now() + PATIENCE_TICKS;
      download.onChunk(chunk);
    }
  }

  void onLinkDown(int peer) {
    if (peer == source) {
      sourceUntil = 0;
    }
  }

  void tick() {
    SnapshotDownload current = download;
    if (current == null) {
      return;
    }
    if (current.isWriting()) {
      heardFrom(source); // The delay is this node's own.
    } else if (group.now() >= sourceUntil || current.slot() <= replica.nextSlot()) {
      stalls = stalledAt == replica.nextSlot() ? stalls + 1 : 1;
      stalledAt = replica.nextSlot();
      current.discard();
      download = null;
      snapshots.cancel();
    } else {
      current.tick();
    }
  }

  /** Why this member stays behind; null if nothing is known to keep it. */
  @Nullable String problem() {
    return stalls >= STALLS_TO_REPORT && stalledAt == replica.nextSlot()
        ? "it stays behind at slot " + stalledAt + ": its downloads of a snapshot do not finish"
        : null;
  }

  @Override
  public void stored(Frame.SnapshotOffer offer) {
    download = null;
    snapshots.install(offer, onInstalled);
  }

  @Override
  public void failed(Throwable cause) {
    download = null;
    sourceUntil = 0;
    retryAt = group.now() + Ticks.ELECTION;
    snapshots.fail("cannot store the snapshot of node " + source, cause);
  }
}
