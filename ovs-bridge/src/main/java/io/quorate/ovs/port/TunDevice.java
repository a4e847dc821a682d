package io.quorate.ovs.port;

import static io.quorate.ovs.port.Native.INT;
import static io.quorate.ovs.port.Native.LONG;
import static io.quorate.ovs.port.Native.SHORT;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.function.Function;

/**
 * An interface by which a process hands IP packets to the kernel. It is the first in a network
 * namespace without a name, so both end with the process. For one thread at a time.
 *
 * <p>Internal: may change in any version.
 */
public final class TunDevice implements AutoCloseable {

  public static final String NAME = "tun0";

  private static final MethodHandle OPEN = Native.variadic("open", 2, INT, ADDRESS, INT);
  private static final MethodHandle WRITE = Native.function("write", LONG, INT, ADDRESS, LONG);

  private static final String FILE = "/dev/net/tun";
  private static final int READ_WRITE_NONBLOCK_CLOSE_ON_EXEC = 2 | 0x800 | 0x80000;
  private static final long TUNSETIFF = 0x400454ca;
  private static final short TUN_WITHOUT_HEADER = 0x1001;
  private static final int IFREQ_BYTES = 40;
  private static final int IFREQ_FLAGS_AT = 16;
  private static final int PACKET_BYTES_MAX = 65_535;

  private final Arena arena = Arena.ofAuto();
  private final MemorySegment state = Native.newState(arena);
  private final MemorySegment packet = arena.allocate(PACKET_BYTES_MAX);
  private final int descriptor;

  private TunDevice() {
    MemorySegment file = arena.allocateFrom(FILE);
    descriptor =
        Native.call(() -> (int) OPEN.invokeExact(state, file, READ_WRITE_NONBLOCK_CLOSE_ON_EXEC));
    MemorySegment request = arena.allocate(IFREQ_BYTES, 8);
    request.setString(0, NAME);
    request.set(SHORT, IFREQ_FLAGS_AT, TUN_WITHOUT_HEADER);
    if (descriptor < 0 || Libc.ioctl(state, descriptor, TUNSETIFF, request) < 0) {
      String why = Native.describe(Native.errno(state));
      close();
      throw new PortException("cannot use " + FILE + ": " + why);
    }
  }

  /** Creates the namespace and the device, and runs {@code setUp} in there. It needs root. */
  public static <T> T inNewNamespace(Function<TunDevice, T> setUp) {
    return NetworkNamespace.callInNew(() -> {
      TunDevice device = new TunDevice();
      try {
        return setUp.apply(device);
      } catch (RuntimeException e) {
        device.close();
        throw e;
      }
    });
  }

  /** The kernel has handled the packet when this returns. False if it has refused it. */
  public boolean write(byte[] bytes, int from, int length) {
    MemorySegment.copy(bytes, from, packet, JAVA_BYTE, 0, length);
    try {
      return (long) WRITE.invokeExact(state, descriptor, packet, (long) length) == length;
    } catch (Throwable e) {
      throw Native.unexpected(e);
    }
  }

  @Override
  public void close() {
    Libc.close(state, descriptor);
  }
}
