package io.quorate.fabric.fastpath;

import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.paxos.message.Envelope;
import java.nio.ByteBuffer;

/** The layout of {@code memory.h}. */
@SuppressWarnings("EnumOrdinal") // The order of the fields.
final class SharedMemory {

  /** The first fields of {@code struct shared}. */
  enum Word {
    GATE,
    HEAD,
    NEXT,
    TAIL,
    LOST,
    IS_ASLEEP,
    CALLS,
    FORMAT,
    DUTIES,
    IS_URGENT,
    CALLS_AT_DECISION,
    SWITCH_INTERFACE,
    GROUP,
    ADDRESS,
    PORT,
    VALUE_MAX,
    GENERATION,
    SECONDS,
    NEXT_SLOT,
    FROM_SLOT,
    END_SLOT,
    IN_FLIGHT_MAX,
    LEAP,
    QUORUM,
    LEADER,
    TELLS_ALL,
    PEER_COUNT,
    REQUESTS,
    REQUESTS_END,
    LOG_END,
    LOG_END_MAX,
    HOST_COUNT,
    MAJORITY,
    COUNTS_FROM,
    ANSWERED_BELOW;

    final int at = Long.BYTES * ordinal();
  }

  /** The size of a row, and how many rows the kernel's memory has. */
  enum Table {
    JOURNAL(1_568, 4_096),
    SLOTS(1_504, 512),
    LOG(1_472, 2_048),
    POLLS(1_496, 1_024),
    SESSIONS(40, 32_768),
    CLIENTS(16, 4_096);

    final int rowBytes;
    final int rowsMax;

    Table(int rowBytes, int rowsMax) {
      this.rowBytes = rowBytes;
      this.rowsMax = rowsMax;
    }
  }

  enum Template {
    CLIENT,
    ACCEPT,
    LEARN,
    VOTE,
    REPLY
  }

  // enum duty
  static final int STAMPS = 1;
  static final int PROPOSES = 2;
  static final int VOTES = 4;
  static final int LEARNS = 8;
  static final int DELIVERS = 16;
  static final int COUNTS = 32;

  static final int PEERS_MAX = 8;
  static final int HOSTS_MAX = 8;
  static final int TAGS = 4_096;

  /** In {@code struct frame}, the bytes behind their number. */
  static final int FRAME = 6;

  static final int TEMPLATE_BYTES = 144;
  static final int PEER_BYTES = 16;
  static final int HOST_BYTES = 2_184;

  private static final int TABLE_PLACES = Long.BYTES * Word.values().length;
  private static final int TEMPLATES = TABLE_PLACES + 2 * Long.BYTES * Table.values().length;
  static final int PEERS = TEMPLATES + TEMPLATE_BYTES * Template.values().length;
  static final int HOSTS = PEERS + PEER_BYTES * PEERS_MAX;
  private static final int PROGRAMS = HOSTS + HOST_BYTES * HOSTS_MAX;
  private static final int CRC_TABLE = PROGRAMS + TAGS;
  private static final int TABLES = 32_512;

  private static final int CASTAGNOLI = 0x82f63b78;

  final ByteBuffer bytes;
  private final LoadedProgram program;
  private final int[] starts = new int[Table.values().length];
  private final int shift;

  SharedMemory(LoadedProgram program) {
    this.program = program;
    this.bytes = program.memory();
    this.shift = Integer.numberOfLeadingZeros(bytes.capacity()) - 7;
    int at = TABLES;
    for (Table table : Table.values()) {
      starts[table.ordinal()] = at;
      at += table.rowBytes * rows(table);
    }
    assert at <= bytes.capacity() : "the tables do not fit the memory";
  }

  /** Writes all that a run needs to append a frame, unless a former process has. */
  void format() {
    if (get(Word.FORMAT) == Bytecode.FORMAT) {
      return;
    }
    if (get(Word.FORMAT) != 0) {
      bytes.put(0, new byte[bytes.capacity()]); // Another release has used it.
    }
    for (int value = 0; value < 256; value++) {
      int crc = value;
      for (int row = 0; row < Long.BYTES; row++) {
        for (int bit = 0; bit < Byte.SIZE; bit++) {
          crc = (crc >>> 1) ^ ((crc & 1) * CASTAGNOLI);
        }
        bytes.putInt(CRC_TABLE + Integer.BYTES * (256 * row + value), crc);
      }
    }
    for (Table table : Table.values()) {
      int at = TABLE_PLACES + 2 * Long.BYTES * table.ordinal();
      bytes.putLong(at, starts[table.ordinal()]).putLong(at + Long.BYTES, rows(table) - 1L);
    }
    publish(Word.FORMAT, Bytecode.FORMAT);
  }

  int rows(Table table) {
    return table.rowsMax >> shift;
  }

  int row(Table table, long index) {
    return starts[table.ordinal()] + table.rowBytes * (int) (index & (rows(table) - 1));
  }

  /** Sets one word of each row. */
  void fill(Table table, int field, long value) {
    for (int index = 0; index < rows(table); index++) {
      bytes.putLong(row(table, index) + field, value);
    }
  }

  long get(Word word) {
    return program.read(word.at);
  }

  /** Only while the process has the gate. */
  void put(Word word, long value) {
    bytes.putLong(word.at, value);
  }

  void put(Word word, boolean value) {
    put(word, value ? 1 : 0);
  }

  /** For a word that runs read without the gate. */
  void publish(Word word, long value) {
    program.write(word.at, value);
  }

  /** The frames with this tag are for this switch program; 0 leaves them to the process. */
  void putProgram(int tag, int switchProgram) {
    bytes.put(PROGRAMS + tag, (byte) switchProgram);
  }

  void putTemplate(Template which, byte[] frame) {
    int at = TEMPLATES + TEMPLATE_BYTES * which.ordinal();
    assert FRAME + frame.length <= TEMPLATE_BYTES : "the template is too long";
    bytes.putInt(at, frame.length).put(at + FRAME, frame);
  }

  /** The program fills in the destination. */
  void putTemplate(Template which, Envelope message) {
    putTemplate(
        which, PaxosFrame.of(0, Addressing.ofNode(message.group(), message.sender()), message));
  }

  void putMac(int at, long mac) {
    bytes.putShort(at, bigEndian((int) (mac >> Integer.SIZE)));
    bytes.putInt(at + Short.BYTES, Integer.reverseBytes((int) mac));
  }

  /** Two bytes as a frame has them. */
  static short bigEndian(int value) {
    return Short.reverseBytes((short) value);
  }

  byte[] copy(int at, int length) {
    byte[] copy = new byte[length];
    bytes.get(at, copy);
    return copy;
  }
}
