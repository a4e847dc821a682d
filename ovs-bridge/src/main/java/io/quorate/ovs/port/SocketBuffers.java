package io.quorate.ovs.port;

import static io.quorate.ovs.port.Native.INT;
import static io.quorate.ovs.port.Native.LONG;

import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.util.Objects;

/**
 * Enlarges the buffers of another process's packet sockets, through copies of its descriptors
 * (pidfd_getfd(2), Linux 5.6). Open vSwitch never asks for more than the machine's default, which
 * holds only about 250 small frames. Raising that default would change other programs' sockets too.
 */
public final class SocketBuffers {

  // These calls have the same numbers on all processors.
  private static final long PIDFD_OPEN = 434;
  private static final long PIDFD_GETFD = 438;

  private static final int EBADF = 9;
  private static final int AF_PACKET = 17;
  private static final int SO_DOMAIN = 39;

  private static final MethodHandle SYSCALL =
      Native.variadic("syscall", 1, LONG, LONG, LONG, LONG, LONG);

  /** Only the forced option may exceed the machine's maximum, and a container may not use it. */
  private enum Buffer {
    SEND(7, 32),
    RECEIVE(8, 33);

    final int option;
    final int forcedOption;

    Buffer(int option, int forcedOption) {
      this.option = option;
      this.forcedOption = forcedOption;
    }
  }

  private final Arena arena;
  private final MemorySegment state;
  private final int bytes;
  private String obstacle = "";

  private SocketBuffers(Arena arena, int bytes) {
    this.arena = arena;
    this.state = Native.newState(arena);
    this.bytes = bytes;
  }

  /** Returns why some buffers have stayed smaller, or an empty string. */
  public static String enlarge(long pid, int bytes) {
    try (Arena arena = Arena.ofConfined()) {
      SocketBuffers buffers = new SocketBuffers(arena, bytes);
      buffers.enlargeAll(pid);
      return buffers.obstacle;
    }
  }

  private void enlargeAll(long pid) {
    int process = syscall(PIDFD_OPEN, pid, 0);
    if (process < 0) {
      obstacle = "pidfd_open: " + Native.describe(Native.errno(state));
      return;
    }
    File[] descriptors = new File("/proc/" + pid + "/fd").listFiles();
    for (File each : Objects.requireNonNullElse(descriptors, new File[0])) {
      if (mayBeSocket(each)) {
        enlargeOne(process, Integer.parseInt(each.getName()));
      }
    }
    var _ = Libc.close(state, process);
  }

  private static boolean mayBeSocket(File descriptor) {
    try {
      return Files.readSymbolicLink(descriptor.toPath()).toString().startsWith("socket:");
    } catch (IOException closedOrForbidden) {
      return true;
    }
  }

  private void enlargeOne(int process, int descriptor) {
    int copy = syscall(PIDFD_GETFD, process, descriptor);
    if (copy < 0) {
      int errno = Native.errno(state);
      obstacle = errno == EBADF ? obstacle : "pidfd_getfd: " + Native.describe(errno);
      return;
    }
    if (get(copy, SO_DOMAIN) == AF_PACKET) {
      for (Buffer each : Buffer.values()) {
        boolean isLarge =
            get(copy, each.option) >= bytes
                || set(copy, each.forcedOption)
                || (set(copy, each.option) && get(copy, each.option) >= bytes);
        obstacle = isLarge ? obstacle : "net.core.rmem_max or wmem_max is below " + bytes / 2;
      }
    }
    var _ = Libc.close(state, copy);
  }

  /** -1 if the descriptor is no socket. */
  private int get(int socket, int option) {
    MemorySegment value = arena.allocateFrom(INT, -1);
    MemorySegment length = arena.allocateFrom(INT, Integer.BYTES);
    var _ = Libc.getsockopt(state, socket, PacketSocket.SOL_SOCKET, option, value, length);
    return value.get(INT, 0);
  }

  /** Linux doubles the value. */
  private boolean set(int socket, int option) {
    MemorySegment value = arena.allocateFrom(INT, Math.ceilDiv(bytes, 2));
    return Libc.setsockopt(state, socket, PacketSocket.SOL_SOCKET, option, value) == 0;
  }

  private int syscall(long number, long first, long second) {
    return Native.call(() -> (int) (long) SYSCALL.invokeExact(state, number, first, second, 0L));
  }
}
