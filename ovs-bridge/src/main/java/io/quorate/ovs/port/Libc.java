package io.quorate.ovs.port;

import static io.quorate.ovs.port.Native.INT;
import static io.quorate.ovs.port.Native.LONG;
import static java.lang.foreign.ValueLayout.ADDRESS;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * The calls that sockets need. Each takes the memory for errno first, and returns what the C
 * function returns: -1 when it failed. Those made for every frame do without {@link Native#call},
 * because only the optimizing compiler creates its lambda cheaply.
 */
final class Libc {

  private static final MethodHandle SOCKET = Native.function("socket", INT, INT, INT, INT);
  private static final MethodHandle BIND = Native.function("bind", INT, INT, ADDRESS, INT);
  private static final MethodHandle CLOSE = Native.function("close", INT, INT);
  private static final MethodHandle SETSOCKOPT =
      Native.function("setsockopt", INT, INT, INT, INT, ADDRESS, INT);
  private static final MethodHandle GETSOCKOPT =
      Native.function("getsockopt", INT, INT, INT, INT, ADDRESS, ADDRESS);
  private static final MethodHandle IOCTL = Native.variadic("ioctl", 2, INT, INT, LONG, ADDRESS);
  private static final MethodHandle IF_NAMETOINDEX =
      Native.function("if_nametoindex", INT, ADDRESS);
  private static final MethodHandle MMAP =
      Native.function("mmap", ADDRESS, ADDRESS, LONG, INT, INT, INT, LONG);
  private static final MethodHandle MUNMAP = Native.function("munmap", INT, ADDRESS, LONG);
  private static final MethodHandle PPOLL =
      Native.function("ppoll", INT, ADDRESS, LONG, ADDRESS, ADDRESS);
  private static final MethodHandle EPOLL_CREATE = Native.function("epoll_create1", INT, INT);
  private static final MethodHandle EPOLL_CTL =
      Native.function("epoll_ctl", INT, INT, INT, INT, ADDRESS);
  private static final MethodHandle EPOLL_WAIT =
      Native.function("epoll_wait", INT, INT, ADDRESS, INT, INT);
  private static final MethodHandle RECVMMSG =
      Native.function("recvmmsg", INT, INT, ADDRESS, INT, INT, ADDRESS);
  private static final MethodHandle SENDMMSG =
      Native.function("sendmmsg", INT, INT, ADDRESS, INT, INT);
  private static final MethodHandle EVENTFD = Native.function("eventfd", INT, INT, INT);
  private static final MethodHandle EVENTFD_READ =
      Native.function("eventfd_read", INT, INT, ADDRESS);
  private static final MethodHandle EVENTFD_WRITE =
      Native.function("eventfd_write", INT, INT, LONG);

  private static final MethodHandle PRCTL =
      Native.variadic("prctl", 1, INT, INT, LONG, LONG, LONG, LONG);

  private Libc() {}

  /** What a thread sets about itself; 0 if the system has done it. */
  static int prctl(int option, long argument) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment state = Native.newState(arena);
      return Native.call(() -> (int) PRCTL.invokeExact(state, option, argument, 0L, 0L, 0L));
    }
  }

  static int socket(MemorySegment state, int domain, int type, int protocol) {
    return Native.call(() -> (int) SOCKET.invokeExact(state, domain, type, protocol));
  }

  static int bind(MemorySegment state, int descriptor, MemorySegment address) {
    return Native.call(
        () -> (int) BIND.invokeExact(state, descriptor, address, (int) address.byteSize()));
  }

  static int close(MemorySegment state, int descriptor) {
    return Native.call(() -> (int) CLOSE.invokeExact(state, descriptor));
  }

  static int setsockopt(
      MemorySegment state, int descriptor, int level, int option, MemorySegment value) {
    return Native.call(() ->
        (int)
            SETSOCKOPT.invokeExact(
                state, descriptor, level, option, value, (int) value.byteSize()));
  }

  /** The length is an int in memory: the value's room before, its length afterwards. */
  static int getsockopt(
      MemorySegment state,
      int descriptor,
      int level,
      int option,
      MemorySegment value,
      MemorySegment length) {
    return Native.call(
        () -> (int) GETSOCKOPT.invokeExact(state, descriptor, level, option, value, length));
  }

  static int ioctl(MemorySegment state, int descriptor, long request, MemorySegment argument) {
    return Native.call(() -> (int) IOCTL.invokeExact(state, descriptor, request, argument));
  }

  /** The index of the interface in the calling thread's namespace, or 0. */
  static int interfaceIndex(MemorySegment state, MemorySegment name) {
    return Native.call(() -> (int) IF_NAMETOINDEX.invokeExact(state, name));
  }

  /** Maps a descriptor's memory, shared, for reading and writing; address -1 when it failed. */
  static MemorySegment mmap(MemorySegment state, long bytes, int descriptor) {
    return mmap(state, bytes, descriptor, 0, true);
  }

  static MemorySegment mmap(
      MemorySegment state, long bytes, int descriptor, long offset, boolean isWritable) {
    int protection = isWritable ? 3 : 1;
    int shared = 1;
    return Native.call(() ->
        (MemorySegment)
            MMAP.invokeExact(
                state, MemorySegment.NULL, bytes, protection, shared, descriptor, offset));
  }

  static int munmap(MemorySegment state, MemorySegment memory, long bytes) {
    return Native.call(() -> (int) MUNMAP.invokeExact(state, memory, bytes));
  }

  /** Waits; a null timeout is for ever. */
  static int ppoll(MemorySegment state, MemorySegment set, long count, MemorySegment timeout) {
    try {
      return (int) PPOLL.invokeExact(state, set, count, timeout, MemorySegment.NULL);
    } catch (Throwable e) {
      throw Native.unexpected(e);
    }
  }

  static int epollCreate(MemorySegment state, int flags) {
    return Native.call(() -> (int) EPOLL_CREATE.invokeExact(state, flags));
  }

  static int epollControl(
      MemorySegment state, int epoll, int operation, int descriptor, MemorySegment event) {
    return Native.call(
        () -> (int) EPOLL_CTL.invokeExact(state, epoll, operation, descriptor, event));
  }

  static int epollWait(
      MemorySegment state, int epoll, MemorySegment events, int count, int timeoutMs) {
    try {
      return (int) EPOLL_WAIT.invokeExact(state, epoll, events, count, timeoutMs);
    } catch (Throwable e) {
      throw Native.unexpected(e);
    }
  }

  static int recvmmsg(
      MemorySegment state, int descriptor, MemorySegment messages, int count, int flags) {
    try {
      return (int)
          RECVMMSG.invokeExact(state, descriptor, messages, count, flags, MemorySegment.NULL);
    } catch (Throwable e) {
      throw Native.unexpected(e);
    }
  }

  static int sendmmsg(
      MemorySegment state, int descriptor, MemorySegment messages, int count, int flags) {
    try {
      return (int) SENDMMSG.invokeExact(state, descriptor, messages, count, flags);
    } catch (Throwable e) {
      throw Native.unexpected(e);
    }
  }

  static int eventfd(MemorySegment state, int flags) {
    return Native.call(() -> (int) EVENTFD.invokeExact(state, 0, flags));
  }

  static int eventfdRead(MemorySegment state, int descriptor, MemorySegment value) {
    try {
      return (int) EVENTFD_READ.invokeExact(state, descriptor, value);
    } catch (Throwable e) {
      throw Native.unexpected(e);
    }
  }

  static int eventfdWrite(MemorySegment state, int descriptor) {
    try {
      return (int) EVENTFD_WRITE.invokeExact(state, descriptor, 1L);
    } catch (Throwable e) {
      throw Native.unexpected(e);
    }
  }
}
