package io.quorate.node.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.zip.CRC32C;

/**
 * The files of a log as one run of bytes, by their offsets. After the last byte comes the
 * <em>trailer</em>, which tells where the log ends among the zeros that follow:
 *
 * <pre>
 *   8 bytes   offset of the end, where the trailer begins
 *   4 bytes   CRC32C of the log's own number and of that offset
 *   4 bytes   "QEND"
 * </pre>
 *
 * <p>It is written together with the appended bytes, which overwrite the previous one. If it is
 * missing, a crash has torn the last write. The log's number is random and known to no client, so
 * no value can pass for a trailer.
 */
final class Segments {

  static final int TRAILER_BYTES = 16;
  private static final int QEND = 0x51454E44;
  private static final int STEP_BYTES = 1 << 20;
  private static final byte[] ZEROS = new byte[STEP_BYTES];

  private final long logNumber;
  private final ConcurrentSkipListMap<Long, Segment> byBase = new ConcurrentSkipListMap<>();

  /** By base: written to since they were last synced. */
  private final ConcurrentSkipListSet<Long> dirty = new ConcurrentSkipListSet<>();

  Segments(long logNumber) {
    this.logNumber = logNumber;
  }

  void add(Segment segment) {
    byBase.put(segment.base(), segment);
  }

  int count() {
    return byBase.size();
  }

  /** Offset after the last byte for which there is a file. */
  long end() {
    return byBase.lastEntry().getValue().end();
  }

  /** Removes all segments that end at or below this offset. */
  List<Segment> takeBelow(long offset) {
    List<Segment> below = byBase.values().stream().filter(each -> each.end() <= offset).toList();
    below.forEach(each -> byBase.remove(each.base()));
    return below;
  }

  /** Those that hold this offset or later ones, in order. */
  List<Segment> from(long offset) {
    return byBase.values().stream().filter(each -> each.end() > offset).toList();
  }

  private Segment at(long offset) {
    Map.Entry<Long, Segment> entry = byBase.floorEntry(offset);
    if (entry == null || offset >= entry.getValue().end()) {
      throw new AssertionError("no segment for byte " + offset);
    }
    return entry.getValue();
  }

  void write(ByteBuffer from, long offset) throws IOException {
    long at = offset;
    while (from.hasRemaining()) {
      int before = from.remaining();
      Segment segment = at(at);
      dirty.add(segment.base());
      segment.write(from, at);
      at += before - from.remaining();
    }
  }

  byte[] read(long from, long to) throws IOException {
    byte[] bytes = new byte[Math.toIntExact(to - from)];
    ByteBuffer into = ByteBuffer.wrap(bytes);
    while (into.hasRemaining()) {
      long at = from + into.position();
      at(at).read(into, at);
    }
    return bytes;
  }

  /** Syncs all dirty segments. A failure must not be retried. */
  void force() throws IOException {
    for (Long base : dirty) {
      dirty.remove(base);
      Segment segment = byBase.get(base);
      if (segment != null) {
        segment.force();
      }
    }
  }

  // ---------------------------------------------------------------- where it ends

  ByteBuffer trailer(long end) {
    return ByteBuffer.allocate(TRAILER_BYTES).putLong(end).putInt(check(end)).putInt(QEND).flip();
  }

  private int check(long end) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.allocate(2 * Long.BYTES).putLong(logNumber).putLong(end).flip());
    return (int) crc.getValue();
  }

  /**
   * Where a log ends.
   *
   * @param offset after the last byte; without a trailer, an offset after which there are only
   *     zeros
   * @param whole true if there is a trailer
   */
  record End(long offset, boolean whole) {}

  /** Finds the end of the log in the files. */
  End findEnd(long start) throws IOException {
    for (Segment segment : byBase.descendingMap().values()) {
      long last = lastWritten(segment);
      if (last >= 0) {
        long trailer = last + 1 - TRAILER_BYTES;
        boolean whole = trailer >= start && isTrailer(read(trailer, last + 1), trailer);
        return whole ? new End(trailer, true) : new End(segment.end(), false);
      }
    }
    return new End(Math.max(start, byBase.firstEntry().getValue().end()), false);
  }

  /** True if nothing was ever appended: the files hold at most the trailer of an empty log. */
  boolean isNew() throws IOException {
    return lastWritten(byBase.lastEntry().getValue()) < TRAILER_BYTES;
  }

  private boolean isTrailer(byte[] bytes, long at) {
    return ByteBuffer.wrap(bytes).equals(trailer(at));
  }

  /** Offset of the last byte in a segment that is not zero; −1 if there is none. */
  private long lastWritten(Segment segment) throws IOException {
    for (long to = segment.end(); to > segment.base(); to -= STEP_BYTES) {
      long from = Math.max(segment.base(), to - STEP_BYTES);
      byte[] bytes = read(from, to);
      if (Arrays.equals(bytes, 0, bytes.length, ZEROS, 0, bytes.length)) {
        continue; // Nearly all blocks are all zeros, and this is the fastest way to check.
      }
      for (int i = bytes.length - 1; i >= 0; i--) {
        if (bytes[i] != 0) {
          return from + i;
        }
      }
    }
    return -1;
  }

  /**
   * Durably ends the log here, with a trailer and then zeros. The trailer is written first, so that
   * the last record is never followed by zeros alone.
   */
  void endAt(long end, long written) throws IOException {
    write(trailer(end), end);
    force();
    ByteBuffer zeros = ByteBuffer.allocate(STEP_BYTES);
    for (long at = end + TRAILER_BYTES; at < written; at += zeros.limit()) {
      zeros.clear().limit((int) Math.min(STEP_BYTES, written - at));
      write(zeros, at);
    }
    force();
  }

  /**
   * Writes back what was read, and syncs it: after a failed sync, the page cache may hold data that
   * is not on the disk.
   */
  void rewrite(long from, long to) throws IOException {
    for (long at = from; at < to; at += STEP_BYTES) {
      write(ByteBuffer.wrap(read(at, Math.min(to, at + STEP_BYTES))), at);
    }
    force();
  }
}
