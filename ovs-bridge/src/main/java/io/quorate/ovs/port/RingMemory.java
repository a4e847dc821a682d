package io.quorate.ovs.port;

import static io.quorate.ovs.port.Native.INT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/** Has the kernel make a packet socket's receive ring, and maps it: packet_mmap.rst. */
final class RingMemory {

  private static final int PACKET_RX_RING = 5;
  private static final int PACKET_VERSION = 10;
  private static final String TOO_LARGE = "; request a smaller buffer";

  private RingMemory() {}

  /**
   * The ring lasts until the arena is closed, which a failure does at once.
   *
   * @param request the fields of {@code struct tpacket_req}, which begin with the size and the
   *     number of the blocks
   */
  static MemorySegment map(PacketSocket socket, Arena arena, int version, int... request) {
    try {
      socket.demandSet(
          PacketSocket.SOL_PACKET, PACKET_VERSION, version, "setting the ring version", "");
      MemorySegment fields = arena.allocateFrom(INT, request);
      socket.demandSet(
          PacketSocket.SOL_PACKET, PACKET_RX_RING, fields, "creating a receive ring", TOO_LARGE);
      return mmap(socket.descriptor(), arena, (long) request[0] * request[1]);
    } catch (PortException e) {
      arena.close();
      throw e;
    }
  }

  @SuppressWarnings("restricted")
  private static MemorySegment mmap(int descriptor, Arena arena, long bytes) {
    MemorySegment state = Native.newState(arena);
    MemorySegment mapped = Libc.mmap(state, bytes, descriptor);
    if (mapped.address() == -1) {
      throw new PortException(
          "mapping a receive ring of %s bytes failed: %s%s"
              .formatted(bytes, Native.describe(Native.errno(state)), TOO_LARGE));
    }
    return mapped.reinterpret(bytes, arena, RingMemory::unmap);
  }

  private static void unmap(MemorySegment mapped) {
    try (Arena local = Arena.ofConfined()) {
      Libc.munmap(Native.newState(local), mapped, mapped.byteSize());
    }
  }
}
