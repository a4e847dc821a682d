package io.quorate.fabric.switchprogram;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/** The disk format of a user protocol's records: length, inverted CRC-32C and content, repeated. */
final class SavedRecords {

  private static final int HEADER_BYTES = 2 * Integer.BYTES;

  /** The intact records at the start of a disk and their total encoded length. */
  record Found(List<byte[]> records, int bytes) {}

  private SavedRecords() {}

  static byte[] encode(byte[] record) {
    return ByteBuffer.allocate(HEADER_BYTES + record.length)
        .putInt(record.length)
        .putInt(checksum(record))
        .put(record)
        .array();
  }

  /** Reads up to the first torn or corrupt record. */
  static Found read(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    List<byte[]> records = new ArrayList<>();
    int whole = 0;
    while (in.remaining() >= HEADER_BYTES) {
      int length = in.getInt();
      int checksum = in.getInt();
      if (length < 0 || length > in.remaining()) {
        break;
      }
      byte[] record = new byte[length];
      in.get(record);
      if (checksum(record) != checksum) {
        break;
      }
      records.add(record);
      whole = in.position();
    }
    return new Found(records, whole);
  }

  /** Inverted, so that a zeroed sector does not parse as an empty record. */
  private static int checksum(byte[] record) {
    CRC32C crc = new CRC32C();
    crc.update(record);
    return ~(int) crc.getValue();
  }
}
