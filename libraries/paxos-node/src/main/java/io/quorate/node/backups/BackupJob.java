package io.quorate.node.backups;

import io.quorate.node.Backup;
import io.quorate.node.RefusedException.Reason;
import io.quorate.node.commands.ReplicatedState;
import io.quorate.node.commands.Request;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.GroupName;
import io.quorate.node.membership.GroupIdentity;
import io.quorate.node.membership.GroupMetadata;
import io.quorate.node.snapshots.SnapshotFile;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Copies a running member's stored snapshot to a stream, as a backup. An open file stays readable
 * when it is replaced, so a slow stream holds up neither the machine nor the next snapshot.
 */
public final class BackupJob {

  private final OutputStream out;
  private volatile @Nullable Backup result;

  public BackupJob(OutputStream out) {
    this.out = out;
  }

  /** What was written, once the request is answered. */
  public Backup result() {
    return Objects.requireNonNull(result);
  }

  public void start(GroupContext group, Request request) {
    GroupIdentity identity =
        Objects.requireNonNull(GroupMetadata.decode(group.log().metadata()).identity());
    SnapshotFile file = new SnapshotFile(group);
    Runnable copy =
        () -> {
          try {
            result = copy(group.name(), identity, file, whileOpen(request));
            group.later(request::answer);
          } catch (Throwable e) {
            group.later(() -> request.refuse(Reason.FAILED, "cannot write a backup: " + e, e));
          }
        };
    group.node().environment().backups().execute(copy);
  }

  /** The caller has its stream back once the request has ended, as when the group is left. */
  private OutputStream whileOpen(Request request) {
    return new FilterOutputStream(out) {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        if (request.future().isDone()) {
          throw new IOException("the request has ended");
        }
        out.write(bytes, offset, length);
      }
    };
  }

  private static Backup copy(
      GroupName name, GroupIdentity identity, SnapshotFile file, OutputStream target)
      throws IOException {
    BackupWriter writer = new BackupWriter(target);
    var _ =
        file.load(
                stored -> {
                  ReplicatedState state = new ReplicatedState(writer, identity, Formats.NEWEST);
                  state.restore(stored.slot(), stored.groupState());
                  writer.begin(BackupFormat.Header.of(name, identity.clusterId(), state, true, 0));
                  return writer;
                })
            .orElseThrow(() -> new IOException("the snapshot was deleted"));
    return writer.finish();
  }
}
