package io.quorate.fabric.fastpath;

import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.paxos.Routine;
import io.quorate.paxos.message.Envelope;
import java.nio.ByteBuffer;

/** Writes {@code struct shared} of {@code phase2.c}. */
final class SharedMemory {

  static final int BYTES = 16_856;
  static final int RECEIVERS_MAX = 8;

  private static final int SLOT = 16;
  private static final int END_SLOT = 24;
  private static final int LEADS = 32;
  private static final int IS_URGENT = 40;
  private static final int VALUE_MAX = 48;
  private static final int RECEIVER_COUNT = 56;
  private static final int COPIES = 64;
  private static final int TAGS = 72;
  private static final int RECEIVERS = 80;
  private static final int EXPECTED = 102;
  private static final int ANSWER = 1_590;
  private static final int SESSIONS = 3_072;
  private static final int CRC_TABLE = 7_168;

  private static final int CASTAGNOLI = 0x82f63b78;
  private static final byte[] NO_SESSIONS = new byte[CRC_TABLE - SESSIONS];

  private final ByteBuffer memory;

  SharedMemory(ByteBuffer memory, int valueBytesMax) {
    this.memory = memory;
    memory.putLong(VALUE_MAX, valueBytesMax);
    memory.putLong(TAGS, -1); // No frame has such a tag.
    for (int value = 0; value < 256; value++) {
      int crc = value;
      for (int row = 0; row < Long.BYTES; row++) {
        for (int bit = 0; bit < Byte.SIZE; bit++) {
          crc = (crc >>> 1) ^ ((crc & 1) * CASTAGNOLI);
        }
        memory.putInt(CRC_TABLE + Integer.BYTES * (256 * row + value), crc);
      }
    }
  }

  void putTerms(Routine.Terms terms, long endSlot, boolean isUrgent) {
    memory.putLong(SLOT, terms.fromSlot()).putLong(END_SLOT, endSlot);
    memory.putLong(LEADS, terms.leads() ? 1 : 0).putLong(IS_URGENT, isUrgent ? 1 : 0);
    memory.putLong(RECEIVER_COUNT, terms.receivers().size()).putLong(COPIES, 0);
    for (int index = 0; index < terms.receivers().size(); index++) {
      putBigEndian(RECEIVERS, index, terms.receivers().get(index));
    }
    memory.put(EXPECTED, frame(terms.expected())).put(ANSWER, frame(terms.answer()));
  }

  private static byte[] frame(Envelope of) {
    return PaxosFrame.of(
        Addressing.ofNode(of.group(), 0), Addressing.ofNode(of.group(), of.sender()), of);
  }

  /** {@code program} is on-client, on-accept or on-learn. */
  void putTag(int program, int tag) {
    putBigEndian(TAGS, program, tag);
  }

  private void putBigEndian(int array, int index, int value) {
    memory.putShort(array + Short.BYTES * index, Short.reverseBytes((short) value));
  }

  /** It displaces any other session with the same hash. */
  void putSession(long session, long nextSequence) {
    int at = SESSIONS + 2 * Long.BYTES * (int) ((session * 0x9e3779b185ebca87L) >>> 56);
    memory.putLong(at, session).putLong(at + Long.BYTES, nextSequence);
  }

  void clearSessions() {
    memory.put(SESSIONS, NO_SESSIONS);
  }
}
