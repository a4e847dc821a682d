package io.quorate.trunk.wire;

import java.nio.ByteBuffer;

/**
 * The fields of a frame's header that its sender chooses. {@link FrameWriter} adds lengths and
 * checksums.
 *
 * @param type what the body holds
 * @param source the sending trunk
 * @param destination the receiving trunk
 * @param processId the sending trunk's process
 * @param timeMicros the sender's clock, since 1970
 * @param sequence the messages sent on this connection before this frame, or {@link #UNNUMBERED}
 * @param acknowledged the messages that the sender has received on this connection
 */
public record FrameHeader(
    FrameType type,
    int source,
    int destination,
    int processId,
    long timeMicros,
    long sequence,
    long acknowledged) {

  public static final int BYTES = 60;
  public static final int VERSION = 1;
  public static final long UNNUMBERED = -1;

  /** "QTRK". */
  static final int MAGIC = 0x5154524b;

  static final int FLAG_LZ4 = 1;
  static final int FLAG_CHECKSUM = 2;

  static final int VERSION_AT = 4;
  static final int TYPE_AT = 5;
  static final int FLAGS_AT = 6;
  static final int LENGTH_AT = 8;
  static final int PLAIN_LENGTH_AT = 12;
  static final int SOURCE_AT = 16;
  static final int DESTINATION_AT = 20;
  static final int TIME_AT = 24;
  static final int SEQUENCE_AT = 32;
  static final int ACKNOWLEDGED_AT = 40;
  static final int PROCESS_AT = 48;
  static final int BODY_CRC_AT = 52;
  static final int HEADER_CRC_AT = 56;

  static FrameHeader read(ByteBuffer bytes) {
    return new FrameHeader(
        FrameType.of(bytes.get(TYPE_AT)),
        bytes.getInt(SOURCE_AT),
        bytes.getInt(DESTINATION_AT),
        bytes.getInt(PROCESS_AT),
        bytes.getLong(TIME_AT),
        bytes.getLong(SEQUENCE_AT),
        bytes.getLong(ACKNOWLEDGED_AT));
  }

  void write(ByteBuffer bytes) {
    bytes
        .putInt(0, MAGIC)
        .put(VERSION_AT, (byte) VERSION)
        .put(TYPE_AT, type.code)
        .putInt(SOURCE_AT, source)
        .putInt(DESTINATION_AT, destination)
        .putInt(PROCESS_AT, processId)
        .putLong(TIME_AT, timeMicros)
        .putLong(SEQUENCE_AT, sequence)
        .putLong(ACKNOWLEDGED_AT, acknowledged);
  }
}
