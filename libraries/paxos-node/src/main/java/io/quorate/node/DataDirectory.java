package io.quorate.node;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileErrors;
import io.quorate.base.disk.FileTrees;
import io.quorate.base.file.BadFile;
import io.quorate.node.backups.BackupFormat;
import io.quorate.node.backups.BackupWriter;
import io.quorate.node.backups.LockedDirectory;
import io.quorate.node.backups.Restoration;
import io.quorate.node.backups.StoredMember;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.GroupName;
import io.quorate.node.log.DiskImage;
import io.quorate.node.log.SharedLog;
import io.quorate.node.log.SnapshotFiles;
import io.quorate.node.membership.GroupMetadata;
import io.quorate.node.snapshots.DamagedStateException;
import io.quorate.node.snapshots.SnapshotFile;
import io.quorate.node.status.OwnerSocket;
import io.quorate.node.status.StatusCodec;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's data directory, and the node that runs in it, for an operator's tools. It needs no state
 * machine. Methods block, and throw {@link BadFile} with one line that says what is wrong; only
 * {@link #recover} changes the directory. {@code docs/built-on/operations.md} has the procedures.
 */
public final class DataDirectory {

  private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);
  private static final long STATUS_SECONDS = 10;

  @FunctionalInterface
  private interface Reading<T> {
    T from(SharedLog log, SnapshotFiles snapshots) throws IOException;
  }

  private final Path path;

  private DataDirectory(Path path) {
    this.path = path;
  }

  public static DataDirectory of(Path path) {
    return new DataDirectory(path);
  }

  /** Whether a node has ever used the directory. */
  public boolean exists() {
    return DiskImage.exists(path);
  }

  /** The id of the node that the directory belongs to. */
  public int node() {
    return DiskImage.nodeOf(path);
  }

  /** Asks the node that runs in the directory; empty if none does. Only its user and root may. */
  public Optional<List<RunningGroup>> status() {
    return explained(() ->
        new OwnerSocket(path)
            .call(OwnerSocket.STATUS, STATUS_SECONDS, in -> StatusCodec.decode(in.readAllBytes())));
  }

  /** The names of the running node's groups, or else of those in the files; sorted. */
  public List<String> groups() {
    return status()
        .map(running -> running.stream().map(RunningGroup::name).toList())
        .orElseGet(() -> read((log, _) -> groupsIn(log)));
  }

  /** Reads and checks the log and the snapshot of each group, sorted by name. */
  public List<GroupOnDisk> inspect() {
    return read((log, snapshots) -> {
      List<GroupOnDisk> groups = new ArrayList<>();
      for (String name : groupsIn(log)) {
        try {
          groups.add(new StoredMember(log, snapshots, GroupName.of(name)).inspect());
        } catch (IOException | DamagedStateException | IllegalArgumentException e) {
          groups.add(GroupOnDisk.unreadable(name, String.valueOf(e.getMessage())));
        }
      }
      return groups;
    });
  }

  /**
   * Has the running node write a {@linkplain Group#backup backup}. If none runs, writes what this
   * member's files hold, including the commands that it has only voted for; other members may have
   * more.
   */
  public Backup backup(String group, OutputStream out) {
    OwnerSocket.Reader<Backup> copy = in -> BackupWriter.copy(new BackupFormat(in), out);
    return explained(
            () -> new OwnerSocket(path).call(OwnerSocket.BACKUP + group, Long.MAX_VALUE, copy))
        .orElseGet(() -> read((log, snapshots) -> member(log, snapshots, group).backup(out)));
  }

  /**
   * As {@link #backup(String, OutputStream)}, to a file that only its owner can read. The file
   * appears when it is whole and durable. It may replace an earlier backup, but no other file.
   */
  public Backup backup(String group, Path file) {
    try {
      Path target = replaceable(file);
      Path part = Files.createTempFile(target.getParent(), ".quorate.", ".part");
      part.toFile().deleteOnExit();
      try (OutputStream out = Files.newOutputStream(part)) {
        Backup backup = backup(group, out);
        FileTrees.sync(part);
        AtomicFile.renameDurably(part, target);
        return backup;
      } finally {
        Files.deleteIfExists(part);
      }
    } catch (IOException e) {
      throw BadFile.whole(
          file.toString(),
          "it cannot be written: " + FileErrors.of(file, e),
          "name a file in a directory that exists and is writable");
    }
  }

  private static Path replaceable(Path file) throws IOException {
    if (!Files.exists(file)) {
      return file.toAbsolutePath();
    }
    if (Files.isRegularFile(file)) {
      try (InputStream in = Files.newInputStream(file)) {
        if (Files.size(file) == 0 || BackupFormat.hasMagic(in)) {
          return file.toRealPath();
        }
      }
    }
    throw BadFile.whole(file.toString(), "it exists and is not a backup", "name a new file");
  }

  /**
   * After a lost quorum, turns this stopped member into the only member of a new group with a new
   * cluster id. <b>Writes that this member has not stored are lost, even if they were answered.</b>
   * The new group has all that {@link #backup} would write. If this is interrupted, call it again.
   */
  public NewGroup recover(String group) {
    int node = node();
    return explained(() -> {
      try (LockedDirectory directory = new LockedDirectory(path, node)) {
        NewGroup recovered = recover(directory, group);
        LOG.warn(
            "group {} was recovered from node {} alone, as cluster {}: writes from slot {} on"
                + " are lost",
            group,
            node,
            String.format(Locale.ROOT, "%08x", recovered.clusterId()),
            recovered.source().slot());
        return recovered;
      }
    });
  }

  /**
   * Goes through a backup beside the snapshot. Once the snapshot is replaced the old log is of no
   * use, and a second attempt starts from that backup.
   */
  private NewGroup recover(LockedDirectory directory, String group) throws IOException {
    SnapshotFiles files = directory.snapshots();
    StoredMember member = member(directory.log(), files, group);
    String saved =
        String.format(
            Locale.ROOT, "%s.recovery-%08x", GroupName.of(group).fileName(), member.clusterId());
    try (SnapshotFiles.Writer out = files.create(saved)) {
      member.backup(out);
      out.commit();
    } catch (SnapshotFile.OfAnotherCluster e) {
      if (!files.names().contains(saved)) {
        throw e;
      }
    }
    try (InputStream in = files.open(saved, 0)) {
      NewGroup recovered =
          new Restoration(new BackupFormat(in), Formats.NEWEST, List.of(directory.node()), null)
              .writeTo(List.of(directory));
      files.delete(saved);
      return recovered;
    }
  }

  private StoredMember member(SharedLog log, SnapshotFiles snapshots, String group) {
    List<String> groups = groupsIn(log);
    if (!groups.contains(group)) {
      throw BadFile.whole(path.toString(), "it has no group " + group, "its groups are " + groups);
    }
    return new StoredMember(log, snapshots, GroupName.of(group));
  }

  private static List<String> groupsIn(SharedLog log) {
    return log.groups().stream()
        .filter(name -> !GroupMetadata.lacksIdentity(log.group(name).metadata()))
        .toList();
  }

  private <T> T read(Reading<T> reading) {
    DiskImage disk = DiskImage.of(path);
    try (SharedLog log = SharedLog.open(disk, _ -> {})) {
      return explained(() -> reading.from(log, disk.snapshots()));
    }
  }

  private <T> T explained(GroupContext.Task<T> task) {
    try {
      return task.run();
    } catch (IOException
        | UncheckedIOException
        | DamagedStateException
        | IllegalArgumentException e) {
      throw BadFile.whole(
          path.toString(), String.valueOf(e.getMessage()), "correct that, or use another member");
    }
  }
}
