package io.quorate.trunk.wire;

import io.quorate.trunk.wire.FrameException.Kind;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Cuts a byte stream into frames. A plain body that arrives in one piece is not copied. For one
 * thread.
 */
public final class FrameReader {

  /** The longest body before {@link #allowMessages}, which bounds what a stranger can cost. */
  private static final int GREETING_BYTES_MAX = 4096;

  private static final int TLS_HANDSHAKE = 22;
  private static final int TLS_ALERT = 21;
  private static final Set<String> HTTP_STARTS =
      Set.of("GET ", "HEAD", "POST", "PUT ", "DELE", "OPTI", "PATC", "CONN", "PRI ", "HTTP");
  private static final byte[] EMPTY = {};

  private final ByteBuffer header = ByteBuffer.allocate(FrameHeader.BYTES);
  private final CRC32C crc = new CRC32C();
  private int bodyBytesMax = GREETING_BYTES_MAX;
  private byte[] collected = EMPTY;
  private int collectedBytes;
  private byte[] decompressed = EMPTY;
  private boolean buffersUsed;

  /** Raises the limit on bodies to what a batch, or a message of this length, needs. */
  public void allowMessages(int messageBytes) {
    bodyBytesMax = Math.max(MessageHeader.BATCH_BYTES_MAX, messageBytes + MessageHeader.BYTES_MAX);
  }

  /**
   * Consumes input up to the end of the next frame.
   *
   * @return that frame, or null if the input ended first
   * @throws FrameException if the bytes are not a valid frame
   */
  public @Nullable TrunkFrame read(ByteBuffer input) {
    if (header.hasRemaining() && !readHeader(input)) {
      return null;
    }
    int length = header.getInt(FrameHeader.LENGTH_AT);
    ByteBuffer body = readBody(input, length);
    if (body == null) {
      return null;
    }
    header.clear();
    if (hasFlag(FrameHeader.FLAG_CHECKSUM)) {
      crc.reset();
      crc.update(body);
      checkCrc(FrameHeader.BODY_CRC_AT, "body");
    }
    ByteBuffer plain = hasFlag(FrameHeader.FLAG_LZ4) ? decompress(length) : body.rewind();
    return new TrunkFrame(FrameHeader.read(header), plain, FrameHeader.BYTES + length);
  }

  /** Frees the buffers if no frame has needed them since the last call. */
  public void trim() {
    if (!buffersUsed && collectedBytes == 0) {
      collected = EMPTY;
      decompressed = EMPTY;
    }
    buffersUsed = false;
  }

  private boolean readHeader(ByteBuffer input) {
    int count = Math.min(header.remaining(), input.remaining());
    input.get(header.array(), header.position(), count);
    header.position(header.position() + count);
    if (header.position() >= Integer.BYTES && header.getInt(0) != FrameHeader.MAGIC) {
      throw new FrameException(Kind.PROTOCOL, describeProtocol());
    }
    if (header.hasRemaining()) {
      return false;
    }
    int version = Byte.toUnsignedInt(header.get(FrameHeader.VERSION_AT));
    if (version != FrameHeader.VERSION) {
      throw new FrameException(
          Kind.VERSION, "a frame has version " + version + ", not " + FrameHeader.VERSION);
    }
    crc.reset();
    crc.update(header.array(), 0, FrameHeader.HEADER_CRC_AT);
    checkCrc(FrameHeader.HEADER_CRC_AT, "header");
    if (hasFlag(~(FrameHeader.FLAG_LZ4 | FrameHeader.FLAG_CHECKSUM))) {
      throw FrameException.malformed("a frame has unknown flags");
    }
    checkLength(header.getInt(FrameHeader.LENGTH_AT));
    checkLength(header.getInt(FrameHeader.PLAIN_LENGTH_AT));
    return true;
  }

  private @Nullable ByteBuffer readBody(ByteBuffer input, int length) {
    if (collectedBytes == 0 && input.remaining() >= length && !hasFlag(FrameHeader.FLAG_LZ4)) {
      ByteBuffer body = input.slice(input.position(), length);
      input.position(input.position() + length);
      return body;
    }
    buffersUsed = true;
    collected = atLeast(collected, length);
    int count = Math.min(length - collectedBytes, input.remaining());
    input.get(collected, collectedBytes, count);
    collectedBytes += count;
    if (collectedBytes < length) {
      return null;
    }
    collectedBytes = 0;
    return ByteBuffer.wrap(collected, 0, length);
  }

  private ByteBuffer decompress(int length) {
    int plainLength = header.getInt(FrameHeader.PLAIN_LENGTH_AT);
    decompressed = atLeast(decompressed, plainLength);
    Lz4.decompress(collected, length, decompressed, plainLength);
    return ByteBuffer.wrap(decompressed, 0, plainLength);
  }

  private byte[] atLeast(byte[] buffer, int length) {
    return buffer.length >= length
        ? buffer
        : new byte[Math.clamp(2L * buffer.length, length, bodyBytesMax)];
  }

  private boolean hasFlag(int flag) {
    return (header.getShort(FrameHeader.FLAGS_AT) & flag) != 0;
  }

  private void checkCrc(int offset, String part) {
    if ((int) crc.getValue() != header.getInt(offset)) {
      throw new FrameException(
          Kind.CHECKSUM, "the " + part + " of a frame does not match its CRC32C");
    }
  }

  private void checkLength(int length) {
    if (length < 0 || length > bodyBytesMax) {
      throw FrameException.malformed(
          "a frame of "
              + Integer.toUnsignedString(length)
              + " bytes exceeds the limit of "
              + bodyBytesMax);
    }
  }

  private String describeProtocol() {
    // Record types: RFC 8446, section 5.1.
    if (header.get(0) == TLS_HANDSHAKE || header.get(0) == TLS_ALERT) {
      return "it speaks TLS, and this trunk has no 'tls' settings";
    }
    if (HTTP_STARTS.contains(
        new String(header.array(), 0, Integer.BYTES, StandardCharsets.US_ASCII))) {
      return "it speaks HTTP";
    }
    return String.format(
        Locale.ROOT, "it sent 0x%08x where a frame should begin", header.getInt(0));
  }
}
