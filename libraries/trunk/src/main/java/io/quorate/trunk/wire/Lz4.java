package io.quorate.trunk.wire;

import io.netty.buffer.ByteBuf;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;

/** The LZ4 block format, by lz4-java's safe instance, which uses neither JNI nor Unsafe. */
final class Lz4 {

  private static final LZ4Factory FACTORY = LZ4Factory.safeInstance();

  private Lz4() {}

  /**
   * Replaces the bytes of a heap buffer from {@code offset} on by their block, if that is shorter.
   */
  static boolean compress(ByteBuf buffer, int offset) {
    LZ4Compressor compressor = FACTORY.fastCompressor();
    int length = buffer.writerIndex() - offset;
    ByteBuf block = buffer.alloc().heapBuffer(compressor.maxCompressedLength(length));
    try {
      int compressed =
          compressor.compress(
              buffer.array(),
              buffer.arrayOffset() + offset,
              length,
              block.array(),
              block.arrayOffset(),
              block.capacity());
      if (compressed >= length) {
        return false;
      }
      buffer.writerIndex(offset).writeBytes(block, 0, compressed);
      return true;
    } finally {
      block.release();
    }
  }

  static void decompress(byte[] block, int length, byte[] plain, int plainLength) {
    try {
      if (FACTORY.safeDecompressor().decompress(block, 0, length, plain, 0, plainLength)
          != plainLength) {
        throw FrameException.malformed("an LZ4 block is shorter than announced");
      }
    } catch (LZ4Exception | IndexOutOfBoundsException e) {
      throw FrameException.malformed("an LZ4 block is damaged");
    }
  }
}
