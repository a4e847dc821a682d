package io.quorate.node;

import io.quorate.node.RefusedException.Reason;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Copies a running member's stored snapshot to a stream, as a backup. An open file stays readable
 * when it is replaced, so a slow stream holds up neither the machine nor the next snapshot.
 */
final class BackupJob implements GroupOperation {

  private final OutputStream out;
  private volatile @Nullable Backup result;

  BackupJob(OutputStream out) {
    this.out = out;
  }

  /** What was written, once the request is answered. */
  Backup result() {
    return Objects.requireNonNull(result);
  }

  void start(GroupContext group, Request request) {
    GroupIdentity identity =
        Objects.requireNonNull(GroupMetadata.decode(group.log().metadata()).identity());
    SnapshotFile file = new SnapshotFile(group);
    Runnable copy =
        () -> {
          try {
            result = copy(group.name(), identity, file);
            group.later(request::answer);
          } catch (Throwable e) {
            group.later(() -> request.refuse(Reason.FAILED, "cannot write a backup: " + e, e));
          }
        };
    group.node().environment().backups().execute(copy);
  }

  private Backup copy(GroupName name, GroupIdentity identity, SnapshotFile file)
      throws IOException {
    BackupWriter writer = new BackupWriter(out);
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
