package io.quorate.paxos.store;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.SnapshotBytes;
import io.quorate.paxos.machine.SnapshotReader;
import io.quorate.paxos.machine.SnapshotWriter;
import io.quorate.paxos.store.StoreRecord.Checkpoint;
import io.quorate.paxos.store.StoreRecord.Delivered;
import io.quorate.paxos.store.StoreRecord.Group;
import io.quorate.paxos.store.StoreRecord.Held;
import io.quorate.paxos.store.StoreRecord.Participant;
import io.quorate.paxos.store.StoreRecord.Promised;
import io.quorate.paxos.store.StoreRecord.Started;
import io.quorate.paxos.store.StoreRecord.Voted;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Records to bytes, big-endian; {@link LogReader} reads them back.
 *
 * <pre>
 *   at 0    4 bytes   length of the body
 *   at 4    1 byte    type: 1 Started, 2 Promised, 3 Voted, 4 Delivered, 5 Checkpoint,
 *                     6 Checkpoint with values since, and what it tells of the group,
 *                     7 as 6, followed by the cluster id
 *   at 5    8 bytes   offset below which the log was durable when this record was added to it
 *   at 13   4 bytes   CRC32C (Castagnoli) of the log's salt, of the 13 bytes before and of the body
 *   at 17   body
 * </pre>
 *
 * <p>The body has the record's fields in their order: a ballot as the 64 bits of {@link
 * Ballot#packed} (−1 for none), bytes as their length and themselves, a list as its length and its
 * elements, a value as {@code ValueBytes} has it. Type 6 ends with the values since the state of
 * the checkpoint was written, the number of the group's rules and the nodes that have taken part;
 * in type 5 there are none.
 *
 * <p>A log with types 1 to 5 alone is of version 1, which every build reads; type 6 is version 2,
 * type 7 is version 3, and a range of no-ops in any record is version 4.
 */
public final class RecordCodec {

  /** Virtual machines keep some words of an array for themselves. */
  private static final int ARRAY_BYTES_MAX = Integer.MAX_VALUE - 8;

  /** Bytes before the body. */
  static final int HEADER_BYTES = 17;

  static final int TYPE = 4;
  static final int DURABLE_BELOW = 5;
  static final int CRC = 13;

  static final int STARTED = 1;
  static final int PROMISED = 2;
  static final int VOTED = 3;
  static final int DELIVERED = 4;
  static final int CHECKPOINT = 5;
  static final int CHECKPOINT_AND_MORE = 6;
  static final int CHECKPOINT_WITH_CLUSTER_ID = 7;

  private RecordCodec() {}

  /**
   * Bytes that the record takes in a log.
   *
   * @throws ArithmeticException if no array could hold them, as with a checkpoint of a vast state
   */
  public static int length(StoreRecord record) {
    return Math.toIntExact(exactLength(record));
  }

  /** True if an array can hold the record. */
  public static boolean fits(StoreRecord record) {
    return exactLength(record) <= ARRAY_BYTES_MAX;
  }

  private static long exactLength(StoreRecord record) {
    return (long) HEADER_BYTES
        + switch (record) {
          case Started r -> Integer.BYTES;
          case Promised r -> Long.BYTES;
          case Voted r -> 2 * Long.BYTES + ValueBytes.length(r.value());
          case Delivered r -> Long.BYTES + ValueBytes.length(r.value());
          case Checkpoint r ->
              3L * Integer.BYTES
                  + 3 * Long.BYTES
                  + r.stateBytes().length()
                  + bytes(r.held())
                  + moreBytes(r);
        };
  }

  /** True if the checkpoint has fields that version 1 of the log lacks. */
  private static boolean tellsMore(Checkpoint checkpoint) {
    return !checkpoint.since().isEmpty() || !checkpoint.group().equals(Group.UNKNOWN);
  }

  private static boolean hasClusterId(Checkpoint checkpoint) {
    return checkpoint.group().clusterId() != 0;
  }

  private static long moreBytes(Checkpoint checkpoint) {
    if (!tellsMore(checkpoint)) {
      return 0;
    }
    long total = (3L + 2L * checkpoint.group().takenPart().size()) * Integer.BYTES;
    total += hasClusterId(checkpoint) ? Integer.BYTES : 0;
    for (Value value : checkpoint.since()) {
      total += ValueBytes.length(value);
    }
    return total;
  }

