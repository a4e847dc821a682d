package io.quorate.node.log;

import io.quorate.paxos.store.RecordCodec;
import java.nio.ByteBuffer;

/**
 * One item of a group in a {@link SharedLog}. Numbers are big-endian.
 *
 * <pre>
 *   at 0    4 bytes   length of the body
 *   at 4    1 byte    kind
 *   at 5    4 bytes   the group's number in this log
 *   at 9    8 bytes   sequence number within the group, without gaps
 *   at 17   body
 * </pre>
 *
 * <p>Compaction copies entries, so their sequence numbers order them, and their offsets do not.
 *
 * @param bytes header and body
 */
record LogEntry(ByteBuffer bytes) {

  static final int HEADER_BYTES = 17;

  /** The body is a {@link Descriptor}; that with the highest sequence number counts. */
  static final byte DESCRIPTOR = 1;

  /** The body is a record, as {@link RecordCodec#writeUnframed} writes it. */
  static final byte RECORD = 2;

  /** The group is deleted; there is no body. */
  static final byte DROP = 3;

  static void putHeader(ByteBuffer out, int bodyBytes, byte kind, int group, long sequence) {
    out.putInt(bodyBytes).put(kind).putInt(group).putLong(sequence);
  }

  /** Reads the entry at the buffer's position, and moves past it. */
  static LogEntry next(ByteBuffer block) {
    int at = block.position();
    int length = HEADER_BYTES + block.getInt(at);
    if (length < HEADER_BYTES || length > block.remaining()) {
      throw new IllegalArgumentException("an entry does not fit its block");
    }
    block.position(at + length);
    return new LogEntry(block.slice(at, length));
  }

  int length() {
    return bytes.limit();
  }

  byte kind() {
    return bytes.get(4);
  }

  int group() {
    return bytes.getInt(5);
  }

  long sequence() {
    return bytes.getLong(9);
  }

  ByteBuffer body() {
    return bytes.slice(HEADER_BYTES, length() - HEADER_BYTES);
  }
}
