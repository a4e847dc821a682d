package io.quorate.ovs.switchprocess;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.switchprogram.Registers;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Registers in a memory-mapped file. They survive a killed process but not a power failure, which
 * would take the hosts down too. Not thread-safe; the mapping lasts until the process exits.
 */
public final class MappedRegisters implements Registers {

  private final LongBuffer values;

  private MappedRegisters(LongBuffer values) {
    this.values = values;
  }

  /** Opens the file or creates it zeroed; a file of another size is a {@link BadFile}. */
  public static MappedRegisters open(Path file, int count) {
    long bytes = (long) count * Long.BYTES;
    try (FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      if (channel.size() != 0 && channel.size() != bytes) {
        throw BadFile.whole(
            file.toString(),
            "has " + channel.size() + " bytes where the fabric needs " + bytes,
            "it is damaged, or belongs to another fabric");
      }
      MappedByteBuffer mapped = channel.map(FileChannel.MapMode.READ_WRITE, 0, bytes);
      return new MappedRegisters(mapped.order(ByteOrder.nativeOrder()).asLongBuffer());
    } catch (IOException e) {
      throw BadFile.whole(
          file.toString(), "cannot be used: " + e.getMessage(), "check that the disk has room");
    }
  }

  /**
   * Forces another process's memory-mapped file of counters (registers) to disk. Linux never
   * retries a page whose write has failed, so each counter is first made dirty by atomically adding
   * 0.
   */
  static void sync(Path file) throws IOException {
    try (FileChannel channel =
            FileChannel.open(
                file,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                LinkOption.NOFOLLOW_LINKS);
        Arena arena = Arena.ofConfined()) {
      MemorySegment all = channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size(), arena);
      for (long at = 0; at + Long.BYTES <= all.byteSize(); at += Long.BYTES) {
        var _ = (long) ValueLayout.JAVA_LONG.varHandle().getAndAdd(all, at, 0L);
      }
      channel.force(true);
    } catch (InternalError unwritablePage) {
      throw new IOException("cannot write " + file, unwritablePage);
    }
  }

  @Override
  public long get(int index) {
    return values.get(index);
  }

  @Override
  public void set(int index, long value) {
    values.put(index, value);
  }

  public long[] toArray() {
    long[] all = new long[values.capacity()];
    values.get(0, all);
    return all;
  }

  public static Registers copyOf(long[] all) {
    Registers copy = Registers.inMemory(all.length);
    for (int index = 0; index < all.length; index++) {
      copy.set(index, all[index]);
    }
    return copy;
  }
}
