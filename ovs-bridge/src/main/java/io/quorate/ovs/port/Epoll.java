package io.quorate.ovs.port;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;

/**
 * Many sockets behind one descriptor, by epoll(7). A wait then costs the same for any number of
 * quiet sockets, each of which ppoll(2) would ask twice. Its events have the bits of ppoll's.
 */
final class Epoll implements AutoCloseable {

  static final int CLOSE_ON_EXEC = 0x80000;
  static final int ADD = 1;
  private static final int DELETE = 2;

  /** Where {@code struct epoll_event} has its data; it is packed on x86-64 only. */
  static final int DATA_AT = System.getProperty("os.arch", "").equals("amd64") ? 4 : 8;

  static final int EVENT_BYTES = DATA_AT + Long.BYTES;

  final int descriptor;

  private final Arena arena = Arena.ofShared();
  private final MemorySegment state = Native.newState(arena);
  private final MemorySegment reported;
  private final int[] sockets;
  private final int[] events;

  /** A negative descriptor is left out. */
  Epoll(int[] descriptors) {
    this.sockets = descriptors.clone();
    this.events = new int[sockets.length];
    this.reported = arena.allocate((long) EVENT_BYTES * sockets.length, Long.BYTES);
    this.descriptor = Libc.epollCreate(state, CLOSE_ON_EXEC);
    if (descriptor < 0) {
      throw failure("raise the limit of open files (ulimit -n)");
    }
    for (int index = 0; index < sockets.length; index++) {
      reported.set(Native.INT, 0, PollSet.READABLE);
      reported.set(ValueLayout.JAVA_LONG_UNALIGNED, DATA_AT, index);
      if (sockets[index] >= 0
          && Libc.epollControl(state, descriptor, ADD, sockets[index], reported) < 0) {
        throw failure("raise fs.epoll.max_user_watches");
      }
    }
  }

  private PortException failure(String mend) {
    String why = Native.describe(Native.errno(state));
    close();
    return new PortException("cannot wait for " + sockets.length + " ports: " + why + "; " + mend);
  }

  void forget(int index) {
    if (sockets[index] >= 0) {
      Libc.epollControl(state, descriptor, DELETE, sockets[index], reported);
      sockets[index] = -1;
    }
  }

  /** Follows each wait for the descriptor, and replaces the events of the one before. */
  void collect(boolean isReadable) {
    Arrays.fill(events, 0);
    int count = isReadable ? Libc.epollWait(state, descriptor, reported, sockets.length, 0) : 0;
    for (long at = 0; at < (long) count * EVENT_BYTES; at += EVENT_BYTES) {
      int index = (int) reported.get(ValueLayout.JAVA_LONG_UNALIGNED, at + DATA_AT);
      events[index] = reported.get(Native.INT, at);
    }
  }

  int events(int index) {
    return events[index];
  }

  @Override
  public void close() {
    if (descriptor >= 0) {
      Libc.close(state, descriptor);
    }
    arena.close();
  }
}
