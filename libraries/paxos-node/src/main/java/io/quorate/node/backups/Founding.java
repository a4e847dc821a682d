package io.quorate.node.backups;

import io.quorate.node.Backup;
import io.quorate.node.commands.ExecutedCommands;
import io.quorate.node.commands.ReplicatedState;
import io.quorate.node.engine.ByteReader;
import io.quorate.node.engine.EmptyMachine;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupName;
import io.quorate.node.log.GroupLog;
import io.quorate.node.log.SharedLog;
import io.quorate.node.log.SnapshotFiles;
import io.quorate.node.membership.GroupIdentity;
import io.quorate.node.membership.GroupMetadata;
import io.quorate.node.snapshots.SnapshotFile;
import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Effects;
import io.quorate.paxos.Replica;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.machine.SnapshotBytes;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord.Checkpoint;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * What the founders of a new group store when it begins with a backup: the same snapshot, and a log
 * that begins behind it. The group keeps the backup's machine and sessions, and continues its slots
 * and its logged time. Members and addresses begin anew.
 */
public final class Founding {

  /** Any fixed id will do: an empty disk draws another, and so is known to be a lost one. */
  private static final long DISK_ID = 0;

  private final BackupFormat source;
  private final GroupName name;
  private final GroupIdentity identity;
  private final long slot;

  /**
   * @param format the highest that the founders use
   */
  public Founding(BackupFormat source, int clusterId, int format, List<Integer> founders) {
    this.source = source;
    this.name = source.header().name();
    this.identity =
        new GroupIdentity(
            clusterId, format, founders, Collections.nCopies(founders.size(), DISK_ID));
    this.slot = Math.max(1, source.header().slot()); // No member fetches a snapshot of slot 0.
    if (format < Formats.THIRD && (!isPlain() || source.header().timeMs() != 0)) {
      throw new IllegalArgumentException(
          "this backup needs format %s, but the configuration has format: %s"
              .formatted(Formats.THIRD, format));
    }
  }

  private boolean isPlain() {
    return source.header().hasState() && source.header().commands() == 0;
  }

  /** Reads the backup, and writes it as a snapshot to each of the files. It commits none. */
  public Backup writeSnapshot(List<SnapshotFiles.Writer> files) throws IOException {
    OutputStream out = new Tee(files);
    ReplicatedState state = new ReplicatedState(new EmptyMachine(), identity, identity.format());
    state.beginAt(
        slot,
        source.header().timeMs(),
        ExecutedCommands.read(new ByteReader(source.header().sessions())));
    byte[] replicaState = checkpoint(identity.founders().getFirst()).state();
    out.write(
        new SnapshotFile.Header(identity.clusterId(), slot, replicaState, state.save())
            .encode(isPlain() ? SnapshotFile.PLAIN : SnapshotFile.WITH_BACKUP));
    Backup backup = isPlain() ? source.copyState(out) : BackupWriter.copy(source, out);
    out.write(SnapshotFile.seal(files.getFirst()));
    return backup;
  }

  /**
   * Replaces what a founder's log holds of the group. The snapshot must be committed before: a node
   * refuses a snapshot of another cluster, so no crash leaves a mixture that starts.
   */
  public void writeLog(SharedLog shared, int founder) {
    GroupLog log = shared.group(name.text());
    long ticket = log.append(checkpoint(founder));
    log.putMetadata(new GroupMetadata(DISK_ID, identity, new TreeMap<>()).encode());
    log.release(ticket);
  }

  /** That of a founder that has started once and done nothing, moved to the first slot. */
  private Checkpoint checkpoint(int founder) {
    ReplicaConfig config = identity.replicaConfig(founder, name);
    Checkpoint first = Bootstrap.hostedGroup(config, identity.clusterId(), true);
    Effects effects = new Effects();
    Replica.hosted(
            config, 1, new EmptyMachine(), new SplittableRandom(0), new Recovered(List.of(first)))
        .checkpoint(effects);
    for (int i = 0; i < effects.size(); i++) {
      if (effects.get(i) instanceof Effect.Store(Checkpoint taken)) {
        SnapshotBytes state = taken.stateBytes();
        return new Checkpoint(
            1, first.promised(), slot, slot, state, List.of(), List.of(), first.group());
      }
    }
    throw new AssertionError("a new replica has taken no checkpoint");
  }

  private static final class Tee extends OutputStream {
    private final List<? extends OutputStream> targets;

    Tee(List<? extends OutputStream> targets) {
      this.targets = targets;
    }

    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      for (OutputStream each : targets) {
        each.write(bytes, offset, length);
      }
    }
  }
}
