package io.quorate.node.status;

import io.quorate.node.DigestedStateMachine;
import io.quorate.node.StreamingStateMachine;
import io.quorate.node.StreamingStateMachine.View;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.snapshots.Compaction;
import io.quorate.node.snapshots.MachineSnapshots;
import io.quorate.paxos.machine.PiecewiseStateMachine;
import io.quorate.paxos.machine.StateMachine;
import java.io.BufferedOutputStream;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/** Computes one digest of this member's state in the background, while commands go on. */
final class DigestJob {

  /** The version of a digest that is the checksum of a snapshot. */
  static final int OF_SNAPSHOT = -1;

  /** A plain machine copies its state on the loop, which is worth it only up to this size. */
  private static final long COPY_BYTES_MAX = 4 << 20;

  private final GroupContext group;
  private final Compaction snapshots;
  private final long slot;
  private final Consumer<NodeFrame.Digest> onDone;
  private final Consumer<Throwable> onFailed;
  private final CRC32C checksum = new CRC32C();
  private boolean blocksSnapshots;

  DigestJob(
      GroupContext group,
      Compaction snapshots,
      long slot,
      Consumer<NodeFrame.Digest> onDone,
      Consumer<Throwable> onFailed) {
    this.group = group;
    this.snapshots = snapshots;
    this.slot = slot;
    this.onDone = onDone;
    this.onFailed = onFailed;
  }

  /** A machine has one view for snapshots at a time. */
  static boolean isPossible(StateMachine machine, Compaction snapshots) {
    return switch (machine) {
      case DigestedStateMachine _ -> true;
      case StreamingStateMachine _, PiecewiseStateMachine _ -> !snapshots.isBusy();
      default -> !snapshots.isBusy() && snapshots.size() <= COPY_BYTES_MAX;
    };
  }

  /** Freezes the machine, which must be at the slot. One of the callbacks follows on the loop. */
  void start() {
    try {
      if (group.machine() instanceof DigestedStateMachine machine) {
        int version = machine.digestVersion();
        LongSupplier view = machine.freezeDigest();
        group.inBackground(view::getAsLong, digest -> finish(version, digest), this::fail);
      } else {
        snapshots.begin(group.self());
        blocksSnapshots = true;
        addNext(MachineSnapshots.freeze(group.machine()));
      }
    } catch (Throwable e) {
      fail(e);
    }
  }

  private void addNext(Iterator<View> parts) {
    View part = parts.next();
    group.inBackground(
        () -> {
          OutputStream out =
              new BufferedOutputStream(
                  new CheckedOutputStream(OutputStream.nullOutputStream(), checksum));
          part.writeTo(out);
          out.flush();
          return parts;
        },
        _ -> proceed(part, parts, null),
        cause -> proceed(part, parts, cause));
  }

  private void proceed(View added, Iterator<View> parts, @Nullable Throwable failure) {
    try {
      added.release();
      if (failure != null) {
        fail(failure);
      } else if (parts.hasNext()) {
        addNext(parts);
      } else {
        finish(OF_SNAPSHOT, checksum.getValue());
      }
    } catch (Throwable e) {
      fail(e);
    }
  }

  private void finish(int version, long digest) {
    unblockSnapshots();
    onDone.accept(new NodeFrame.Digest(slot, version, digest));
  }

  private void fail(Throwable cause) {
    unblockSnapshots();
    onFailed.accept(cause);
  }

  private void unblockSnapshots() {
    if (blocksSnapshots) {
      blocksSnapshots = false;
      snapshots.cancel();
    }
  }
}
