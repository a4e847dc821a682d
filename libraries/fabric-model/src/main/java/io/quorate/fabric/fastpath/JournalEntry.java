package io.quorate.fabric.fastpath;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchprogram.VlanTag;
import io.quorate.paxos.message.MessageSizes;
import io.quorate.paxos.wire.EtherType;
import java.util.Arrays;

/** Reads {@code struct entry} of {@code phase2.c}: a frame that was taken, and what was sent. */
final class JournalEntry {

  private static final int TO = 4;
  private static final int FRAME = 10;

  // In a frame: the node's part of the destination, and the checksum.
  private static final int NODE = 4;
  private static final int CRC = Ethernet.HEADER_BYTES + MessageSizes.HEADER - Integer.BYTES;

  private final byte[] bytes;
  private final byte[] cause;

  JournalEntry(byte[] bytes) {
    this.bytes = bytes;
    this.cause = VlanTag.untagged(Arrays.copyOfRange(bytes, FRAME, bytes.length));
  }

  byte[] cause() {
    return cause;
  }

  /** The switch program that the flows had chosen for the cause. */
  int program() {
    int type = Ethernet.type(cause);
    if (type == EtherType.CLIENT.code()) {
      return Programs.ON_CLIENT;
    }
    return type == EtherType.ACCEPT.code() ? Programs.ON_ACCEPT : Programs.ON_LEARN;
  }

  /** True if the frame has the message that was sent, going by its checksum. */
  boolean hasMessageOf(byte[] frame) {
    return Arrays.equals(bytes, 0, TO, frame, CRC, CRC + Integer.BYTES);
  }

  /** True if it also has that message's receiver. */
  boolean hasSent(byte[] frame) {
    return hasMessageOf(frame)
        && Arrays.equals(bytes, TO, TO + Short.BYTES, frame, NODE, NODE + Short.BYTES);
  }
}
