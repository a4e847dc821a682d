package io.quorate.fabric.packet;

import java.util.zip.CRC32C;

/** As much of SCTP (RFC 9260) as a switch needs: the ports, and the checksum over all of it. */
public final class Sctp {
  /** Bytes of the common header. */
  public static final int HEADER_BYTES = 12;

  private static final int CHECKSUM = 8;

  private Sctp() {}

  /**
   * Stores a port, and updates the checksum: what was wrong before stays wrong.
   *
   * @param at offset of the header
   * @param end behind the packet
   * @param second true for the destination's port
   */
  public static void setPort(byte[] frame, int at, int end, boolean second, int port) {
    int told = BigEndian.i32(frame, at + CHECKSUM);
    BigEndian.put32(frame, at + CHECKSUM, 0);
    int before = checksum(frame, at, end);
    BigEndian.put16(frame, second ? at + 2 : at, port);
    BigEndian.put32(frame, at + CHECKSUM, told ^ before ^ checksum(frame, at, end));
  }

  /** The checksum as it is sent, lowest byte first. */
  private static int checksum(byte[] frame, int at, int end) {
    CRC32C sum = new CRC32C();
    sum.update(frame, at, end - at);
    return Integer.reverseBytes((int) sum.getValue());
  }
}
