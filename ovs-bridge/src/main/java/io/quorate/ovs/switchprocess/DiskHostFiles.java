package io.quorate.ovs.switchprocess;

import io.quorate.base.disk.FileTrees;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.hosts.HostFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * {@link HostFiles} in a directory. Syncs run on a thread of their own. For the loop's thread only.
 */
final class DiskHostFiles implements HostFiles, AutoCloseable {

  private static final class Open {
    final FileChannel channel;
    long size;

    Open(FileChannel channel) throws IOException {
      this.channel = channel;
      this.size = channel.size();
    }
  }

  private interface Work<T> {
    T run() throws IOException;
  }

  private final Path directory;
  private final Map<String, Open> open = new HashMap<>();

  private final Executor loop;
  private final Consumer<String> failed;

  /** The files that were changed since the last sync began. */
  private final Set<String> changed = new HashSet<>();

  /** For a member that does not run. */
  DiskHostFiles(Path directory) {
    this(directory, Runnable::run, System.err::println);
  }

  /** {@code failed} runs on the loop if a sync has failed, which is never retried. */
  DiskHostFiles(Path directory, Executor loop, Consumer<String> failed) {
    this.loop = loop;
    this.failed = failed;
    this.directory = directory;
    attempt("", () -> Files.createDirectories(directory));
    changed.addAll(names());
  }

  /** For another process that reads or replaces the file. */
  Path release(String name) {
    Open file = open.remove(name);
    if (file != null) {
      try {
        file.channel.close();
      } catch (IOException e) {
        throw unusable(name, e);
      }
    }
    return directory.resolve(name);
  }

  private Open open(String name) throws IOException {
    Open file = open.get(name);
    if (file == null) {
      file =
          new Open(
              FileChannel.open(
                  directory.resolve(name),
                  StandardOpenOption.CREATE,
                  StandardOpenOption.READ,
                  StandardOpenOption.WRITE));
      open.put(name, file);
    }
    return file;
  }

  @Override
  public List<String> names() {
    return attempt(
        "",
        () ->
            FileTrees.list(directory).stream().map(each -> each.getFileName().toString()).toList());
  }

  @Override
  public long size(String name) {
    Open file = open.get(name);
    return file == null ? directory.resolve(name).toFile().length() : file.size;
  }

  @Override
  public boolean append(String name, byte[] bytes) {
    return write(name, size(name), bytes);
  }

  @Override
  public boolean write(String name, long at, byte[] bytes) {
    long before = size(name);
    changed.add(name);
    try {
      Open file = open(name);
      for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.hasRemaining(); ) {
        var _ = file.channel.write(rest, at + rest.position());
        file.size = Math.max(file.size, at + rest.position());
      }
      return true;
    } catch (IOException noRoom) {
      truncate(name, before);
      return false;
    }
  }

  @Override
  public byte[] read(String name, long from, int bytesMax) {
    ByteBuffer into = ByteBuffer.allocate(Math.clamp(size(name) - from, 0, bytesMax));
    return attempt(
        name,
        () -> {
          while (into.hasRemaining()) {
            if (open(name).channel.read(into, from + into.position()) < 0) {
              return Arrays.copyOf(into.array(), into.position());
            }
          }
          return into.array();
        });
  }

  @Override
  public void truncate(String name, long size) {
    if (size < size(name)) {
      Open file = attempt(name, () -> open(name));
      attempt(name, () -> file.channel.truncate(size));
      file.size = size;
      changed.add(name);
    }
  }

  @Override
  public void rename(String name, String newName) {
    attempt(
        name, () -> Files.move(release(name), release(newName), StandardCopyOption.ATOMIC_MOVE));
  }

  @Override
  public void delete(String name) {
    attempt(name, () -> Files.deleteIfExists(release(name)));
  }

  @Override
  public void sync(Runnable done) {
    List<Path> paths = changed.stream().map(directory::resolve).toList();
    changed.clear();
    Thread.ofPlatform().daemon().name("packet log").start(() -> loop.execute(force(paths, done)));
  }

  private Runnable force(List<Path> paths, Runnable done) {
    try {
      for (Path each : paths) {
        try {
          FileTrees.sync(each);
        } catch (NoSuchFileException deleted) {
          // It has left the log meanwhile.
        }
      }
      FileTrees.sync(directory);
      return done;
    } catch (IOException e) {
      return () -> failed.accept("cannot sync " + directory + ": " + e.getMessage());
    }
  }

  private <T> T attempt(String name, Work<T> work) {
    try {
      return work.run();
    } catch (IOException e) {
      throw unusable(name, e);
    }
  }

  private BadFile unusable(String name, IOException e) {
    return BadFile.whole(
        directory.resolve(name).toString(), "cannot be used: " + e, "check the disk for errors");
  }

  @Override
  public void close() {
    List.copyOf(open.keySet()).forEach(this::release);
  }
}
