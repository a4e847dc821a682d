package io.quorate.ovs.port;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Waits for sockets and for a signal of another thread together, by ppoll(2) and an eventfd(2); on
 * systems without these, for the signal alone. One thread uses it, except for {@link #signal}.
 */
final class PollSet implements AutoCloseable {

  static final int READABLE = 0x01;
  static final int TROUBLE = 0x08 | 0x10 | 0x20;

  private static final int NONBLOCK_AND_CLOSE_ON_EXEC = 0x80800;
  private static final int ENTRY_BYTES = 8;
  private static final int EVENTS_AT = 4;
  private static final int RETURNED_AT = 6;
  private static final long SECOND_NS = 1_000_000_000L;

  /** Up to so many sockets, asking each costs less than the further call of {@link Epoll}. */
  private static final int FEW_SOCKETS = 8;

  private final boolean polls;
  private final Semaphore signals = new Semaphore(0);
  private final AtomicBoolean signalSent = new AtomicBoolean();
  private final Arena arena = Arena.ofShared();
  private final MemorySegment value = arena.allocate(Native.LONG);
  private final MemorySegment timeout = arena.allocate(16, 8);
  private final MemorySegment state;
  private final MemorySegment signalState;
  private final int eventDescriptor;
  private MemorySegment set = arena.allocate(ENTRY_BYTES, 8);

  /** If not null, it holds the sockets, and the set has only its descriptor. */
  private @Nullable Epoll many;

  private int sockets;
  private boolean signalled;
  private boolean closed;

  PollSet() {
    this(Native.isLinux());
  }

  PollSet(boolean polls) {
    this.polls = polls;
    this.state = polls ? Native.newState(arena) : MemorySegment.NULL;
    this.signalState = polls ? Native.newState(arena) : MemorySegment.NULL;
    this.eventDescriptor = polls ? Libc.eventfd(signalState, NONBLOCK_AND_CLOSE_ON_EXEC) : -1;
    if (polls && eventDescriptor < 0) {
      throw new PortException(
          "cannot create an eventfd to wake a waiting port: "
              + Native.describe(Native.errno(signalState))
              + "; raise the limit of open files (ulimit -n)");
    }
    watch();
  }

  /** Which sockets to wait for from now on; a negative one is not waited for. */
  void watch(int... descriptors) {
    closeMany();
    sockets = descriptors.length;
    set = arena.allocate((long) ENTRY_BYTES * (sockets + 1), 8);
    enter(0, eventDescriptor);
    for (int i = 0; i < sockets; i++) {
      enter(i + 1, descriptors[i]);
    }
  }

  /** As {@link #watch}, for sockets of which most are quiet at any time. */
  void watchMany(int[] descriptors) {
    if (!polls || descriptors.length <= FEW_SOCKETS) {
      watch(descriptors);
    } else {
      Epoll all = new Epoll(descriptors);
      watch(all.descriptor);
      many = all;
    }
  }

  private void closeMany() {
    if (many != null) {
      many.close();
      many = null;
    }
  }

  /** No longer waits for the socket at that place. */
  void forget(int index) {
    if (many == null) {
      enter(index + 1, -1);
    } else {
      many.forget(index);
    }
  }

  private void enter(int row, int descriptor) {
    long at = (long) row * ENTRY_BYTES;
    set.set(Native.INT, at, descriptor);
    set.set(Native.SHORT, at + EVENTS_AT, (short) READABLE);
    set.set(Native.SHORT, at + RETURNED_AT, (short) 0);
  }

  /**
   * Waits at most so long for any of them; a wait that a UNIX signal ends is simply shorter. An
   * interrupted thread stays interrupted and, where there is no ppoll(2), waits no longer.
   */
  void await(long timeoutNs) {
    if (!polls) {
      try {
        signalled = signals.tryAcquire(timeoutNs, TimeUnit.NANOSECONDS);
        signals.drainPermits();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        signalled = true;
      }
      return;
    }
    if (Libc.ppoll(state, set, sockets + 1L, timeout(timeoutNs)) <= 0) {
      for (int row = 0; row <= sockets; row++) {
        set.set(Native.SHORT, (long) row * ENTRY_BYTES + RETURNED_AT, (short) 0);
      }
    }
    if (many != null) {
      many.collect(returned(0) != 0);
    }
    signalled = set.get(Native.SHORT, RETURNED_AT) != 0;
    if (signalled) {
      // In this order, or a signal in between would be lost.
      Libc.eventfdRead(state, eventDescriptor, value);
      signalSent.set(false);
    }
  }

  private MemorySegment timeout(long timeoutNs) {
    if (timeoutNs == Long.MAX_VALUE) {
      return MemorySegment.NULL;
    }
    long ns = Math.max(timeoutNs, 0);
    timeout.set(Native.LONG, 0, ns / SECOND_NS);
    timeout.set(Native.LONG, 8, ns % SECOND_NS);
    return timeout;
  }

  boolean signalled() {
    return signalled;
  }

  /** {@link #READABLE} and {@link #TROUBLE} of the socket at that place. */
  int events(int index) {
    return many == null ? returned(index) : many.events(index);
  }

  private int returned(int index) {
    return set.get(Native.SHORT, (index + 1L) * ENTRY_BYTES + RETURNED_AT);
  }

  /**
   * Any thread: ends the wait; several signals before a wait end that one. Does nothing once
   * closed.
   */
  void signal() {
    if (!polls) {
      signals.release();
    } else if (signalSent.compareAndSet(false, true)) {
      writeSignal();
    }
  }

  private synchronized void writeSignal() {
    if (!closed) {
      Libc.eventfdWrite(signalState, eventDescriptor);
    }
  }

  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      closeMany();
      if (polls) {
        Libc.close(signalState, eventDescriptor);
      }
      arena.close();
    }
  }
}
