package io.quorate.node.engine;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.Consumer;

/** Writes big-endian fields into an array that grows. {@link ByteReader} reads them. */
public final class ByteWriter {

  private ByteBuffer buffer;

  public ByteWriter() {
    this(128);
  }

  public ByteWriter(int capacity) {
    buffer = ByteBuffer.allocate(capacity);
  }

  public ByteWriter putByte(int value) {
    room(Byte.BYTES).put((byte) value);
    return this;
  }

  public ByteWriter putInt(int value) {
    room(Integer.BYTES).putInt(value);
    return this;
  }

  public ByteWriter putLong(long value) {
    room(Long.BYTES).putLong(value);
    return this;
  }

  /** Writes the length and the bytes. */
  public ByteWriter putBytes(byte[] value) {
    room(Integer.BYTES + value.length).putInt(value.length).put(value);
    return this;
  }

  /** Writes the number of elements, and has {@code element} write each. */
  public <T> void putAll(Collection<T> values, Consumer<T> element) {
    putInt(values.size());
    values.forEach(element);
  }

  /** Skips bytes that the caller writes into {@link #array}, and returns their offset. */
  public int reserve(int bytes) {
    int offset = length();
    room(bytes).position(offset + bytes);
    return offset;
  }

  /** The array whose first {@link #length} bytes are written; valid until the next write. */
  @SuppressWarnings("ByteBufferBackingArray") // The buffer is always a whole heap array.
  public byte[] array() {
    return buffer.array();
  }

  public int length() {
    return buffer.position();
  }

  public byte[] toByteArray() {
    return Arrays.copyOf(array(), length());
  }

  public void clear() {
    buffer.clear();
  }

  private ByteBuffer room(int bytes) {
    if (buffer.remaining() < bytes) {
      buffer =
          ByteBuffer.allocate(Math.max(2 * buffer.capacity(), length() + bytes)).put(buffer.flip());
    }
    return buffer;
  }
}
