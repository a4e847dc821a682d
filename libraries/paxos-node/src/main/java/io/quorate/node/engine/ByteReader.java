package io.quorate.node.engine;

import io.quorate.node.membership.Roster;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Reads what a {@link ByteWriter} wrote. Malformed input throws {@link IllegalArgumentException},
 * and no length in it can cause an allocation out of proportion to the input.
 */
public final class ByteReader {

  private final ByteBuffer buffer;

  public ByteReader(byte[] bytes) {
    buffer = ByteBuffer.wrap(bytes);
  }

  public int getByte() {
    return Byte.toUnsignedInt(require(Byte.BYTES).get());
  }

  public int getInt() {
    return require(Integer.BYTES).getInt();
  }

  public long getLong() {
    return require(Long.BYTES).getLong();
  }

  /** Reads a slot, an offset or a size. */
  public long getNonNegativeLong() {
    long value = getLong();
    if (value < 0) {
      throw new IllegalArgumentException("a negative number");
    }
    return value;
  }

  public int getNodeId() {
    return Roster.requireId(getInt());
  }

  /** Reads the number of elements that follow, each of at least one byte. */
  public int getCount() {
    int count = getInt();
    require(count);
    return count;
  }

  public byte[] getBytes() {
    byte[] bytes = new byte[getCount()];
    buffer.get(bytes);
    return bytes;
  }

  public <T> List<T> getList(Function<ByteReader, T> element) {
    int count = getCount();
    List<T> list = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      list.add(element.apply(this));
    }
    return list;
  }

  /** Skips to the end, and returns the offset of what it skipped. */
  public int skipRest() {
    int offset = buffer.position();
    buffer.position(buffer.limit());
    return offset;
  }

  public boolean hasRemaining() {
    return buffer.hasRemaining();
  }

  public void requireEnd() {
    if (hasRemaining()) {
      throw new IllegalArgumentException("unexpected bytes at the end");
    }
  }

  private ByteBuffer require(int bytes) {
    if (bytes < 0 || bytes > buffer.remaining()) {
      throw new IllegalArgumentException("truncated data");
    }
    return buffer;
  }
}
