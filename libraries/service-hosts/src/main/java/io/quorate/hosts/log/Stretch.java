package io.quorate.hosts.log;

import java.nio.ByteBuffer;

/**
 * Intact entries of a packet log that follow each other, and of which none is a retry.
 *
 * @param from the offset of the first entry
 * @param to the offset behind the last entry
 * @param number of the last request or tick up to there
 */
public record Stretch(long from, long to, long number) {

  // The fields of an entry's header; docs/internals/wire-format.md has the layout.
  private static final int CHECKSUM_AT = 4;
  private static final int KIND_AT = 19;
  private static final int NUMBER_AT = 20;
  private static final int KIND_BITS = 0x07;

  /**
   * Reads as many entries as possible, without decoding them. The number of an empty stretch is 0.
   *
   * @param last the entries have at most this number
   */
  @SuppressWarnings("EnumOrdinal") // The stored form.
  public static Stretch read(PacketLog log, long from, int bytesMax, long last) {
    byte[] bytes = log.bytes(from, bytesMax);
    ByteBuffer in = ByteBuffer.wrap(bytes);
    int at = 0;
    long number = 0;
    while (bytes.length - at >= LogEntry.HEADER_BYTES) {
      int length = in.getInt(at);
      long next = in.getLong(at + NUMBER_AT);
      if (length < LogEntry.HEADER_BYTES
          || length > bytes.length - at
          || next > last
          || (bytes[at + KIND_AT] & KIND_BITS) == LogEntry.Kind.RETRY.ordinal()
          || in.getInt(at + CHECKSUM_AT) != LogEntry.checksum(bytes, at, length)) {
        break;
      }
      at += length;
      number = next;
    }
    return new Stretch(from, from + at, number);
  }

  public boolean has(long offset) {
    return offset >= from && offset < to;
  }
}
