package io.quorate.node;

import io.quorate.node.backups.BackupFormat;
import io.quorate.node.backups.BackupWriter;
import io.quorate.node.backups.Restoration;
import io.quorate.node.commands.ExecutedCommands;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.GroupName;
import io.quorate.node.snapshots.MachineSnapshots;
import io.quorate.paxos.machine.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;

/**
 * Describes a backup: a group's state at one slot, as a stream with checksums. {@link Group#backup}
 * and {@link DataDirectory#backup} make one; {@code docs/built-on/operations.md} has the
 * procedures.
 *
 * <p>The static methods block, and leave their streams open. If a stream fails, or is not a whole
 * and intact backup, they throw an {@link UncheckedIOException} that says why.
 *
 * @param group the group's name
 * @param clusterId the group's cluster id; 0 if the backup was {@linkplain #write written} from a
 *     machine
 * @param slot the first slot that the backup does not cover
 * @param timeMs the group's {@linkplain Stamp logged time} at that slot
 * @param bytes the length of the stream
 * @param checksum tells this backup from others
 */
public record Backup(
    String group, int clusterId, long slot, long timeMs, long bytes, int checksum) {

  /** Reads a whole backup, and checks it. */
  public static Backup verify(InputStream in) {
    return load(in, BackupWriter.discarding());
  }

  /**
   * Gives a machine the state in a backup.
   *
   * @param machine in its initial state; unusable if this throws
   */
  public static Backup load(InputStream in, StateMachine machine) {
    return unchecked(() -> new BackupFormat(in).load(machine));
  }

  /** Writes a machine's state as a backup, for example to import data into a new group. */
  public static Backup write(String group, StateMachine machine, OutputStream out) {
    return write(group, 0, 0, machine, out);
  }

  /**
   * As {@link #write(String, StateMachine, OutputStream)}, for a group that is to continue from a
   * slot and a logged time, such as those of the backup that the machine was loaded from.
   */
  public static Backup write(
      String group, long slot, long timeMs, StateMachine machine, OutputStream out) {
    if (slot < 0 || timeMs < 0) {
      throw new IllegalArgumentException("a backup's slot and time must not be negative");
    }
    byte[] sessions = BackupFormat.Header.encode(new ExecutedCommands());
    BackupFormat.Header header =
        new BackupFormat.Header(GroupName.of(group), 0, slot, timeMs, true, 0, sessions);
    return unchecked(() -> {
      BackupWriter writer = new BackupWriter(out);
      writer.begin(header);
      Iterator<StreamingStateMachine.View> parts = MachineSnapshots.freeze(machine);
      while (parts.hasNext()) {
        StreamingStateMachine.View part = parts.next();
        try (OutputStream state = writer.state()) {
          part.writeTo(state);
        } finally {
          part.release();
        }
      }
      return writer.finish();
    });
  }

  /**
   * Founds a group with a new cluster id from a backup, in the data directories of nodes that are
   * not running. The group has the backup's name and the configurations' {@linkplain
   * NodeConfig#founders founders}, whatever members the old one had. It starts when a majority of
   * them has joined it.
   *
   * @param nodes the founder with the lowest id, and any others whose directories are at hand. The
   *     rest need the result's {@linkplain NewGroup#token token}.
   * @throws IllegalArgumentException if the nodes are not founders of one group
   * @throws io.quorate.base.file.BadFile if a directory is in use or already has the group
   */
  public static NewGroup restore(InputStream in, List<NodeConfig> nodes) {
    return unchecked(() -> Restoration.restore(in, nodes, null));
  }

  /**
   * As {@link #restore(InputStream, List)}, at further founders of a group that it has begun. Do
   * this once for each founder: one that loses its disk later must start with an empty directory.
   *
   * @throws IllegalArgumentException if the token is of another backup or of other founders
   */
  public static NewGroup restore(InputStream in, List<NodeConfig> nodes, String token) {
    return unchecked(() -> Restoration.restore(in, nodes, Objects.requireNonNull(token)));
  }

  static <T> T unchecked(GroupContext.Task<T> task) {
    try {
      return task.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }
}
