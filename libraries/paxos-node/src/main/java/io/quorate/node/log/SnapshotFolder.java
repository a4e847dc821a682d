package io.quorate.node.log;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileTrees;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/** Snapshot files in a folder: written under a temporary name, synced, and then renamed. */
final class SnapshotFolder implements SnapshotFiles {

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,200}");
  private static final String SUFFIX = ".snapshot";

  /** A sync of the log waits for what the device is writing, so each step is small and synced. */
  private static final int STEP_BYTES = 1 << 18;

  private final LogFolder folder;
  private final AtomicLong created = new AtomicLong();

  SnapshotFolder(LogFolder folder) {
    this.folder = folder;
  }

  private Path file(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("a snapshot's name must match " + NAME);
    }
    return folder.path().resolve(name + SUFFIX);
  }

  @Override
  public Writer create(String name) throws IOException {
    return new FileWriter(file(name));
  }

  @Override
  public InputStream open(String name, long offset) throws IOException {
    FileChannel channel = FileChannel.open(file(name), StandardOpenOption.READ);
    PrivateFiles.restrict(file(name));
    folder.watch().addSnapshot(file(name));
    return new BufferedInputStream(Channels.newInputStream(channel.position(offset)), 1 << 16);
  }

  @Override
  public List<String> names() throws IOException {
    return FileTrees.list(folder.path()).stream()
        .map(each -> each.getFileName().toString())
        .filter(each -> each.endsWith(SUFFIX))
        .map(each -> each.substring(0, each.length() - SUFFIX.length()))
        .sorted()
        .toList();
  }

  @Override
  public void delete(String name) throws IOException {
    folder.watch().remove(file(name));
    Files.deleteIfExists(file(name));
  }

  @Override
  public boolean isLost(String name) {
    return folder.watch().isLost(file(name));
  }

  private final class FileWriter extends Writer {
    private final Path target;
    private final Path temporary;
    private final FileChannel channel;
    private final ByteBuffer buffer = ByteBuffer.allocate(STEP_BYTES);
    private long position;

    FileWriter(Path target) throws IOException {
      this.target = target;
      this.temporary = folder.path().resolve(created.incrementAndGet() + SUFFIX + LogFolder.NEW);
      this.channel = folder.create(temporary);
    }

    @Override
    void store(byte[] bytes, int offset, int count) throws IOException {
      for (int done = 0; done < count; ) {
        int piece = Math.min(count - done, buffer.remaining());
        buffer.put(bytes, offset + done, piece);
        done += piece;
        if (!buffer.hasRemaining()) {
          writeAndSync();
        }
      }
    }

    /** By fdatasync(2), this also makes the new size durable. */
    private void writeAndSync() throws IOException {
      buffer.flip();
      while (buffer.hasRemaining()) {
        position += channel.write(buffer, position);
      }
      buffer.clear();
      channel.force(false);
    }

    @Override
    public void commit() throws IOException {
      writeAndSync();
      channel.close();
      folder.watch().checkFolder();
      AtomicFile.renameDurably(temporary, target);
      folder.watch().addSnapshot(target);
    }

    @Override
    public void close() throws IOException {
      channel.close();
      Files.deleteIfExists(temporary);
    }
  }
}
