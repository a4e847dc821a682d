package io.quorate.node.snapshots;

import io.quorate.node.StreamingStateMachine.View;
import io.quorate.node.engine.GroupContext;
import java.util.Iterator;
import java.util.function.Consumer;

/** Writes one snapshot of this member's state, part by part, while commands go on. */
final class SnapshotJob {

  private final GroupContext group;
  private final SnapshotOutput output;
  private final Consumer<Long> onWritten;
  private final Consumer<Throwable> onFailed;

  /** One of the callbacks is called on the loop: with the file's size, or with what went wrong. */
  SnapshotJob(GroupContext group, Consumer<Long> onWritten, Consumer<Throwable> onFailed) {
    this.group = group;
    this.output = new SnapshotOutput(group);
    this.onWritten = onWritten;
    this.onFailed = onFailed;
  }

  /** Freezes the machine, which must be at the header's slot. */
  void start(SnapshotFile.Header header) {
    try {
      writeNext(header.encode(), MachineSnapshots.freeze(group.machine()));
    } catch (Throwable e) {
      fail(e);
    }
  }

  private void writeNext(byte[] prefix, Iterator<View> parts) {
    View part = parts.next();
    group.inBackground(
        () -> {
          output.write(prefix);
          return output.append(part);
        },
        _ -> proceed(part, parts),
        cause -> abandon(part, cause));
  }

  private void proceed(View written, Iterator<View> parts) {
    try {
      written.release();
      if (parts.hasNext()) {
        writeNext(new byte[0], parts);
      } else {
        group.inBackground(output::sealAndCommit, onWritten, this::fail);
      }
    } catch (Throwable e) {
      fail(e);
    }
  }

  private void abandon(View part, Throwable cause) {
    try {
      part.release();
    } catch (Throwable _) {
      // The first failure is the one to report.
    }
    fail(cause);
  }

  private void fail(Throwable cause) {
    output.discard();
    onFailed.accept(cause);
  }
}