  private static long bytes(List<Held> held) {
    long total = 0;
    for (Held each : held) {
      total += 2 * Long.BYTES + ValueBytes.length(each.voted());
      total += ValueBytes.length(each.chosen(), each.voted());
    }
    return total;
  }

  /** As {@link #encode(StoreRecord, long, long)}, for a log without a salt. */
  public static byte[] encode(StoreRecord record, long durableBelow) {
    return encode(record, durableBelow, 0);
  }

  /**
   * The record as bytes.
   *
   * @param durableBelow every byte of the log below this offset is durable now; the offset at which
   *     the record is written is not less
   * @param salt of the log: a number that no client knows, so that no value can pass for a record;
   *     0 if clients are trusted
   */
  public static byte[] encode(StoreRecord record, long durableBelow, long salt) {
    byte[] bytes = new byte[length(record)]; // Many megabytes for a checkpoint.
    SnapshotWriter body = new SnapshotWriter(bytes, HEADER_BYTES);
    write(record, body);
    if (body.end() != bytes.length) {
      throw new AssertionError(body.end() + " bytes, not " + bytes.length + ": " + record);
    }
    int bodyBytes = bytes.length - HEADER_BYTES;
    ByteBuffer header = ByteBuffer.wrap(bytes);
    header.putInt(bodyBytes).put((byte) type(record)).putLong(durableBelow);
    header.putInt(checksum(salt, bytes, 0, bytes, HEADER_BYTES, bodyBytes));
    return bytes;
  }

  /** The number of bytes that {@link #writeUnframed} writes. */
  public static int unframedLength(StoreRecord record) {
    return length(record) - HEADER_BYTES + 1;
  }

  /**
   * Writes only the type and the body, for a log that has lengths and checksums of its own.
   *
   * @param out backed by an array, with room for {@link #unframedLength} bytes
   */
  public static void writeUnframed(StoreRecord record, ByteBuffer out) {
    out.put((byte) type(record));
    SnapshotWriter body = new SnapshotWriter(out.array(), out.arrayOffset() + out.position());
    write(record, body);
    out.position(body.end() - out.arrayOffset());
  }

  /**
   * Reads what {@link #writeUnframed} wrote.
   *
   * @throws IllegalArgumentException if the rest of the buffer is not exactly one record
   */
  public static StoreRecord readUnframed(ByteBuffer in) {
    if (!in.hasRemaining()) {
      throw new IllegalArgumentException("an empty record");
    }
    int type = in.get();
    byte[] body = new byte[in.remaining()];
    in.get(body);
    return read(type, new SnapshotReader(body));
  }

  static int checksum(long salt, byte[] header, int at, byte[] body, int from, int length) {
    CRC32C crc = new CRC32C();
    for (int shift = Long.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
      crc.update((int) (salt >>> shift));
    }
    crc.update(header, at, CRC);
    crc.update(body, from, length);
    return (int) crc.getValue();
  }

  private static int type(StoreRecord record) {
    return switch (record) {
      case Started r -> STARTED;
      case Promised r -> PROMISED;
      case Voted r -> VOTED;
      case Delivered r -> DELIVERED;
      case Checkpoint r when hasClusterId(r) -> CHECKPOINT_WITH_CLUSTER_ID;
      case Checkpoint r -> tellsMore(r) ? CHECKPOINT_AND_MORE : CHECKPOINT;
    };
  }

  private static void write(StoreRecord record, SnapshotWriter out) {
    switch (record) {
      case Started r -> out.writeInt(r.incarnation());
      case Promised r -> out.writeLong(r.ballot().packed());
      case Voted r -> {
        out.writeLong(r.ballot().packed());
        out.writeLong(r.slot());
        ValueBytes.write(r.value(), out);
      }
      case Delivered r -> {
        out.writeLong(r.slot());
        ValueBytes.write(r.value(), out);
      }
      case Checkpoint r -> {
        out.writeInt(r.incarnation());
        out.writeLong(r.promised().packed());
        out.writeLong(r.nextSlot());
        out.writeLong(r.watermark());
        out.writeBytes(r.stateBytes());
        out.writeInt(r.held().size());
        r.held().forEach(each -> write(each, out));
        if (tellsMore(r)) {
          out.writeInt(r.since().size());
          r.since().forEach(each -> ValueBytes.write(each, out));
          out.writeInt(r.group().rules());
          out.writeInt(r.group().takenPart().size());
          for (Participant each : r.group().takenPart()) {
            out.writeInt(each.node());
            out.writeInt(each.incarnation());
          }
        }
        if (hasClusterId(r)) {
          out.writeInt(r.group().clusterId());
        }
      }
    }
  }

