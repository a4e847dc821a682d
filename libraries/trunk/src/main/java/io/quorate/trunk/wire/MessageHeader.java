package io.quorate.trunk.wire;

import java.nio.ByteBuffer;

/**
 * The header of a message in a DATA frame. An instance is a cursor over the messages of one frame.
 */
public final class MessageHeader {

  /** The most bytes of messages, with their headers, that share a frame. */
  public static final int BATCH_BYTES_MAX = 64 << 10;

  private static final int FIXED_BYTES = 14;
  private static final int STAMP_BYTES = 12;
  public static final int BYTES_MAX = FIXED_BYTES + STAMP_BYTES;

  private static final int SOURCE_AT = 4;
  private static final int DESTINATION_AT = 8;
  private static final int KIND_AT = 12;
  private static final int STAMPED_AT = 13;
  private static final int PROCESS_AT = 14;
  private static final int TIME_AT = 18;

  private final FrameHeader frame;
  private final ByteBuffer body;
  private int start;
  private int payloadOffset;
  private int length;

  /** A cursor before the first message. */
  public MessageHeader(FrameHeader frame, ByteBuffer body) {
    this.frame = frame;
    this.body = body;
  }

  /** The size of a header; a process id of 0 means that the frame's stamp applies. */
  public static int size(int processId) {
    return processId == 0 ? FIXED_BYTES : BYTES_MAX;
  }

  /** Appends a header. */
  public static void write(
      ByteBuffer out,
      int length,
      int source,
      int destination,
      int kind,
      int processId,
      long timeMicros) {
    out.putInt(length).putInt(source).putInt(destination).put((byte) kind);
    if (processId == 0) {
      out.put((byte) 0);
    } else {
      out.put((byte) 1).putInt(processId).putLong(timeMicros);
    }
  }

  /** Moves to the next message; false after the last. Throws {@link FrameException}. */
  public boolean next() {
    start = payloadOffset + length;
    if (start == body.limit()) {
      return false;
    }
    if (body.limit() - start < FIXED_BYTES) {
      throw FrameException.malformed("a frame ends inside a message header");
    }
    length = body.getInt(start);
    payloadOffset = start + (isStamped() ? BYTES_MAX : FIXED_BYTES);
    if (length < 0 || length > body.limit() - payloadOffset) {
      throw FrameException.malformed("a message is longer than its frame");
    }
    if (processId() <= 0) {
      throw FrameException.malformed("a message has no process id");
    }
    return true;
  }

  private boolean isStamped() {
    return body.get(start + STAMPED_AT) != 0;
  }

  public int source() {
    return body.getInt(start + SOURCE_AT);
  }

  public int destination() {
    return body.getInt(start + DESTINATION_AT);
  }

  public int kind() {
    return Byte.toUnsignedInt(body.get(start + KIND_AT));
  }

  public int processId() {
    return isStamped() ? body.getInt(start + PROCESS_AT) : frame.processId();
  }

  public long timeMicros() {
    return isStamped() ? body.getLong(start + TIME_AT) : frame.timeMicros();
  }

  public int payloadOffset() {
    return payloadOffset;
  }

  public int length() {
    return length;
  }
}
