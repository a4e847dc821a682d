package io.quorate.node.log;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.base.file.BadFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a second writer out of a log's folder.
 *
 * <p>By fcntl(2), a process loses its lock on a file when it closes any descriptor of that file, as
 * it does when it copies the folder. So the lock has three supports:
 *
 * <ul>
 *   <li>A lock on the folder itself comes first. The JVM keeps one table of locks for all class
 *       loaders, so a second opener in this process is refused before it touches the file.
 *   <li>The file holds the holder's process id. Where there is a {@code /proc}, a newcomer is
 *       refused while that process has this very file open.
 *   <li>The holder {@linkplain #renew renews} its lock, for newcomers that cannot see the process.
 * </ul>
 */
final class FolderLock {

  static final String NAME = "lock";

  private static final String OWN_PID = Long.toString(ProcessHandle.current().pid());
  private static final int PID_BYTES_MAX = 20;

  private final Path folder;
  private final Path file;
  private final FileChannel folderChannel;
  private @Nullable FileChannel channel;

  /** The first byte and the rest. A newcomer needs both, so either can be renewed safely. */
  private final @Nullable FileLock[] parts = new FileLock[2];

  private int nextPart;
  private boolean wasContested;

  private FolderLock(Path folder) throws IOException {
    this.folder = folder;
    this.file = folder.resolve(NAME);
    this.folderChannel = FileChannel.open(folder, READ);
  }

  /**
   * @param hasLog true if the folder is known to be a log's
   * @throws BadFile if the folder is in use
   */
  static FolderLock take(Path folder, boolean hasLog) throws IOException {
    FolderLock lock = new FolderLock(folder);
    try {
      lock.acquire(hasLog);
      return lock;
    } catch (Throwable e) {
      lock.release();
      throw e;
    }
  }

  private void acquire(boolean hasLog) throws IOException {
    try {
      var _ = folderChannel.tryLock(0, Long.MAX_VALUE, true);
      try {
        PrivateFiles.createFile(file);
      } catch (FileAlreadyExistsException _) {
        // The file stays when its holder ends.
      }
      channel = FileChannel.open(file, READ, WRITE);
      refuseIfInUse(holder(), hasLog);
      if (!relock()) {
        throw heldBy("process " + holder());
      }
    } catch (OverlappingFileLockException _) {
      throw heldBy("this process");
    }

    channel().truncate(0).write(US_ASCII.encode(OWN_PID + "\n"), 0);
  }

  private void refuseIfInUse(String holder, boolean hasLog) throws IOException {
    if (holder.matches("[0-9]+")) {
      Object key = FolderWatch.key(file);
      refuseIfOpenIn(holder, NAME, descriptor -> FolderWatch.hasKey(descriptor, key));
    } else if (hasLog) {
      // Somebody may have deleted the holder's file.
      String deleted = NAME + " (deleted)";
      for (ProcessHandle each : ProcessHandle.allProcesses().toList()) {
        refuseIfOpenIn(
            Long.toString(each.pid()),
            deleted,
            descriptor -> target(descriptor).equals(folder + "/" + deleted));
      }
    } else if (!holder.isEmpty()) {
      throw BadFile.whole(
          file.toString(), "it was not created by Quorate", "give the log a folder of its own");
    }
  }

  private void refuseIfOpenIn(String pid, String name, Predicate<Path> isTheLock) {
    // By proc(5), a thread's id leads to the descriptors of its process, and ours has the file
    // open.
    if (pid.equals(OWN_PID) || Files.exists(Path.of("/proc/self/task", pid))) {
      return;
    }
    try (DirectoryStream<Path> descriptors =
        Files.newDirectoryStream(Path.of("/proc", pid, "fd"))) {
      for (Path each : descriptors) {
        if (target(each).endsWith("/" + name) && isTheLock.test(each)) {
          throw heldBy("process " + pid);
        }
      }
    } catch (IOException | DirectoryIteratorException _) {
      // The process has ended, or cannot be seen from here.
    }
  }

  private static String target(Path descriptor) {
    try {
      return Files.readSymbolicLink(descriptor).toString();
    } catch (IOException _) {
      return "";
    }
  }

  private BadFile heldBy(String holder) {
    return BadFile.whole(
        folder.toString(),
        "the log is open in " + holder,
        "stop that process, or give this member another folder");
  }

  private String holder() throws IOException {
    ByteBuffer pid = ByteBuffer.allocate(PID_BYTES_MAX);
    channel().read(pid, 0);
    return US_ASCII.decode(pid.flip()).toString().trim(); // A power cut may leave zeros.
  }

  /** Takes each part anew. A part that another process has is the first one next time. */
  private boolean relock() throws IOException {
    for (int done = 0; done < parts.length; done++) {
      FileLock old = parts[nextPart];
      if (old != null) {
        old.release();
      }
      parts[nextPart] = channel().tryLock(nextPart, nextPart == 0 ? 1 : Long.MAX_VALUE - 1, false);
      if (parts[nextPart] == null) {
        return false;
      }
      nextPart = 1 - nextPart;
    }
    return true;
  }

  /**
   * Restores the lock if this process has lost it, and returns false if another one has taken over.
   * A newcomer that is being refused holds a part for a moment, so one failure proves nothing.
   */
  boolean renew() throws IOException {
    boolean contested = !relock();
    boolean lost = (contested && wasContested) || !holder().equals(OWN_PID);
    wasContested = contested;
    return !lost;
  }

  private FileChannel channel() {
    return Objects.requireNonNull(channel);
  }

  void release() throws IOException {
    try (folderChannel) {
      if (channel != null) {
        channel.close();
      }
    }
  }
}
