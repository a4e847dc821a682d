package io.quorate.fabric.fastpath;

import io.quorate.fabric.fastpath.SharedMemory.Table;
import io.quorate.fabric.fastpath.SharedMemory.Word;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.plan.Addressing;
import io.quorate.paxos.message.MessageSizes;

/** Reads one {@code struct entry} after another: a frame, and what the program has done with it. */
public final class JournalEntry {

  /** {@code enum fate}. */
  public enum Fate {
    /** The process must handle the frame. */
    LEFT,
    DROPPED,
    /** The entry's frame is now the CLIENT that was sent, and the packet's identification. */
    STAMPED,
    PROPOSED,
    VOTED,
    LEARNED,
    /** A host's reply has left as a vote. */
    REPLIED,
    COUNTED,
    /** The vote has made a majority, and the client has got the reply. */
    ANSWERED
  }

  // Tags that no frame has.
  static final int KICK = SharedMemory.TAGS + 1;
  static final int OWN_NOTE = SharedMemory.TAGS + 2;

  private static final int TAG = 8;
  private static final int FATE = 10;
  private static final int HOST = 12;
  private static final int TO = 14;
  private static final int CRC = 16;
  private static final int NUMBER = 24;
  private static final int REQUESTS = 32;
  private static final int FRAME = 40;
  private static final int CRC_IN_FRAME =
      Ethernet.HEADER_BYTES + MessageSizes.HEADER - Integer.BYTES;
  private static final Fate[] FATES = Fate.values();

  private final LoadedProgram program;
  private final SharedMemory memory;
  private int at;

  public JournalEntry(LoadedProgram program) {
    this.program = program;
    this.memory = new SharedMemory(program);
  }

  /** The index of the first entry that the program has not finished. */
  public long next() {
    return memory.get(Word.NEXT);
  }

  /** True if the journal is half full. */
  public boolean isCrowded() {
    return memory.get(Word.HEAD) - memory.get(Word.TAIL) > memory.rows(Table.JOURNAL) / 2;
  }

  /** Turns to the entry with this index; false if its frame is not there yet. */
  public boolean turnTo(long index) {
    at = memory.row(Table.JOURNAL, index);
    return program.read(at) == index + 1;
  }

  /** The frame's VLAN tag; above 4,095 if it had none. */
  public int tag() {
    return memory.bytes.getChar(at + TAG);
  }

  public Fate fate() {
    return FATES[memory.bytes.getChar(at + FATE)];
  }

  /** Without its tag. */
  public byte[] frame() {
    return memory.copy(at + FRAME + SharedMemory.FRAME, memory.bytes.getInt(at + FRAME));
  }

  /** For a reply: the host's place among the local ones. */
  int host() {
    return memory.bytes.getChar(at + HOST);
  }

  /** For a reply: the number of its request. */
  long number() {
    return memory.bytes.getLong(at + NUMBER);
  }

  /** For a reply: how many requests the log had. */
  long requests() {
    return memory.bytes.getLong(at + REQUESTS);
  }

  /** True if the program has sent this ACCEPT or LEARN, going by its checksum and its receiver. */
  boolean hasSent(byte[] frame) {
    int to = memory.bytes.getChar(at + TO);
    for (int i = 0; i < Integer.BYTES; i++) {
      if (frame[CRC_IN_FRAME + i] != memory.bytes.get(at + CRC + i)) {
        return false;
      }
    }
    return to == 0 || to == Addressing.nodeOf(Ethernet.destination(frame));
  }
}
