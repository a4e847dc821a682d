package io.quorate.store.transfer;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileErrors;
import io.quorate.base.disk.FileTrees;
import io.quorate.fabric.file.BadFile;
import io.quorate.node.Backup;
import io.quorate.node.NewGroup;
import io.quorate.node.NodeConfig;
import io.quorate.store.keys.KeyRange;
import io.quorate.store.machine.FirstState;
import io.quorate.store.machine.StoreMachine;
import io.quorate.store.service.Backend;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a backup or another store held, from which a new group can be founded.
 *
 * <p>Nothing tells how far the old store got afterwards, or whether the same contents have founded
 * a group before. So the new group's revision is the time in microseconds, which is beyond all of
 * those unless a store makes a million revisions a second. It stays exact in a JavaScript number.
 *
 * @param slot the first that the machine has not applied
 * @param timeMs the logged time at that slot
 */
public record StoreContents(StoreMachine machine, long slot, long timeMs) {

  /**
   * A new group.
   *
   * @param token the node's token and the revision, which all founders must share
   */
  public record Founded(NewGroup group, long revision, String token) {}

  private static final String USE_ANOTHER = "use a whole and undamaged backup of a store";

  private static final Pattern TOKEN =
      Pattern.compile("(\\p{XDigit}{8}-\\p{XDigit}{8})-(\\d{1,18})");

  /** Loads a {@link SavedSnapshot}; throws a {@link BadFile} if that is impossible. */
  public static StoreContents read(Path file) {
    StoreMachine machine = new StoreMachine();
    try (InputStream in = SavedSnapshot.open(file)) {
      Backup backup = Backup.load(in, machine);
      if (!backup.group().equals(Backend.GROUP)) {
        throw new IOException("it is a backup of the group " + backup.group() + ", not of a store");
      }
      return new StoreContents(machine, backup.slot(), backup.timeMs());
    } catch (SavedSnapshot.EtcdSnapshotException e) {
      throw bad(file, e, "start an etcd from it, and copy that with `quorate store import`");
    } catch (UncheckedIOException e) {
      throw BadFile.whole(file.toString(), String.valueOf(e.getMessage()), USE_ANOTHER);
    } catch (IOException e) {
      throw bad(file, e, USE_ANOTHER);
    }
  }

  private static BadFile bad(Path file, IOException failure, String remedy) {
    return BadFile.whole(file.toString(), FileErrors.of(file, failure), remedy);
  }

  public long keys() {
    return machine.keys().count(KeyRange.ALL, machine.keys().revision());
  }

  /**
   * Writes a backup to a file that only its owner can read, and that appears whole or not at all.
   */
  public void write(Path file) {
    try {
      Path part = Files.createTempFile(file.toAbsolutePath().getParent(), ".quorate.", ".part");
      try (OutputStream out = Files.newOutputStream(part)) {
        Backup.write(Backend.GROUP, slot, timeMs, machine, out);
        FileTrees.sync(part);
        AtomicFile.renameDurably(part, file);
      } finally {
        Files.deleteIfExists(part);
      }
    } catch (IOException e) {
      throw bad(file, e, "name a file in a directory that exists and is writable");
    }
  }

  /**
   * Founds a group in the nodes' directories, as {@link Backup#restore} does.
   *
   * @param token null at the first founder
   */
  public Founded found(List<NodeConfig> nodes, @Nullable String token) {
    long old = machine.keys().revision();
    if (token == null) {
      long revision = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
      if (revision <= old) {
        throw new IllegalArgumentException(
            "revision %d is ahead of this machine's clock in microseconds, so revisions could be reused; correct the clock"
                .formatted(old));
      }
      return found(nodes, revision, null);
    }
    Matcher parts = TOKEN.matcher(token);
    if (!parts.matches() || Long.parseLong(parts.group(2)) <= old) {
      throw new IllegalArgumentException(
          "the token is malformed; it looks like 1a2b3c4d-5e6f7a8b-1798285600000000");
    }
    return found(nodes, Long.parseLong(parts.group(2)), parts.group(1));
  }

  /** The node's token covers the whole state, so it also detects a mistyped revision. */
  private Founded found(List<NodeConfig> nodes, long revision, @Nullable String nodeToken) {
    try (InputStream in = backupOf(FirstState.after(machine, revision, timeMs))) {
      NewGroup group =
          nodeToken == null ? Backup.restore(in, nodes) : Backup.restore(in, nodes, nodeToken);
      return new Founded(group, revision, group.token() + "-" + revision);
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /** Through a pipe, so that a large state needs no second copy in memory or on a disk. */
  private InputStream backupOf(StoreMachine first) throws IOException {
    Pipe pipe = Pipe.open();
    Thread.startVirtualThread(
        () -> {
          try (OutputStream out = new BufferedOutputStream(Channels.newOutputStream(pipe.sink()))) {
            Backup.write(Backend.GROUP, slot, timeMs, first, out);
          } catch (IOException | UncheckedIOException _) {
            // The reader has given up, and reports why.
          }
        });
    return Channels.newInputStream(pipe.source());
  }
}
