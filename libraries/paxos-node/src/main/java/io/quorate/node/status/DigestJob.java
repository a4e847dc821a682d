package io.quorate.node.status;

import io.quorate.node.DigestedStateMachine;
import io.quorate.node.StreamingStateMachine;
import io.quorate.node.StreamingStateMachine.View;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.snapshots.Compaction;
import io.quorate.paxos.machine.PiecewiseStateMachine;
import io.quorate.paxos.machine.StateMachine;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** Computes one digest of this member's state. */
final class DigestJob {

  /**
   * The version of what {@link StateMachine#digest} returns. Version -1 is never sent: a member of
   * release 0.9.0 would take it for the checksum of a snapshot, and stop if its own differs.
   */
  private static final int OF_STATE = -2;

  /** The version of a snapshot's checksum, which can differ between equal states. */
  static final int OF_SNAPSHOT = -3;

  private final GroupContext group;
  private final Compaction snapshots;
  private final long slot;
  private final Consumer<NodeFrame.Digest> onDone;
  private final Consumer<Throwable> onFailed;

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

  /** A digest may be made from a snapshot, and some machines allow only one at a time. */
  static boolean isPossible(StateMachine machine, Compaction snapshots) {
    return switch (machine) {
      case DigestedStateMachine _ -> true;
      case StreamingStateMachine _, PiecewiseStateMachine _ -> !snapshots.isBusy();
      default -> true;
    };
  }

  /** The machine must be at the slot. One of the callbacks follows on the loop. */
  void start() {
    try {
      switch (group.machine()) {
        case DigestedStateMachine machine ->
            compute(machine.digestVersion(), machine.freezeDigest());
        case StreamingStateMachine machine when !hasOwnDigest(machine) -> sum(machine.freeze());
        case StateMachine machine -> {
          long digest = machine.digest();
          group.later(() -> finish(OF_STATE, digest));
        }
      }
    } catch (Throwable e) {
      onFailed.accept(e);
    }
  }

  private static boolean hasOwnDigest(StreamingStateMachine machine) throws NoSuchMethodException {
    return machine.getClass().getMethod("digest").getDeclaringClass()
        != StreamingStateMachine.class;
  }

  private void compute(int version, LongSupplier frozen) {
    group.inBackground(frozen::getAsLong, digest -> finish(version, digest), onFailed);
  }

  private void sum(View view) {
    snapshots.begin(group.self());
    group.inBackground(
        () -> checksum(view),
        sum -> release(view, () -> finish(OF_SNAPSHOT, sum)),
        cause -> release(view, () -> onFailed.accept(cause)));
  }

  private static long checksum(View view) throws IOException {
    CRC32C checksum = new CRC32C();
    OutputStream out =
        new BufferedOutputStream(
            new CheckedOutputStream(OutputStream.nullOutputStream(), checksum));
    view.writeTo(out);
    out.flush();
    return checksum.getValue();
  }

  private void release(View view, Runnable next) {
    snapshots.cancel();
    try {
      view.release();
    } catch (Throwable e) {
      onFailed.accept(e);
      return;
    }
    next.run();
  }

  private void finish(int version, long digest) {
    onDone.accept(new NodeFrame.Digest(slot, version, digest));
  }
}
