package io.quorate.fabric.fastpath;

import io.quorate.fabric.fastpath.SharedMemory.Table;
import io.quorate.fabric.fastpath.SharedMemory.Word;

/** The latest requests of the packet log as {@code struct request}s, by their numbers. */
public final class SharedRequests {

  private static final int SLOT = 8;
  private static final int BYTES = 16;
  private static final int PACKET = 24;

  private final SharedMemory memory;

  public SharedRequests(LoadedProgram program) {
    this.memory = new SharedMemory(program);
  }

  /** Half of the table is for the hosts' backlog, and half for the program's new requests. */
  public int half() {
    return memory.rows(Table.LOG) / 2;
  }

  public long last() {
    return memory.get(Word.REQUESTS);
  }

  long offset(long number) {
    return memory.bytes.getLong(memory.row(Table.LOG, number));
  }

  /** -1 unless the program has appended the request. */
  public long slot(long number) {
    return memory.bytes.getLong(memory.row(Table.LOG, number) + SLOT);
  }

  public byte[] packet(long number) {
    int at = memory.row(Table.LOG, number);
    return memory.copy(at + PACKET, (int) memory.bytes.getLong(at + BYTES));
  }

  void put(long number, long offset, byte[] packet) {
    int at = memory.row(Table.LOG, number);
    memory.bytes.putLong(at, offset).putLong(at + SLOT, -1).putLong(at + BYTES, packet.length);
    memory.bytes.put(at + PACKET, packet);
  }

  void clear() {
    memory.fill(Table.LOG, SLOT, -1);
  }
}
