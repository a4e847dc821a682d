package io.quorate.node.backups;

import io.quorate.node.Backup;
import io.quorate.node.GroupOnDisk;
import io.quorate.node.commands.ReplicatedState;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupName;
import io.quorate.node.log.GroupLog;
import io.quorate.node.log.SharedLog;
import io.quorate.node.log.SnapshotFiles;
import io.quorate.node.membership.GroupIdentity;
import io.quorate.node.membership.GroupMetadata;
import io.quorate.node.snapshots.DivergenceMark;
import io.quorate.node.snapshots.LogReplay;
import io.quorate.node.snapshots.SnapshotFile;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/** What a disk holds of one group, read without the node and without the user's machine. */
public final class StoredMember {

  private record Replayed(GroupOnDisk summary, BackupFormat.Header header) {}

  private final GroupName name;
  private final GroupLog log;
  private final GroupIdentity identity;
  private final SnapshotFile snapshot;
  private final DivergenceMark divergence;

  /** The group must have an identity. */
  public StoredMember(SharedLog shared, SnapshotFiles files, GroupName name) {
    this.name = name;
    this.log = shared.group(name.text());
    this.identity = Objects.requireNonNull(GroupMetadata.decode(log.metadata()).identity());
    this.snapshot = new SnapshotFile(files, name, identity.clusterId());
    this.divergence = new DivergenceMark(files, name);
  }

  public int clusterId() {
    return identity.clusterId();
  }

  /** Reads and checks all of it. */
  public GroupOnDisk inspect() throws IOException {
    return replay(BackupWriter.discarding()).summary();
  }

  /** The header tells what follows it, so everything is read twice. */
  public Backup backup(OutputStream out) throws IOException {
    BackupFormat.Header header = replay(BackupWriter.discarding()).header();
    BackupWriter writer = new BackupWriter(out);
    writer.begin(header);
    if (!Arrays.equals(replay(writer).header().encode(), header.encode())) {
      throw new IOException("its files changed while they were read");
    }
    return writer.finish();
  }

  private Replayed replay(BackupWriter writer) throws IOException {
    divergence.requireAbsent();
    ReplicatedState state = new ReplicatedState(writer, identity, Formats.NEWEST);
    Optional<SnapshotFile.Restored> stored = snapshot.load(_ -> writer);
    stored.ifPresent(each -> state.restore(each.header().slot(), each.header().groupState()));
    long snapshotSlot = state.nextSlot();
    LogReplay replay = new LogReplay(state, _ -> {});
    log.replay().forEachRemaining(replay::replay);
    var _ = replay.records();
    long appliedSlot = state.nextSlot();
    int votedSlots = replay.applyVotes();
    return new Replayed(
        new GroupOnDisk(
            name.text(),
            clusterId(),
            state.format(),
            state.roster().nodes(),
            state.roster().voters(),
            snapshotSlot,
            appliedSlot,
            votedSlots,
            stored.map(SnapshotFile.Restored::size).orElse(0L),
            log.retainedBytes(),
            Optional.empty()),
        writer.header(name, clusterId(), state));
  }
}
