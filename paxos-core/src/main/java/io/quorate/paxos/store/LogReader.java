package io.quorate.paxos.store;

import io.quorate.paxos.machine.SnapshotReader;
import io.quorate.paxos.store.StoreRecord.Checkpoint;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a log, whose end a crash may have torn.
 *
 * <p>Any part of the unsynced data may be missing, so a whole record can follow a torn one. That
 * end is cut off, since nothing that depends on it was sent. A bad record that was once durable is
 * damage: continuing without its promises and votes could break agreement. Every record states how
 * much of the log was durable when it was added, so a later record reveals damage. (Alagappan et
 * al., "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018, section 3.3, on why a
 * checksum alone cannot tell. Damage to what was durable last, with nothing behind it, cannot be
 * told here either: a disk that loses what it has acknowledged and says nothing is beyond what a
 * log can repair.)
 */
public final class LogReader {

  private LogReader() {}

  /** What a log holds. */
  public sealed interface Log {}

  /**
   * A usable log.
   *
   * @param recovered for the replica
   * @param end offset behind the last whole record: the log goes on there, so cut off the rest
   * @param tornBytes that are to be cut off
   */
  public record Intact(Recovered recovered, long end, int tornBytes) implements Log {}

  /**
   * What was durable is damaged; the node must not take part with this log.
   *
   * @param at offset of the first bad record
   * @param why for the operator
   */
  public record Damaged(long at, String why) implements Log {}

  /** As {@link #read(long, byte[], long)}, of a log without a salt. */
  public static Log read(long start, byte[] bytes) {
    return read(start, bytes, 0);
  }

  /**
   * Reads a log.
   *
   * @param start offset of the first byte: greater than 0 if what was before it has been trimmed
   * @param bytes all that is there
   * @param salt with which it was written, see {@link RecordCodec#encode(StoreRecord, long, long)}
   */
  public static Log read(long start, byte[] bytes, long salt) {
    List<StoreRecord> records = new ArrayList<>();
    int at = 0;
    while (isWhole(start, bytes, at, salt)) {
      try {
        records.add(record(bytes, at));
      } catch (IllegalArgumentException unreadable) {
        return new Damaged(start + at, unreadable.getMessage() + ", though its checksum is right");
      }
      at += RecordCodec.HEADER_BYTES + ByteBuffer.wrap(bytes).getInt(at);
    }
    String damage = damage(start, bytes, at, salt);
    if (start > 0 && (records.isEmpty() || !(records.getFirst() instanceof Checkpoint))) {
      damage = "the log is trimmed, but its first record is not a checkpoint";
      at = 0;
    }
    return damage == null
        ? new Intact(new Recovered(records), start + at, bytes.length - at)
        : new Damaged(start + at, damage);
  }

  /**
   * Records that a later checkpoint has replaced.
   *
   * @param records from one checkpoint up to the next
   * @param end the offset of that next checkpoint
   */
  public record Superseded(Recovered records, long end) {}

  /**
   * What an {@link Intact} log has before its last checkpoint, oldest first. This is for a host
   * that trims the log only once it has stored the deliveries elsewhere. The arguments are those of
   * {@link #read(long, byte[], long)}.
   */
  public static List<Superseded> superseded(long start, byte[] bytes, long salt) {
    List<Superseded> parts = new ArrayList<>();
    List<StoreRecord> records = new ArrayList<>();
    int at = 0;
    while (isWhole(start, bytes, at, salt)) {
      StoreRecord record = record(bytes, at);
      if (record instanceof Checkpoint && !records.isEmpty()) {
        parts.add(new Superseded(new Recovered(records), start + at));
        records.clear();
      }
      records.add(record);
      at += RecordCodec.HEADER_BYTES + ByteBuffer.wrap(bytes).getInt(at);
    }
    return parts;
  }

  /**
   * The records of a part of a log without a salt, for observers.
   *
   * @param start offset of the first byte, where a record begins
   * @param bytes whole records
   * @throws IllegalArgumentException if they are not
   */
  public static List<StoreRecord> part(long start, byte[] bytes) {
    List<StoreRecord> records = new ArrayList<>();
    int at = 0;
    while (at < bytes.length) {
      if (!isWhole(start, bytes, at, 0)) {
        throw new IllegalArgumentException("no whole record at " + (start + at));
      }
      records.add(record(bytes, at));
      at += RecordCodec.HEADER_BYTES + ByteBuffer.wrap(bytes).getInt(at);
    }
    return records;
  }

  private static StoreRecord record(byte[] bytes, int at) {
    int body = at + RecordCodec.HEADER_BYTES;
    int end = body + ByteBuffer.wrap(bytes).getInt(at);
    SnapshotReader in = new SnapshotReader(Arrays.copyOfRange(bytes, body, end));
    return RecordCodec.read(bytes[at + RecordCodec.TYPE], in);
  }

  /** Searches after a bad record for one that was added when the bad one was durable. */
  private static @Nullable String damage(long start, byte[] bytes, int bad, long salt) {
    for (int at = bad + 1; at <= bytes.length - RecordCodec.HEADER_BYTES; at++) {
      long durableBelow = ByteBuffer.wrap(bytes).getLong(at + RecordCodec.DURABLE_BELOW);
      if (durableBelow > start + bad && isWhole(start, bytes, at, salt)) {
        return "the record is corrupt, although it was durable before the one at "
            + (start + at)
            + " was added";
      }
    }
    return null;
  }

  private static boolean isWhole(long start, byte[] bytes, int at, long salt) {
    int left = bytes.length - at - RecordCodec.HEADER_BYTES;
    if (left < 0) {
      return false;
    }
    ByteBuffer header = ByteBuffer.wrap(bytes);
    int bodyBytes = header.getInt(at);
    long durableBelow = header.getLong(at + RecordCodec.DURABLE_BELOW);
    return bodyBytes >= 0
        && bodyBytes <= left
        && durableBelow >= 0
        && durableBelow <= start + at
        && header.getInt(at + RecordCodec.CRC)
            == RecordCodec.checksum(
                salt, bytes, at, bytes, at + RecordCodec.HEADER_BYTES, bodyBytes);
  }
}
