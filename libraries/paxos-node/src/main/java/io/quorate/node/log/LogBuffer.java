package io.quorate.node.log;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Double buffer for appended bytes: one fills while the other is written. Owner's thread only. */
final class LogBuffer {

  /** A buffer longer than this is not kept. */
  private static final int BUFFER_BYTES_MAX = 4 << 20;

  private static final int BUFFER_BYTES = 1 << 16;

  private byte[] bytes = new byte[BUFFER_BYTES];
  private int count;
  private long offset;

  private byte @Nullable [] spare;

  /** Starts at this offset of the log. */
  LogBuffer(long offset) {
    this.offset = offset;
  }

  /** One write. Its bytes must not be touched until the buffer is given back. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Group(byte[] bytes, int count, long offset) {}

  boolean isEmpty() {
    return count == 0;
  }

  /** The offset up to which bytes have been handed to the writer. */
  long writtenTo() {
    return offset;
  }

  /** Offset after the last byte. */
  long end() {
    return offset + count;
  }

  void add(byte[] more, int length) {
    if (count + length > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(count + length, 2 * bytes.length));
    }
    System.arraycopy(more, 0, bytes, count, length);
    count += length;
  }

  /** Hands over everything that was appended. */
  Group take() {
    Group group = new Group(bytes, count, offset);
    offset += count;
    count = 0;
    bytes = spare == null ? new byte[BUFFER_BYTES] : spare;
    spare = null;
    return group;
  }

  void giveBack(Group group) {
    if (group.bytes().length <= BUFFER_BYTES_MAX) {
      spare = group.bytes();
    }
  }

  /** The log goes on at another offset; nothing may wait to be written. */
  void goOnAt(long at) {
    assert isEmpty() : count + " bytes were appended and not written";
    offset = at;
  }
}
