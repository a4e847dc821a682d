package io.quorate.node.snapshots;

import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.Ticks;
import io.quorate.node.peers.BulkLane;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.peers.Transfers;
import io.quorate.paxos.Replica;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a snapshot when this member lags too far. The replica requests what it lacks from the
 * other members in turn; once one of them prepares a snapshot, all requests go to that one for as
 * long as it answers, because only it keeps the values that follow. A source whose snapshot never
 * comes loses its turn.
 */
public final class CatchUpClient implements SnapshotDownload.Listener {

  private static final int PATIENCE_TICKS = 3 * Ticks.ELECTION;
  private static final int STALLS_TO_REPORT = 3;

  private static final int PENDING_TICKS_LEAST = 60 * Ticks.ELECTION;

  private final GroupContext group;
  private final Replica replica;
  private final Compaction snapshots;
  private final Runnable onInstalled;
  private final Transfers transfers;

  /** The member that gets the requests for values, since when, and when it got the last one. */
  private List<Integer> asked = List.of();

  private long askedSince;
  private long lastAskedAt;

  /** The members that the replica has addressed for this slot, and that wait for their turn. */
  private final Set<Integer> waiting = new LinkedHashSet<>();

  private long missingSlot;
  private @Nullable SnapshotDownload download;
  private int source;
  private long sourceUntil;
  private long retryAt;

  /** The downloads that have stalled while this member stayed at {@code stalledAt}. */
  private int stalls;

  private long stalledAt;

  /** When the source last began to keep this member waiting, or sent something of use. */
  private long pendingSince;

  /** How long a source may take for its snapshot. It doubles, because a state may need longer. */
  private long pendingTicks = PENDING_TICKS_LEAST;

  /** A source that took too long, and the tick until which others get their turn. */
  private int slow;

  private long slowUntil;

  public CatchUpClient(
      GroupContext group, Replica replica, Compaction snapshots, Runnable onInstalled) {
    this.group = group;
    this.replica = replica;
    this.snapshots = snapshots;
    this.transfers = new Transfers(group);
    this.onInstalled = onInstalled;
  }

  /**
   * Where to send a request for missed values that the replica has addressed to these nodes. A
   * member whose values are arriving gets it, because only that one knows which are on their way.
   */
  public List<Integer> route(List<Integer> to) {
    if (group.now() < sourceUntil) {
      return List.of(source);
    }
    boolean isFirst = asked.isEmpty() || group.now() - lastAskedAt > PATIENCE_TICKS;
    lastAskedAt = group.now();
    if (isFirst || replica.nextSlot() != missingSlot) {
      missingSlot = replica.nextSlot();
      waiting.clear();
    }
    waiting.addAll(to);
    if (isFirst || !mayBeAnswering(asked.getFirst())) {
      askedSince = group.now();
      Stream<Integer> sending = replica.audience().stream().filter(this::isSending);
      asked = Stream.concat(sending, waiting.stream()).limit(1).toList();
    }
    asked.forEach(waiting::remove);
    return asked;
  }

  private boolean isSending(int peer) {
    return transfers.isReceiving(peer, BulkLane.VALUES);
  }

  /** On a busy link, even the news that values are coming takes a while. */
  private boolean mayBeAnswering(int peer) {
    return isSending(peer)
        || (group.peers().isReachable(peer) && group.now() - askedSince < Ticks.ELECTION / 2);
  }

  public void heardFrom(int peer) {
    if (peer == source && group.now() < sourceUntil) {
      sourceUntil = group.now() + PATIENCE_TICKS;
      pendingSince = group.now();
    }
  }

  public void onPending(int peer) {
    if (peer == slow && group.now() < slowUntil) {
      return;
    }
    choose(peer);
    if (download == null && peer == source && group.now() - pendingSince > pendingTicks) {
      pendingTicks *= 2;
      noteStalls(STALLS_TO_REPORT);
      slow = peer;
      slowUntil = group.now() + PATIENCE_TICKS;
      sourceUntil = 0;
    }
  }

  private void choose(int peer) {
    boolean isFree = group.now() >= sourceUntil;
    if (download == null && (peer == source || isFree)) {
      pendingSince = isFree ? group.now() : pendingSince;
      source = peer;
      sourceUntil = group.now() + PATIENCE_TICKS;
    }
  }

  private void noteStalls(int count) {
    stalls = count + (stalledAt == replica.nextSlot() ? stalls : 0);
    stalledAt = replica.nextSlot();
  }

  public void onOffer(int peer, NodeFrame.SnapshotOffer offer) {
    if (offer.slot() <= replica.nextSlot() || !replica.mayInstallSnapshotOf(peer)) {
      return;
    }
    choose(peer);
    if (peer == source && !snapshots.isBusy() && group.now() >= retryAt) {
      snapshots.begin(peer);
      download = new SnapshotDownload(group, peer, offer, this);
      download.tick();
    }
  }

  public void onChunk(int peer, NodeFrame.SnapshotChunk chunk) {
    // Ignore snapshot chunks unless the peers have accepted this member's stored state. The
    // download would overwrite the local snapshot, which the operator may need for recovery.
    if (download != null && peer == source && replica.mayInstallSnapshotOf(peer)) {
      sourceUntil = group.now() + PATIENCE_TICKS;
      download.onChunk(chunk);
    }
  }

  public void onLinkDown(int peer) {
    if (peer == source) {
      sourceUntil = 0;
    }
  }

  public void tick() {
    if (transfers.isReceiving(source, BulkLane.SNAPSHOT)) {
      heardFrom(source);
    }
    SnapshotDownload current = download;
    if (current == null) {
      return;
    }
    if (current.isWriting()) {
      heardFrom(source); // The delay is this node's own.
    } else if (group.now() >= sourceUntil || current.slot() <= replica.nextSlot()) {
      noteStalls(1);
      current.discard();
      download = null;
      snapshots.cancel();
    } else {
      current.tick();
    }
  }

  /** Why this member stays behind; null if nothing is known to keep it. */
  public @Nullable String problem() {
    return stalls >= STALLS_TO_REPORT && stalledAt == replica.nextSlot()
        ? "it stays behind at slot "
            + stalledAt
            + ": its snapshot downloads do not start or do not finish"
        : null;
  }

  @Override
  public void stored(NodeFrame.SnapshotOffer offer) {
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
