package io.quorate.ovs.port;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Objects;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Watches a changing set of sockets with an edge-triggered epoll(7), and calls a socket's handler
 * when the socket is ready. A closed socket is no longer watched. Not thread-safe.
 *
 * <p>Internal: may change in any version.
 */
public final class SocketEvents implements PortLoop.Source, AutoCloseable {
  private static final int EVENTS_MAX = 256;
  private static final int URGENT = 0x02;
  private static final int WRITABLE = 0x04;
  private static final int INPUT_ENDED = 0x2000;
  private static final int EDGE_TRIGGERED = 1 << 31;

  /**
   * Handles the epoll events of one socket. An event that reports neither input nor an unusual
   * condition, such as an error, means that the socket has become writable.
   */
  public interface Handler {
    /**
     * Called when epoll reports an event on the socket.
     *
     * @param isUnusual true if the peer has closed the connection, or on an error or urgent data
     */
    void changed(boolean isReadable, boolean isUnusual);
  }

  private final Arena arena = Arena.ofAuto();
  private final MemorySegment state = Native.newState(arena);
  private final MemorySegment wanted = arena.allocate(Epoll.EVENT_BYTES, Long.BYTES);
  private final MemorySegment reported =
      arena.allocate((long) Epoll.EVENT_BYTES * EVENTS_MAX, Long.BYTES);
  private final int descriptor = Libc.epollCreate(state, Epoll.CLOSE_ON_EXEC);

  /**
   * Each socket's handler, by file descriptor. An entry stays after a close, until the descriptor
   * is reused.
   */
  private final Long2ObjectHashMap<Handler> handlers = new Long2ObjectHashMap<>();

  private int undelivered;

  /** Registers a handler for the socket's events. False if epoll refuses the socket. */
  public boolean watch(int socket, Handler handler) {
    handlers.put(socket, handler);
    wanted.set(Native.INT, 0, PollSet.READABLE | URGENT | WRITABLE | INPUT_ENDED | EDGE_TRIGGERED);
    wanted.set(ValueLayout.JAVA_LONG_UNALIGNED, Epoll.DATA_AT, socket);
    return Libc.epollControl(state, descriptor, Epoll.ADD, socket, wanted) == 0;
  }

  @Override
  public boolean isReady() {
    if (undelivered <= 0) {
      undelivered = Libc.epollWait(state, descriptor, reported, EVENTS_MAX, 0);
    }
    return undelivered > 0;
  }

  /**
   * Fetches the pending events from epoll, and calls the handler of each socket that has an event.
   */
  public void deliver() {
    long end = isReady() ? (long) undelivered * Epoll.EVENT_BYTES : 0;
    for (long at = 0; at < end; at += Epoll.EVENT_BYTES) {
      int events = reported.get(Native.INT, at);
      long socket = reported.get(ValueLayout.JAVA_LONG_UNALIGNED, at + Epoll.DATA_AT);
      Objects.requireNonNull(handlers.get(socket))
          .changed(
              (events & PollSet.READABLE) != 0,
              (events & (URGENT | INPUT_ENDED | PollSet.TROUBLE)) != 0);
    }
    undelivered = 0;
  }

  @Override
  public int descriptor() {
    return descriptor;
  }

  @Override
  public void close() {
    Libc.close(state, descriptor);
  }
}
