package io.quorate.paxos.wire;

import io.quorate.paxos.Limits;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.MessageSizes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/** The offsets of the fixed header's fields; see docs/internals/wire-format.md for the table. */
final class Layout {

  static final int MAGIC = 0;
  static final int VERSION = 2;
  static final int FLAGS = 3;
  static final int GROUP = 4;
  static final int SENDER = 6;
  static final int INCARNATION = 8;
  static final int ROUND = 12;
  static final int NODE = 16;
  static final int LENGTH = 18;
  static final int SLOT = 20;
  static final int SESSION = 28;
  static final int SEQUENCE = 36;

  /** In place of session and sequence, in the types that have none. */
  static final int WATERMARK = SESSION;

  static final int HELD_FROM = SEQUENCE;
  static final int READ_ROUND = SESSION;

  /** In a JOIN. */
  static final int LAST_VALUE = SEQUENCE;

  static final int VOTED_BELOW = SESSION;
  static final int JOIN_RULES = SEQUENCE + 4;

  /** In a TRUST, a CANVASS, a PREPARE and a RECOVER. */
  static final int RULES = SEQUENCE;

  /** In a CUSTOM: 1 if the slot field names a slot. */
  static final int HAS_SLOT = ROUND;

  static final int SNAPSHOT_BYTES = SESSION;
  static final int SNAPSHOT_CHECKSUM = SESSION + 4;

  /** In an ACK's read round: the sender is bound to another leader. */
  static final long NOT_PLEDGED = 1L << 63;

  /** In a PREPARE's aux: the lower bits hold a ballot. */
  static final long HANDED_OVER = 1L << 47;

  static final int AUX = 44;

  /** In a JOIN and a RECOVER, and echoed in a RECOVERED. */
  static final int NONCE = AUX + 4;

  /** In an ACCEPT and an ACK, the lowest bit of this byte; older releases ignore it. */
  private static final int LEAN = AUX + 7;

  static final int AUTH = 52;
  static final int CRC = 60;
  static final int HEADER_BYTES = MessageSizes.HEADER;

  /** Value of a REFUSAL that tells a horizon. */
  static final int HORIZON_BYTES = 8;

  static final int MAGIC_VALUE = 0x5150;
  static final int VERSION_1 = 1;

  /** The length field is zero, and a longer one lies between the header and the value. */
  static final int VERSION_2 = 2;

  /** As version 1, but the sequence of a no-op is the number of further slots that it fills. */
  static final int VERSION_3 = 3;

  static final int FLAG_NOOP = 1;
  static final int FLAG_BATCH = 8;
  static final int FLAG_LAST = 2;
  static final int FLAG_CHANGE = 4;
  static final int FLAG_INCARNATIONS = 16;

  /** In a PROMISE: the upper half of aux is the cluster id. */
  static final int FLAG_CLUSTER = 32;

  /** Before the entries of an incarnation vector, how many there are; then each of them. */
  static final int KNOWN_COUNT_BYTES = 2;

  static final int KNOWN_NODE = 0;
  static final int KNOWN_INCARNATION = 2;
  static final int KNOWN_ENTRY_BYTES = 6;

  /** One vote in a PROMISE: the fields before its value. */
  static final int VOTE_SLOT = 0;

  static final int VOTE_ROUND = 8;
  static final int VOTE_NODE = 12;
  static final int VOTE_FLAGS = 14;
  static final int VOTE_LENGTH_HIGH = 15;
  static final int VOTE_SESSION = 16;
  static final int VOTE_SEQUENCE = 24;
  static final int VOTE_LENGTH = 32;
  static final int VOTE_HEADER_BYTES = MessageSizes.VOTE;

  private static final VarHandle SHORTS =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private Layout() {}

  /** The flags that say what kind of value it is. */
  static int flags(Value value) {
    if (value.isChange()) {
      return FLAG_CHANGE;
    }
    return value.isNoop() ? FLAG_NOOP : value.isBatch() ? FLAG_BATCH : 0;
  }

  /** The no-op with this sequence in the frame; null if no window could hold its range. */
  static @Nullable Value noop(byte[] bytes, int at, long sequence) {
    if (bytes[at + VERSION] != VERSION_3) {
      return Value.NOOP;
    }
    return sequence >= 0 && sequence < Limits.WINDOW_SLOTS_MOST ? Value.noop(sequence + 1) : null;
  }

  static boolean hasFlag(byte[] bytes, int at, int flag) {
    return (bytes[at + FLAGS] & flag) != 0;
  }

  static boolean isLean(byte[] bytes, int at) {
    return (bytes[at + LEAN] & 1) != 0;
  }

  static void putLean(byte[] bytes, int at, boolean lean) {
    bytes[at + LEAN] = (byte) (lean ? 1 : 0);
  }

  /** Where the value begins in the frame whose header begins at {@code at}. */
  static int valueAt(byte[] bytes, int at) {
    return at + HEADER_BYTES + (bytes[at + VERSION] == VERSION_2 ? MessageSizes.LONG_LENGTH : 0);
  }

  /** The declared length of the value. The frame must reach up to {@link #valueAt}. */
  static int valueBytes(byte[] bytes, int at) {
    return bytes[at + VERSION] == VERSION_2
        ? i32(bytes, at + HEADER_BYTES)
        : u16(bytes, at + LENGTH);
  }

  static int valueEnd(byte[] bytes, int at) {
    return valueAt(bytes, at) + valueBytes(bytes, at);
  }

  /** True if the value, as long as the header declares it, ends within the frame. */
  static boolean holdsValue(byte[] bytes, int at, int end) {
    int room = end - valueAt(bytes, at);
    return room >= 0 && Integer.compareUnsigned(valueBytes(bytes, at), room) <= 0;
  }

  /** Writes the value's length, and the lowest version that can express it. */
  static void putLength(byte[] bytes, int at, int valueBytes) {
    boolean isLong = valueBytes > MessageSizes.VALUE_MAX;
    bytes[at + VERSION] = (byte) (isLong ? VERSION_2 : VERSION_1);
    put16(bytes, at + LENGTH, isLong ? 0 : valueBytes);
    if (isLong) {
      put32(bytes, at + HEADER_BYTES, valueBytes);
    }
  }

  static int u8(byte[] bytes, int at) {
    return bytes[at] & 0xFF;
  }

  static int u16(byte[] bytes, int at) {
    return (short) SHORTS.get(bytes, at) & 0xFFFF;
  }

  static int i32(byte[] bytes, int at) {
    return (int) INTS.get(bytes, at);
  }

  static long i64(byte[] bytes, int at) {
    return (long) LONGS.get(bytes, at);
  }

  static void put16(byte[] bytes, int at, int value) {
    SHORTS.set(bytes, at, (short) value);
  }

  static void put32(byte[] bytes, int at, int value) {
    INTS.set(bytes, at, value);
  }

  static void put64(byte[] bytes, int at, long value) {
    LONGS.set(bytes, at, value);
  }
}
