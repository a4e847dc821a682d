package io.quorate.ovs.switchprocess;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.BadFile;
import io.quorate.hosts.driver.HostFiles;
import io.quorate.ovs.port.Preallocation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * {@link HostFiles} in a directory. Other threads sync files and free their blocks. For the loop's
 * thread only.
 */
final class DiskHostFiles implements HostFiles, AutoCloseable {

  static final int OPEN_MAX = 32;

  /** The kernel takes long to free the blocks of a larger file. */
  private static final long LARGE_BYTES = 1 << 20;

  /** Each deleted file that waits here holds a descriptor. */
  private static final int FREEING_MAX = 256;

  private static final Executor FREEING =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(FREEING_MAX),
          Thread.ofPlatform().daemon().name("deleted files").factory(),
          new ThreadPoolExecutor.CallerRunsPolicy());

  private static final class Open {
    final FileChannel channel;
    long size;

    /** The file has blocks up to this length. */
    long reserved;

    Open(FileChannel channel) throws IOException {
      this.channel = channel;
      this.size = channel.size();
    }
  }

  private interface Work<T> {
    T run() throws IOException;
  }

  private final Path directory;

  /** The file that was used longest ago comes first. */
  private final Map<String, Open> open = new LinkedHashMap<>(OPEN_MAX, 0.75f, true);

  private final Executor loop;
  private final Consumer<String> failed;

  private final ChangedFiles changed;
  private final DiskRoom room;
  private boolean isClosed;

  /** For a member that does not run. */
  DiskHostFiles(Path directory) {
    this(directory, false, Runnable::run, System.err::println);
  }

  /** {@code failed} runs on the loop if a sync has failed, which is never retried. */
  DiskHostFiles(Path directory, boolean keepsReserve, Executor loop, Consumer<String> failed) {
    this.loop = loop;
    this.failed = failed;
    this.directory = directory;
    attempt("", () -> Files.createDirectories(directory));
    this.room = new DiskRoom(directory, keepsReserve);
    this.changed = new ChangedFiles(directory);
    names().forEach(changed::add);
  }

  /** For another process that reads or replaces the file. */
  Path release(String name) {
    changed.add(name);
    return shut(name);
  }

  private Path shut(String name) {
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
      if (open.size() == OPEN_MAX) {
        var _ = shut(open.keySet().iterator().next());
      }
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
    Open known = open.get(name);
    boolean isReserved = known != null && at + bytes.length <= known.reserved;
    if (!isReserved && !room.take(bytes.length)) {
      return false;
    }
    long before = size(name);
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
    } finally {
      changed.add(name); // Not before, or a sync that begins meanwhile could miss the bytes.
    }
  }

  @Override
  public boolean reserve(String name, long bytes) {
    Open file = attempt(name, () -> open(name));
    long from = Math.max(file.size, file.reserved);
    if (bytes > from
        && room.take(Math.toIntExact(bytes - from))
        && Preallocation.allocate(directory.resolve(name), from, bytes)) {
      file.reserved = bytes;
    }
    return bytes <= Math.max(file.size, file.reserved);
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
      file.reserved = 0;
      changed.add(name);
    }
  }

  /**
   * Writes the file's contents over themselves, so that the next sync writes them to disk again.
   * Writing in place also works on a full disk.
   */
  @Override
  public void rewrite(String name) {
    for (ByteBuffer rest = ByteBuffer.wrap(read(name, 0, Integer.MAX_VALUE));
        rest.hasRemaining(); ) {
      attempt(name, () -> open(name).channel.write(rest, rest.position()));
    }
    changed.add(name);
  }

  @Override
  public void rename(String name, String newName) {
    var _ = shut(name);
    unlink(
        newName,
        () -> {
          changed.rename(name, newName);
          return true;
        });
  }

  @Override
  public void delete(String name) {
    changed.remove(name);
    unlink(name, () -> Files.deleteIfExists(directory.resolve(name)));
  }

  /** The blocks of a file are freed when its last descriptor is closed. */
  private void unlink(String name, Work<Boolean> removal) {
    Path file = shut(name);
    FileChannel last =
        size(name) < LARGE_BYTES ? null : attempt(name, () -> FileChannel.open(file));
    try {
      attempt(name, removal);
    } finally {
      if (last != null) {
        FREEING.execute(() -> UncheckedIo.run(last::close));
      }
    }
  }

  @Override
  public void sync(Runnable done) {
    Thread.ofPlatform().daemon().name("packet log").start(() -> answer(force(done)));
  }

  private Runnable force(Runnable done) {
    try {
      changed.sync();
      return done;
    } catch (IOException e) {
      return () -> failed.accept("cannot sync " + directory + ": " + e.getMessage());
    }
  }

  private void answer(Runnable callback) {
    loop.execute(() -> {
      if (!isClosed) {
        callback.run();
      }
    });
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

  /** No callback runs afterwards. */
  @Override
  public void close() {
    isClosed = true;
    List.copyOf(open.keySet()).forEach(this::shut);
  }
}
