package io.quorate.paxos.catchup;

import io.quorate.paxos.Effect;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Value;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.machine.SnapshotBytes;
import io.quorate.paxos.message.Message.Fetch;
import io.quorate.paxos.message.Message.Piece;
import io.quorate.paxos.message.MessageSizes;
import io.quorate.paxos.message.SnapshotName;
import io.quorate.paxos.state.Counts;
import io.quorate.paxos.state.EffectSink;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Serves snapshots to replicas whose missing values are discarded. One snapshot, and the values
 * after it ({@link TrailingLog}), are kept while they are in demand, so several replicas can fetch
 * them at their own pace.
 */
final class Snapshots {

  /** Retransmission intervals for which a snapshot is kept after its last request. */
  private static final int KEPT_INTERVALS = 100;

  /** Intervals without a request after which a snapshot may be replaced for another replica. */
  private static final int FETCHED_INTERVALS = 10;

  private static final SnapshotBytes NOTHING = SnapshotBytes.of(new byte[0]);

  private final Learner learner;
  private final StateCopies copies;
  private final Counts counts;
  private final int pieceBytes;
  private final int freshSlots;
  private final RepairQueue repairQueue;
  private final int keptTicks;
  private final int fetchedTicks;
  private @Nullable SnapshotName name;
  private SnapshotBytes bytes = NOTHING;

  /** Ticks until it is kept no more. */
  private int keptFor;

  private boolean isTrimmed;

  /** The state for the next snapshot; null if none is in progress. */
  private @Nullable StateCopy copy;

  /** The nodes that wait for it, and the first slot that each lacks. */
  private final NavigableMap<Integer, Long> waiting = new TreeMap<>();

  /**
   * @param repairQueue shared with the values that are sent to lagging members
   */
  Snapshots(Member member, StateCopies copies, RepairQueue repairQueue) {
    this.repairQueue = repairQueue;
    this.learner = member.learner();
    this.counts = member.counts();
    this.copies = copies;
    this.pieceBytes = pieceBytes(member.config());
    this.freshSlots = member.config().limits().windowSlots() / 2;
    this.keptTicks = KEPT_INTERVALS * member.config().timing().retransmitTicks();
    this.fetchedTicks = FETCHED_INTERVALS * member.config().timing().retransmitTicks();
  }

  /** Bytes in every piece but the last. */
  static int pieceBytes(ReplicaConfig config) {
    return MessageSizes.pageBytes(config.limits().messageBytesMax());
  }

  /**
   * Sends the first pieces of a snapshot that covers the missing slot. Even a recent snapshot may
   * not, because a slot can be discarded as soon as the one a window above it is seen.
   *
   * @param fromSlot the first slot that the asker lacks, delivered here
   */
  void offer(int to, long fromSlot, EffectSink out) {
    SnapshotName kept = name;
    if (kept != null && kept.slot() > fromSlot && (!isOld(kept) || isFetched())) {
      send(kept, 0, to, out);
    } else {
      waiting.put(to, fromSlot);
      StateCopy begun = copies.begin();
      counts.snapshotsTaken += begun == copy ? 0 : 1;
      copy = begun;
      finish(out);
    }
  }

  private boolean isOld(SnapshotName kept) {
    return kept.slot() < learner.nextSlot() - freshSlots;
  }

  /** True if a replica is fetching the kept snapshot, and the values after it are complete. */
  private boolean isFetched() {
    TrailingLog trailing = copies.trailing();
    return keptFor > keptTicks - fetchedTicks && trailing != null && trailing.isWhole();
  }

  /** The value of a slot that memory does not hold any more, if it follows a snapshot. */
  @Nullable Value following(long slot) {
    TrailingLog trailing = copies.trailing();
    Value value = trailing == null ? null : trailing.value(slot);
    keptFor = value == null ? keptFor : keptTicks;
    return value;
  }

  /** Sends the new snapshot to the waiting nodes once the state is copied. */
  void finish(EffectSink out) {
    StateCopy done = copy;
    if (done == null || !done.isOver()) {
      return;
    }
    copy = null;
    if (done.isTooLarge() || done.slot() == 0) {
      waiting.clear(); // There is nothing useful to send.
      return;
    }
    bytes = done.bytes();
    SnapshotName taken = new SnapshotName(done.slot(), bytes.length(), done.checksum());
    name = taken;
    copies.keepWhatFollows(done);
    waiting.forEach((to, fromSlot) -> {
      if (taken.slot() > fromSlot) {
        send(taken, 0, to, out);
      }
    });
    waiting.clear(); // A node that needs a later snapshot asks again.
  }

  /** Discards a snapshot that is old and unused, and a copy that was abandoned. */
  void tick() {
    copy = copies.isUnderWay() ? copy : null;
    SnapshotName kept = name;
    if (kept != null && --keptFor <= 0 && (isOld(kept) || isTrimmed)) {
      forget();
    }
  }

  /** Forgets the snapshot, however recent, as soon as nobody asks for it any more. */
  void trim() {
    isTrimmed = name != null;
  }

  private void forget() {
    name = null;
    bytes = NOTHING;
    isTrimmed = false;
    copies.forgetWhatFollows();
  }

  /** Sends the next pieces, or offers another snapshot if the requested one is gone. */
  void onFetch(int sender, Fetch fetch, EffectSink out) {
    if (fetch.snapshot().equals(name)) {
      send(fetch.snapshot(), fetch.offset(), sender, out);
    } else if (learner.nextSlot() >= fetch.snapshot().slot()) {
      offer(sender, fetch.snapshot().slot() - 1, out);
    }
  }

  private void send(SnapshotName kept, int offset, int to, EffectSink out) {
    keptFor = keptTicks;
    repairQueue.add(to, new Fetch(kept, offset), new Pieces(kept, offset, to), out);
  }

  /** A batch of pieces, for as long as their snapshot is kept. */
  private final class Pieces implements RepairQueue.Answer {
    private final SnapshotName snapshot;
    private final int to;
    private final long end;
    private int offset;

    Pieces(SnapshotName snapshot, int offset, int to) {
      this.snapshot = snapshot;
      this.to = to;
      this.offset = offset;
      this.end = Math.min(snapshot.totalBytes(), offset + (long) FlowControl.BATCH * pieceBytes);
    }

    @Override
    public int sendNext(EffectSink out) {
      if (offset >= end || !snapshot.equals(name)) {
        return 0;
      }
      int next = (int) Math.min(end, (long) offset + pieceBytes);
      out.add(new Effect.Send(to, new Piece(snapshot, offset, bytes.copy(offset, next))));
      offset = next;
      return 1;
    }
  }
}
