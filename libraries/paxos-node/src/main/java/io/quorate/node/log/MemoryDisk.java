package io.quorate.node.log;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A deterministic disk for simulations. It outlives crashes and closes. For one thread. */
public final class MemoryDisk implements Disk {

  private static final int SECTOR_BYTES = 512;

  private final Executor completions;
  private final Map<String, byte[]> files = new TreeMap<>();
  private byte[] bytes = new byte[1 << 12];
  private long start;
  private long end;
  private long durable;
  private boolean full;

  /** Counts crashes and closes, which cancel the operations in progress. */
  private int epoch;

  /** A sync takes effect when {@code completions} runs it, which must be later and not at once. */
  public MemoryDisk(Executor completions) {
    this.completions = completions;
  }

  /** Cuts the power. Of the unsynced bytes this loses all, none, the last ones or one sector. */
  public void crash(RandomGenerator random) {
    epoch++;
    switch (random.nextInt(4)) {
      case 0 -> end = durable;
      case 1 -> {}
      case 2 -> tear(random);
      default -> loseSector(random);
    }
  }

  /** Stops the writer at any byte: the unsynced bytes from there on are lost. */
  public void tear(RandomGenerator random) {
    epoch++;
    end = random.nextLong(durable, end + 1);
  }

  /** A disk writes sectors in any order, so one may be missing while later ones are there. */
  private void loseSector(RandomGenerator random) {
    if (end > durable) {
      long sector = random.nextLong(durable, end) / SECTOR_BYTES * SECTOR_BYTES;
      long to = Math.min(sector + SECTOR_BYTES, end);
      Arrays.fill(bytes, index(Math.max(sector, durable)), index(to), (byte) 0);
    }
  }

  /** Starts or ends a full disk. */
  public void fill(boolean on) {
    full = on;
  }

  /** A disk with what is durable on this one now. */
  public MemoryDisk copy() {
    MemoryDisk copy = new MemoryDisk(completions);
    copy.bytes = read(start, durable);
    copy.start = start;
    copy.end = durable;
    copy.durable = durable;
    copy.files.putAll(files);
    return copy;
  }

  /** Like {@link #copy}, but the durable bytes from this offset on have vanished. */
  public MemoryDisk copyBelow(long offset) {
    MemoryDisk copy = copy();
    copy.end = offset;
    return copy;
  }

  private int index(long offset) {
    return Math.toIntExact(offset - start);
  }

  @Override
  public long salt() {
    return 0;
  }

  @Override
  public long start() {
    return start;
  }

  @Override
  public long end() {
    return end;
  }

  @Override
  public long durable() {
    return durable;
  }

  @Override
  public byte[] read(long from, long to) {
    return Arrays.copyOfRange(bytes, index(from), index(to));
  }

  @Override
  public void cut(long at) {
    end = at;
    durable = at;
  }

  @Override
  public void trim(long below) {
    System.arraycopy(bytes, index(below), bytes, 0, (int) (end - below));
    start = below;
  }

  @Override
  public boolean append(byte[] more, int length) {
    if (full) {
      return false;
    }
    if (index(end + length) > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(index(end + length), 2 * bytes.length));
    }
    System.arraycopy(more, 0, bytes, index(end), length);
    end += length;
    return true;
  }

  @Override
  public void sync(Runnable done) {
    long until = end;
    int begunIn = epoch;
    completions.execute(() -> {
      if (begunIn == epoch) {
        durable = Math.max(durable, until);
        done.run();
      }
    });
  }

  /** This disk refuses appends when it is full, and never fails otherwise. */
  @Override
  public void onFailure(Consumer<String> listener) {}

  @Override
  public SnapshotFiles snapshots() {
    return new MemoryFiles();
  }

  @Override
  public void close() {
    epoch++;
    durable = end;
  }

  @Override
  public String toString() {
    return "simulated disk";
  }

  private final class MemoryFiles implements SnapshotFiles {
    @Override
    public Writer create(String name) {
      return new MemoryWriter(name);
    }

    @Override
    public InputStream open(String name, long offset) throws IOException {
      byte[] content = files.get(name);
      if (content == null) {
        throw new NoSuchFileException(name);
      }
      return new ByteArrayInputStream(
          content, (int) Math.min(offset, content.length), content.length);
    }

    @Override
    public List<String> names() {
      return List.copyOf(files.keySet());
    }

    @Override
    public void delete(String name) {
      files.remove(name);
    }
  }

  private final class MemoryWriter extends SnapshotFiles.Writer {
    private final ByteArrayOutputStream content = new ByteArrayOutputStream();
    private final int begunIn = epoch;
    private final String name;

    MemoryWriter(String name) {
      this.name = name;
    }

    @Override
    void store(byte[] more, int offset, int count) {
      content.write(more, offset, count);
    }

    @Override
    public void commit() throws IOException {
      if (full || begunIn != epoch) {
        throw new IOException(full ? "the disk is full" : "the disk has stopped");
      }
      files.put(name, content.toByteArray());
    }
  }
}
