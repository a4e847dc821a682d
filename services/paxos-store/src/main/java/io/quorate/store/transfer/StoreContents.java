package io.quorate.store.transfer;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileErrors;
import io.quorate.base.disk.FileTrees;
import io.quorate.base.file.BadFile;
import io.quorate.node.Backup;
import io.quorate.node.DataDirectory;
import io.quorate.node.NewGroup;
import io.quorate.node.NodeConfig;
import io.quorate.store.keys.KeyRange;
import io.quorate.store.machine.FirstState;
import io.quorate.store.machine.StoreMachine;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a backup or another store held, from which a new group can be founded.
 *
 * <p>The new group continues at a revision of the {@link RevisionClock}.
 *
 * @param slot the first that the machine has not applied
 * @param timeMs the logged time at that slot
 */
public record StoreContents(StoreMachine machine, long slot, long timeMs) {
  /** The name of a store's group, in its nodes and its backups. */
  public static final String GROUP = "store";

  /**
   * A new group.
   *
   * @param token the node's token and the revision, which all founders must share
   */
  public record Founded(NewGroup group, long revision, String token) {}

  private static final String USE_ANOTHER = "use a whole and undamaged backup of a store";

  private static final Duration WAIT_MAX = Duration.ofSeconds(10);

  private static final Pattern TOKEN =
      Pattern.compile("(\\p{XDigit}{8}-\\p{XDigit}{8})-(\\d{1,18})");

  /** Loads a {@link SavedSnapshot}; throws a {@link BadFile} if that is impossible. */
  public static StoreContents read(Path file) {
    StoreMachine machine = new StoreMachine();
    try (InputStream in = SavedSnapshot.open(file)) {
      Backup backup = Backup.load(in, machine);
      if (!backup.group().equals(GROUP)) {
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

  /** Whether a file is the backup of a store, and not of a program's own group with its name. */
  public static boolean isStore(Path backup) {
    try {
      return hasRun(read(backup).machine());
    } catch (BadFile _) {
      return false;
    }
  }

  /** As {@link #isStore(Path)}, for a group in a data directory. */
  public static boolean isStore(DataDirectory directory, String group) {
    if (!group.equals(GROUP)) {
      return false;
    }
    try (InputStream in = piped(out -> directory.backup(group, out))) {
      StoreMachine machine = new StoreMachine();
      Backup.load(in, machine);
      return hasRun(machine);
    } catch (IOException | UncheckedIOException _) {
      return false;
    }
  }

  /** Another machine's commands are no error to this one, but change nothing. */
  private static boolean hasRun(StoreMachine machine) {
    return machine.keys().revision() > 1 || machine.cluster().state().getMembersCount() > 0;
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
        Backup.write(GROUP, slot, timeMs, machine, out);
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
      return found(nodes, revisionAfter(old), null);
    }
    Matcher parts = TOKEN.matcher(token);
    if (!parts.matches() || Long.parseLong(parts.group(2)) <= old) {
      throw new IllegalArgumentException(
          "the token is malformed; it looks like 1a2b3c4d-5e6f7a8b-627000000000");
    }
    return found(nodes, Long.parseLong(parts.group(2)), parts.group(1));
  }

  /** A store that was written in a burst just after its own restore may be ahead of the clock. */
  private static long revisionAfter(long old) {
    while (true) {
      Instant now = Instant.now();
      Duration lead = RevisionClock.lead(old, now);
      if (lead.isZero()) {
        return RevisionClock.revision(old, now);
      }
      if (lead.compareTo(WAIT_MAX) > 0) {
        throw new IllegalArgumentException(
            "revision %s is %s s ahead of this machine's clock, so revisions could be reused; correct the clock, or wait that long"
                .formatted(old, lead.toSeconds()));
      }
      LockSupport.parkNanos(lead.toNanos());
    }
  }

  /** The node's token covers the whole state, so it also detects a mistyped revision. */
  private Founded found(List<NodeConfig> nodes, long revision, @Nullable String nodeToken) {
    StoreMachine first = FirstState.after(machine, revision, timeMs);
    try (InputStream in = piped(out -> Backup.write(GROUP, slot, timeMs, first, out))) {
      NewGroup group =
          nodeToken == null ? Backup.restore(in, nodes) : Backup.restore(in, nodes, nodeToken);
      return new Founded(group, revision, group.token() + "-" + revision);
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /** Through a pipe, so that a large state needs no second copy in memory or on a disk. */
  private static InputStream piped(Consumer<OutputStream> writer) throws IOException {
    Pipe pipe = Pipe.open();
    Thread.startVirtualThread(() -> {
      try (OutputStream out = new BufferedOutputStream(Channels.newOutputStream(pipe.sink()))) {
        writer.accept(out);
      } catch (IOException | UncheckedIOException | BadFile _) {
        // The reader has given up, or finds the stream cut short, and reports that.
      }
    });
    return Channels.newInputStream(pipe.source());
  }
}
