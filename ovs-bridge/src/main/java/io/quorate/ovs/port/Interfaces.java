package io.quorate.ovs.port;

import static io.quorate.ovs.port.Native.INT;
import static io.quorate.ovs.port.Native.LONG;
import static io.quorate.ovs.port.Native.SHORT;
import static java.lang.foreign.ValueLayout.ADDRESS;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/**
 * The interfaces of the network namespace in which this was created: their numbers, their MTUs, and
 * a socket that sends on any of them and receives nothing. Not thread-safe.
 */
public final class Interfaces implements AutoCloseable {

  private static final MethodHandle SENDTO =
      Native.function("sendto", LONG, INT, ADDRESS, LONG, INT, ADDRESS, INT);
  private static final long SIOCGIFMTU = 0x8921;
  private static final long SIOCGIFINDEX = 0x8933;
  private static final short AF_PACKET = 17;
  private static final int SOCKADDR_BYTES = 20;
  private static final int FRAME_BYTES_MAX = 65_550;

  private final PacketSocket socket = new PacketSocket();
  private final Arena arena = Arena.ofShared();
  private final MemorySegment state = Native.newState(arena);
  private final MemorySegment address = arena.allocate(SOCKADDR_BYTES, 4);
  private final MemorySegment buffer = arena.allocate(FRAME_BYTES_MAX);

  /** The kernel's number of an interface; 0 if there is no such interface. */
  public int index(String name) {
    return socket.number(name, SIOCGIFINDEX);
  }

  /** 0 if there is no such interface. */
  public int mtuBytes(String name) {
    return socket.number(name, SIOCGIFMTU);
  }

  /** Sends a frame. As on a switch's port, it is lost if the link is down or its queue is full. */
  public void send(int index, byte[] frame) {
    address.set(SHORT, 0, AF_PACKET);
    address.set(INT, 4, index);
    MemorySegment.copy(frame, 0, buffer, ValueLayout.JAVA_BYTE, 0, frame.length);
    long length = frame.length;
    int descriptor = socket.descriptor();
    var _ =
        Native.call(
            () ->
                (long)
                    SENDTO.invokeExact(
                        state, descriptor, buffer, length, 0, address, SOCKADDR_BYTES));
  }

  @Override
  public void close() {
    socket.close();
    arena.close();
  }
}
