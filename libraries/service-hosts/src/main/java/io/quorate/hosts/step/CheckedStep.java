package io.quorate.hosts.step;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Adds a CRC-32C to a step (a request as sent to a deterministic server) that travels in IP
 * fragments. UDP's checksum is too weak there: damage in two fragments can cancel out, and a host
 * can join fragments of different steps.
 */
public final class CheckedStep {
  /**
   * The magic number that marks a request to a server as having a CRC: the letters "QC" and the
   * format's version.
   */
  private static final int MARK = 0x5143_0100;

  private static final int HEADER_BYTES = 2 * Integer.BYTES;

  private CheckedStep() {}

  /**
   * Prepends a checksum to an encoded request or clock tick for a server, unless the result would
   * be too long for a datagram.
   */
  public static byte[] wrap(byte[] step) {
    int length = HEADER_BYTES + step.length;
    return length > Step.UDP_BYTES_MAX
        ? step
        : ByteBuffer.allocate(length).putInt(MARK).putInt(checksum(step)).put(step).array();
  }

  /** Strips a valid checksum from a datagram. Any other datagram is returned as it is. */
  static byte[] unwrap(byte[] datagram) {
    ByteBuffer in = ByteBuffer.wrap(datagram);
    if (datagram.length < HEADER_BYTES || in.getInt() != MARK) {
      return datagram;
    }
    byte[] step = Arrays.copyOfRange(datagram, HEADER_BYTES, datagram.length);
    return in.getInt() == checksum(step) ? step : datagram;
  }

  private static int checksum(byte[] step) {
    CRC32C sum = new CRC32C();
    sum.update(step);
    return (int) sum.getValue();
  }
}