  private static void write(Held held, SnapshotWriter out) {
    out.writeLong(held.slot());
    Ballot votedIn = held.votedIn();
    out.writeLong(votedIn == null ? Ballot.NONE : votedIn.packed());
    ValueBytes.write(held.voted(), out);
    ValueBytes.write(held.chosen(), held.voted(), out);
  }

  /**
   * Decodes a record's body.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  static StoreRecord read(int type, SnapshotReader in) {
    StoreRecord record =
        switch (type) {
          case STARTED -> new Started(in.readInt());
          case PROMISED -> new Promised(ballot(in));
          case VOTED -> new Voted(ballot(in), slot(in), ValueBytes.readPresent(in));
          case DELIVERED -> new Delivered(slot(in), ValueBytes.read(in));
          case CHECKPOINT, CHECKPOINT_AND_MORE, CHECKPOINT_WITH_CLUSTER_ID -> checkpoint(type, in);
          default -> throw new IllegalArgumentException("a record of unknown type " + type);
        };
    in.end();
    return record;
  }

  private static Checkpoint checkpoint(int type, SnapshotReader in) {
    boolean tellsMore = type != CHECKPOINT;
    int incarnation = in.readInt();
    Ballot promised = ballot(in);
    long nextSlot = slot(in);
    long watermark = slot(in);
    SnapshotBytes state = SnapshotBytes.of(in.readBytes());
    List<Held> held = held(in);
    List<Value> since = tellsMore ? since(nextSlot, in) : List.of();
    Group group = tellsMore ? group(type, in) : Group.UNKNOWN;
    return new Checkpoint(incarnation, promised, nextSlot, watermark, state, since, held, group);
  }

  private static Group group(int type, SnapshotReader in) {
    int rules = in.readInt();
    List<Participant> takenPart = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      takenPart.add(new Participant(in.readInt(), in.readInt()));
    }
    return new Group(rules, takenPart, type == CHECKPOINT_WITH_CLUSTER_ID ? in.readInt() : 0);
  }

  private static List<Value> since(long nextSlot, SnapshotReader in) {
    int count = in.readInt();
    if (count < 0 || count > nextSlot) {
      throw new IllegalArgumentException(count + " values before slot " + nextSlot);
    }
    List<Value> since = new ArrayList<>();
    for (int left = count; left > 0; left--) {
      since.add(ValueBytes.readPresent(in));
    }
    if (since.stream().mapToLong(Value::slots).sum() > nextSlot) {
      throw new IllegalArgumentException("a range that begins before slot 0");
    }
    return since;
  }

  private static List<Held> held(SnapshotReader in) {
    List<Held> held = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      long slot = slot(in);
      Ballot votedIn = votedIn(in);
      Value voted = ValueBytes.read(in);
      held.add(new Held(slot, votedIn, voted, ValueBytes.read(in, voted)));
    }
    return held;
  }

  private static @Nullable Ballot votedIn(SnapshotReader in) {
    long packed = in.readLong();
    return packed == Ballot.NONE ? null : ballot(packed);
  }

  private static Ballot ballot(SnapshotReader in) {
    return ballot(in.readLong());
  }

  private static Ballot ballot(long packed) {
    if (packed < 0 || packed >>> (Integer.SIZE - 1 + Short.SIZE) != 0) {
      throw new IllegalArgumentException("no ballot: " + packed);
    }
    return Ballot.ofPacked(packed);
  }

  private static long slot(SnapshotReader in) {
    long slot = in.readLong();
    if (slot < 0) {
      throw new IllegalArgumentException("a negative slot");
    }
    return slot;
  }
}
