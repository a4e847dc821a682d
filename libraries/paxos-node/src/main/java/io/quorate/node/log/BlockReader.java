package io.quorate.node.log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reads the blocks that a {@link BlockWriter} has written below some offset. */
final class BlockReader {

  private static final int WINDOW_BYTES = 1 << 17;

  private final Disk disk;
  private final long end;
  private ByteBuffer window = ByteBuffer.allocate(0);
  private long windowOffset;

  BlockReader(Disk disk, long end) {
    this.disk = disk;
    this.end = end;
  }

  /** The block at an offset, positioned at its first entry; null if there is no intact one. */
  @Nullable ByteBuffer read(long offset) {
    return read(offset, 0);
  }

  private @Nullable ByteBuffer read(long offset, long durableMin) {
    if (end - offset <= BlockWriter.HEADER_BYTES) {
      return null;
    }
    int at = load(offset, BlockWriter.HEADER_BYTES);
    int length = window.getInt(at + BlockWriter.LENGTH_AT);
    long durable = window.getLong(at + BlockWriter.DURABLE_AT);
    if (length <= BlockWriter.HEADER_BYTES
        || length > end - offset
        || durable < durableMin
        || durable > offset) {
      return null;
    }
    at = load(offset, length);
    ByteBuffer block = window.slice(at, length);
    boolean intact = block.getInt(0) == BlockWriter.checksum(disk.salt(), offset, block);
    return intact ? block.position(BlockWriter.HEADER_BYTES) : null;
  }

  /** As {@link #read(long)}, of a block that was intact before. */
  ByteBuffer readIntact(long offset) {
    ByteBuffer block = read(offset);
    if (block == null) {
      throw new UncheckedIOException(new IOException("the log is damaged at byte " + offset));
    }
    return block;
  }

  long end() {
    return end;
  }

  /** True if the disk or a later block says that this byte was durable, so no crash has torn it. */
  boolean wasDurable(long offset) {
    if (offset < disk.durable()) {
      return true;
    }
    for (long later = offset + 1; later < end; later++) {
      if (read(later, offset + 1) != null) {
        return true;
      }
    }
    return false;
  }

  /** Moves the window over a range, and returns the index at which the range begins. */
  private int load(long offset, int length) {
    if (offset < windowOffset || offset + length > windowOffset + window.limit()) {
      window =
          ByteBuffer.wrap(
              disk.read(offset, Math.min(end, offset + Math.max(length, WINDOW_BYTES))));
      windowOffset = offset;
    }
    return (int) (offset - windowOffset);
  }
}
