package io.quorate.node.log;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Collects entries into a block, which has one checksum and survives a crash whole or not at all.
 *
 * <pre>
 *   at 0    4 bytes   CRC32C of the log's salt, of the block's offset and of the rest of the block
 *   at 4    4 bytes   length of the block, with this header
 *   at 8    8 bytes   offset below which the log was durable when the block was appended
 *   at 16   entries
 * </pre>
 */
final class BlockWriter {

  static final int LENGTH_AT = 4;
  static final int DURABLE_AT = 8;
  static final int HEADER_BYTES = 16;

  /** Only a block with a single entry is longer. */
  private static final int BLOCK_BYTES = 1 << 17;

  private final Disk disk;
  private final ByteBuffer reused = ByteBuffer.allocate(BLOCK_BYTES);
  private ByteBuffer block = reused.position(HEADER_BYTES);
  private boolean refused;

  BlockWriter(Disk disk) {
    this.disk = disk;
  }

  /** Returns a buffer into which the caller must put exactly so many bytes. */
  ByteBuffer reserve(int length) {
    if (length > block.remaining()) {
      flush();
      if (length > block.remaining()) {
        block = ByteBuffer.allocate(Math.addExact(HEADER_BYTES, length)).position(HEADER_BYTES);
      }
    }
    return block;
  }

  /** The offset of the block that is being filled. */
  long offset() {
    return disk.end();
  }

  /** The offset after the last entry. */
  long end() {
    return offset() + (block.position() > HEADER_BYTES ? block.position() : 0);
  }

  /** True if the disk had no room for a block. That block and all later ones are discarded. */
  boolean wasRefused() {
    return refused;
  }

  /** Appends the block to the disk, unless it is empty. */
  void flush() {
    int length = block.position();
    if (length > HEADER_BYTES && !refused) {
      block.putInt(LENGTH_AT, length).putLong(DURABLE_AT, disk.durable());
      block.putInt(0, checksum(disk.salt(), offset(), block.slice(0, length)));
      refused = !disk.appendAhead(block.array(), length);
    }
    block = reused.position(HEADER_BYTES);
  }

  static int checksum(long salt, long offset, ByteBuffer block) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(2 * Long.BYTES).putLong(salt).putLong(offset).flip());
    crc.update(block.slice(LENGTH_AT, block.limit() - LENGTH_AT));
    return (int) crc.getValue();
  }
}
