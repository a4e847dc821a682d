package io.quorate.store.machine;

import com.google.protobuf.ByteString;
import io.quorate.store.keys.KeyVersion;
import io.quorate.store.status.EtcdError;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Puts together the commands that are too long for one entry of the log. Each member sends one such
 * command at a time, and it takes effect with its last part.
 */
public final class CommandParts {

  /**
   * The parts that have come of one command.
   *
   * @param id tells it from the member's earlier commands, whose parts may come late
   * @param timeMs of its last part
   */
  record Begun(int member, long id, long timeMs, ByteString bytes) {}

  public static final int PART_BYTES = 1 << 20;

  /** No message begins with it, and {@link Nesting} has another mark. */
  private static final byte MARK = 1;

  /** The mark, the member, the command's id, its length and the part's offset. */
  private static final int HEADER_BYTES = 21;

  /** Then the member has given up, or is gone. */
  private static final long ABANDONED_MS = 600_000;

  private final SortedMap<Integer, Begun> byMember = new TreeMap<>();

  CommandParts(List<Begun> begun) {
    begun.forEach(each -> byMember.put(each.member(), each));
  }

  /** The part of a command from an offset on, as the log holds it. */
  public static byte[] encode(int member, long id, byte[] command, int offset) {
    int length = Math.min(PART_BYTES, command.length - offset);
    return ByteBuffer.allocate(HEADER_BYTES + length)
        .put(MARK)
        .putInt(member)
        .putLong(id)
        .putInt(command.length)
        .putInt(offset)
        .put(command, offset, length)
        .array();
  }

  static boolean isPart(byte[] entry) {
    return entry.length > HEADER_BYTES && entry[0] == MARK;
  }

  /**
   * Returns the whole command after its last part, and null before.
   *
   * @throws io.quorate.store.status.StatusException if the earlier parts are gone
   */
  byte @Nullable [] add(byte[] part, long timeMs) {
    ByteBuffer in = ByteBuffer.wrap(part).position(1);
    int member = in.getInt();
    long id = in.getLong();
    int length = in.getInt();
    int offset = in.getInt();
    Begun before = offset == 0 ? new Begun(member, id, 0, ByteString.EMPTY) : byMember.get(member);
    if (before == null || before.id() != id || before.bytes().size() != offset) {
      throw EtcdError.TIMED_OUT.exception();
    }
    ByteString bytes = before.bytes().concat(ByteString.copyFrom(in));
    if (bytes.size() < length) {
      byMember.put(member, new Begun(member, id, timeMs, bytes));
      return null;
    }
    byMember.remove(member);
    return bytes.toByteArray();
  }

  void dropAbandoned(long timeMs) {
    if (!byMember.isEmpty()) {
      byMember.values().removeIf(each -> timeMs - each.timeMs() > ABANDONED_MS);
    }
  }

  /** By ascending member. */
  List<Begun> begun() {
    return List.copyOf(byMember.values());
  }

  /** Leaves the digest of the remaining state as it is while there are no parts. */
  long digest(long ofRest) {
    long digest = ofRest;
    for (Begun each : byMember.values()) {
      digest = KeyVersion.mix(KeyVersion.mix(digest, each.id()), each.bytes().size());
    }
    return digest;
  }
}
