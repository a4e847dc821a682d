package io.quorate.ovs.topology;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Inter-process locks, which the kernel releases when their holder dies. */
public final class FileLocks {

  /** Not below /run/lock, where anybody could have made it first. */
  private static final Path DIRECTORY = Path.of("/run/quorate-locks");

  /** The inodes that this process holds. To open and close one again would release its lock. */
  private static final Set<Object> HELD = new HashSet<>();

  private FileLocks() {}

  /** A lock that is held until it is closed; the file stays, empty, unless it is removed. */
  public record Held(Path file, Object key, FileLock lock) implements AutoCloseable {

    /** Deletes the file; a waiting process notices and creates a new one. */
    public void remove() {
      forget(file.getFileName().toString());
    }

    @Override
    public void close() {
      release(this);
    }
  }

  private static synchronized void release(Held held) {
    if (held.lock().isValid()) {
      HELD.remove(held.key());
    }
    try {
      held.lock().channel().close();
    } catch (IOException e) {
      throw new TopologyException("cannot release a lock: " + e.getMessage(), e);
    }
  }

  static Path file(String name) {
    return DIRECTORY.resolve(name);
  }

  static boolean isHeld(String name) {
    if (!Files.exists(file(name))) {
      return false;
    }
    Optional<Held> lock = attempt(name);
    lock.ifPresent(Held::close);
    return lock.isEmpty();
  }

  /** Takes a lock; empty if somebody else holds it. */
  public static synchronized Optional<Held> attempt(String name) {
    Path file = file(name);
    try {
      Files.createDirectories(DIRECTORY);
      if (HELD.contains(key(file))) {
        return Optional.empty();
      }
      FileChannel channel = open(file);
      Object key = key(file);
      FileLock lock = channel.tryLock();
      // The file may have been removed between its opening and its locking.
      if (lock == null || !key.equals(key(file))) {
        channel.close();
        return Optional.empty();
      }
      HELD.add(key);
      return Optional.of(new Held(file, key, lock));
    } catch (AccessDeniedException e) {
      throw new TopologyException("only root can do this; use sudo", e);
    } catch (IOException e) {
      throw new TopologyException("cannot lock " + file(name) + ": " + e.getMessage(), e);
    }
  }

  static void forget(String name) {
    try {
      Files.deleteIfExists(file(name));
    } catch (IOException e) {
      throw new TopologyException("cannot remove " + file(name) + ": " + e.getMessage(), e);
    }
  }

  public static Held ofRun(Path directory, String otherwise) {
    return attempt(nameOfRun(directory))
        .orElseThrow(() ->
            new TopologyException(
                "another process " + otherwise + " " + directory + "; wait for it to finish"));
  }

  static String nameOfRun(Path directory) {
    return directory.toString().replace('/', '_');
  }

  private static FileChannel open(Path file) throws IOException {
    return FileChannel.open(
        file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  /** The inode. A missing file gets a key that equals no other. */
  private static Object key(Path file) throws IOException {
    try {
      return Files.getAttribute(file, "unix:ino");
    } catch (NoSuchFileException _) {
      return new Object();
    }
  }

  /** Takes a lock, and waits for it up to a minute. */
  static Held await(String name) {
    List<Held> held = new ArrayList<>();
    if (!Wait.atMost(
        Duration.ofMinutes(1),
        "another command to release " + name,
        () -> attempt(name).map(held::add).isPresent())) {
      throw new TopologyException(
          file(name)
              + " has been locked for a minute; find the process that holds it with lslocks");
    }
    return held.getFirst();
  }
}
