package io.quorate.ovs.port;

import static io.quorate.ovs.port.FrameDelivery.STATUS_USER;
import static io.quorate.ovs.port.Native.INT;
import static io.quorate.ovs.port.Native.SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.VarHandle;

/** A ring with a slot for each frame, TPACKET_V2: packet_mmap.rst. */
final class FrameRing implements FrameReceiver {

  private static final int TPACKET_V2 = 1;
  private static final VarHandle STATUS = INT.varHandle();
  private static final int BLOCK_BYTES = 1 << 16;

  /** The kernel puts a frame this far into its slot, behind its header and the sender's address. */
  private static final int HEADROOM = 66;

  private static final int CACHE_LINE_BYTES = 64;

  // struct tpacket2_hdr, which begins with the status
  private static final int LENGTH_AT = 4;
  private static final int CAPTURED_AT = 8;
  private static final int FRAME_AT = 12;
  private static final int SECONDS_AT = 16;
  private static final int NANOS_AT = 20;
  private static final int TCI_AT = 24;
  private static final int PROTOCOL_AT = 26;

  private final Arena arena = Arena.ofShared();
  private final MemorySegment memory;
  private final RawPortCounters counters;
  private final FrameDelivery handout;
  private final int slotBytes;
  private final int blockBytes;
  private long block;
  private long slot;

  FrameRing(PacketSocket socket, PortOptions options, RawPortCounters counters) {
    this.counters = counters;
    slotBytes =
        Math.ceilDiv(HEADROOM + options.frameBytesMax(), CACHE_LINE_BYTES) * CACHE_LINE_BYTES;
    blockBytes = Math.ceilDiv(slotBytes, BLOCK_BYTES) * BLOCK_BYTES;
    int blocks = Math.ceilDiv(options.bufferBytes(), blockBytes);
    int slots = blockBytes / slotBytes * blocks;
    memory = RingMemory.map(socket, arena, TPACKET_V2, blockBytes, blocks, slotBytes, slots);
    handout = new FrameDelivery(memory, options.frameBytesMax(), counters);
  }

  @Override
  public boolean ready() {
    return ((int) STATUS.getAcquire(memory, slot) & STATUS_USER) != 0;
  }

  @Override
  public int take(FrameHandler handler) {
    int given = 0;
    for (int left = BATCH; left > 0 && ready(); left--) {
      try {
        int length = memory.get(INT, slot + LENGTH_AT);
        if (handout.isWhole(length, memory.get(INT, slot + CAPTURED_AT))) {
          given++;
          give(length, handler);
        }
      } finally {
        advance();
      }
    }
    counters.received.add(given);
    return given;
  }

  private void give(int length, FrameHandler handler) {
    long seconds = Integer.toUnsignedLong(memory.get(INT, slot + SECONDS_AT));
    handout.give(
        handler,
        slot + (memory.get(SHORT, slot + FRAME_AT) & 0xffff),
        length,
        seconds * 1_000_000_000L + memory.get(INT, slot + NANOS_AT),
        memory.get(INT, slot),
        memory.get(SHORT, slot + TCI_AT),
        memory.get(SHORT, slot + PROTOCOL_AT));
  }

  /** Gives the slot back to the kernel. No slot spans two blocks. */
  private void advance() {
    STATUS.setRelease(memory, slot, 0);
    slot += slotBytes;
    if (slot + slotBytes > block + blockBytes) {
      block = (block + blockBytes) % memory.byteSize();
      slot = block;
    }
  }

  @Override
  public void close() {
    arena.close();
  }
}
