package io.quorate.trunk.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Completes frames in the buffers that hold their bodies. For one thread. */
public final class FrameWriter {

  /** Shorter bodies cannot save what setting up the compressor costs. */
  private static final int COMPRESS_BYTES_MIN = 128;

  private final ByteBuffer bytes = ByteBuffer.allocate(FrameHeader.BYTES);
  private final CRC32C crc = new CRC32C();

  /**
   * A buffer with room for a header, to which the caller appends the body. The compressor works on
   * arrays and the socket on direct memory, so the buffer is of the kind that its next reader
   * needs.
   */
  public static ByteBuf allocate(int bodyBytes, boolean compress) {
    ByteBufAllocator pool = PooledByteBufAllocator.DEFAULT;
    int size = FrameHeader.BYTES + bodyBytes;
    return (compress ? pool.heapBuffer(size) : pool.directBuffer(size))
        .writerIndex(FrameHeader.BYTES);
  }

  /** A whole frame, plain and with a checksum. */
  public ByteBuf encode(FrameHeader header, byte[] body) {
    ByteBuf frame = allocate(body.length, false).writeBytes(body);
    finish(frame, header, false, true);
    return frame;
  }

  /** Fills in the header of a buffer that {@link #allocate} made with the same {@code compress}. */
  public void finish(ByteBuf frame, FrameHeader header, boolean compress, boolean checksum) {
    int plainLength = frame.writerIndex() - FrameHeader.BYTES;
    int flags = 0;
    if (compress && plainLength >= COMPRESS_BYTES_MIN && Lz4.compress(frame, FrameHeader.BYTES)) {
      flags |= FrameHeader.FLAG_LZ4;
    }
    int length = frame.writerIndex() - FrameHeader.BYTES;
    crc.reset();
    if (checksum) {
      flags |= FrameHeader.FLAG_CHECKSUM;
      crc.update(frame.nioBuffer(FrameHeader.BYTES, length));
    }
    header.write(bytes);
    bytes
        .putShort(FrameHeader.FLAGS_AT, (short) flags)
        .putInt(FrameHeader.LENGTH_AT, length)
        .putInt(FrameHeader.PLAIN_LENGTH_AT, plainLength)
        .putInt(FrameHeader.BODY_CRC_AT, (int) crc.getValue());
    crc.reset();
    crc.update(bytes.array(), 0, FrameHeader.HEADER_CRC_AT);
    bytes.putInt(FrameHeader.HEADER_CRC_AT, (int) crc.getValue());
    frame.setBytes(0, bytes.array());
  }
}
