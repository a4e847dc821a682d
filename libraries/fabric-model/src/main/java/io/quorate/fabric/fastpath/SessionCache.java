package io.quorate.fabric.fastpath;

import io.quorate.fabric.fastpath.SharedMemory.Table;
import io.quorate.fabric.fastpath.SharedMemory.Word;
import java.nio.ByteBuffer;

/**
 * The program's {@code struct session}s. A session displaces any other with the same hash, and the
 * program leaves a session that it does not find to the process. Call only with the gate.
 */
final class SessionCache {

  private static final int GENERATION = 8;
  private static final int STAMPED = 16;
  private static final int PROPOSED = 24;
  private static final int DELIVERED = 32;

  private final SharedMemory memory;
  private final ByteBuffer bytes;
  private long generation;

  SessionCache(SharedMemory memory) {
    this.memory = memory;
    this.bytes = memory.bytes;
    this.generation = memory.get(Word.GENERATION);
    clear();
  }

  void clear() {
    memory.put(Word.GENERATION, ++generation);
  }

  /** The edge gives the session's next packet this sequence. */
  void putStamp(long session, long next) {
    bytes.putLong(rowOf(session) + STAMPED, next);
  }

  /** The replica has executed nothing of the session from this sequence on. */
  void putFresh(long session, long next) {
    int at = rowOf(session);
    long proposed = bytes.getLong(at + PROPOSED);
    bytes.putLong(at + PROPOSED, proposed != 0 && proposed - next > 0 ? proposed : next);
    bytes.putLong(at + DELIVERED, next);
  }

  private int rowOf(long session) {
    int at =
        memory.row(Table.SESSIONS, session + (((session >>> 16) * 0x9e3779b185ebca87L) >>> 48));
    if (bytes.getLong(at) != session || bytes.getLong(at + GENERATION) != generation) {
      bytes.putLong(at, session).putLong(at + GENERATION, generation);
      bytes.putLong(at + STAMPED, 0).putLong(at + PROPOSED, 0).putLong(at + DELIVERED, 0);
    }
    return at;
  }
}
