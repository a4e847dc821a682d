package io.quorate.paxos.wire;

import static io.quorate.paxos.wire.Layout.i32;
import static io.quorate.paxos.wire.Layout.i64;
import static io.quorate.paxos.wire.Layout.u16;
import static io.quorate.paxos.wire.Layout.u8;

import io.quorate.paxos.BatchFormat;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.message.MessageSizes;
import io.quorate.paxos.wire.Decoded.Malformed;
import org.jspecify.annotations.Nullable;

/** The checks that frames of all types must pass. Each returns the defect, or null. */
final class FrameCheck {

  private static final int KNOWN_FLAGS =
      Layout.FLAG_NOOP
          | Layout.FLAG_LAST
          | Layout.FLAG_CHANGE
          | Layout.FLAG_BATCH
          | Layout.FLAG_INCARNATIONS;

  private FrameCheck() {}

  /** Checks that the frame is complete and undamaged, and its common fields are in range. */
  static @Nullable Malformed header(EtherType type, byte[] bytes, int at, int end) {
    if (end - at < Layout.HEADER_BYTES) {
      return new Malformed("shorter than the header");
    }
    if (u16(bytes, at + Layout.MAGIC) != Layout.MAGIC_VALUE) {
      return new Malformed("wrong magic");
    }
    int version = u8(bytes, at + Layout.VERSION);
    if (version < Layout.VERSION_1 || version > Layout.VERSION_3) {
      return new Malformed("unknown version " + version);
    }
    if (!Layout.holdsValue(bytes, at, end)) {
      return new Malformed("shorter than its value length says");
    }
    if (version == Layout.VERSION_2 && !hasLongLength(bytes, at)) {
      return new Malformed("length out of range for version 2");
    }
    if (Checksum.of(type.code(), bytes, at) != i32(bytes, at + Layout.CRC)) {
      return new Malformed("wrong checksum");
    }
    if (i64(bytes, at + Layout.SLOT) < 0) {
      return new Malformed("slot out of range");
    }
    if (i32(bytes, at + Layout.ROUND) < 0) {
      return new Malformed("ballot round out of range");
    }
    int known = type == EtherType.PROMISE ? KNOWN_FLAGS | Layout.FLAG_CLUSTER : KNOWN_FLAGS;
    if ((u8(bytes, at + Layout.FLAGS) & ~known) != 0) {
      return new Malformed("unknown flags");
    }
    return null;
  }

  private static boolean hasLongLength(byte[] bytes, int at) {
    int valueBytes = Layout.valueBytes(bytes, at);
    return u16(bytes, at + Layout.LENGTH) == 0
        && valueBytes > MessageSizes.VALUE_MAX
        && valueBytes <= MessageSizes.LONG_VALUE_MAX;
  }

  /** Checks that the type allows the flags and the value. */
  static @Nullable Malformed content(EtherType type, byte[] bytes, int at, Incarnations known) {
    int valueBytes = Layout.valueBytes(bytes, at);
    if (valueBytes != MessageSizes.of(known) && !carriesValue(type)) {
      return new Malformed(type + " carries no value");
    }
    return bytes[at + Layout.FLAGS] == 0 ? null : flags(type, bytes, at, valueBytes);
  }

  private static @Nullable Malformed flags(EtherType type, byte[] bytes, int at, int valueBytes) {
    boolean noop = Layout.hasFlag(bytes, at, Layout.FLAG_NOOP);
    if (noop && (valueBytes != 0 || !mayBeNoop(type))) {
      return new Malformed("no-op flag not allowed here");
    }
    if (noop && Layout.noop(bytes, at, i64(bytes, at + Layout.SEQUENCE)) == null) {
      return new Malformed("a range of more slots than any window has");
    }
    if (Layout.hasFlag(bytes, at, Layout.FLAG_BATCH) && (noop || !isWholeBatch(type, bytes, at))) {
      return new Malformed("a batch that is truncated, or not allowed here");
    }
    boolean change = Layout.hasFlag(bytes, at, Layout.FLAG_CHANGE);
    if (change && (noop || Layout.hasFlag(bytes, at, Layout.FLAG_BATCH) || !mayBeNoop(type))) {
      return new Malformed("change flag not allowed here");
    }
    boolean paged = type == EtherType.PROMISE || type == EtherType.RECOVERED;
    if (!paged && Layout.hasFlag(bytes, at, Layout.FLAG_LAST)) {
      return new Malformed("last-page flag on a message without pages");
    }
    return null;
  }

  private static boolean carriesValue(EtherType type) {
    return switch (type) {
      case CLIENT, READ, ACCEPT, CHOSEN, REPLY, REFUSAL, PROMISE, RECOVERED, PIECE, CUSTOM -> true;
      case JOIN,
          LEARN,
          TRUST,
          ACK,
          CANVASS,
          SUPPORT,
          PREPARE,
          NACK,
          REPAIR,
          FETCH,
          RECOVER,
          HANDOVER ->
          false;
    };
  }

  /** True for what is counted in a quorum, and so may say which incarnations its sender knows. */
  static boolean isCounted(EtherType type) {
    return type == EtherType.LEARN
        || type == EtherType.ACK
        || type == EtherType.PROMISE
        || type == EtherType.RECOVERED;
  }

  private static boolean mayBeNoop(EtherType type) {
    return type == EtherType.ACCEPT || type == EtherType.CHOSEN;
  }

  /** Only a leader makes batches, so a CLIENT cannot carry one. */
  private static boolean isWholeBatch(EtherType type, byte[] bytes, int at) {
    int from = Layout.valueAt(bytes, at);
    return (type == EtherType.ACCEPT || type == EtherType.CHOSEN)
        && i64(bytes, at + Layout.SESSION) == 0
        && i64(bytes, at + Layout.SEQUENCE) == 0
        && BatchFormat.isWellFormed(bytes, from, from + Layout.valueBytes(bytes, at));
  }
}
