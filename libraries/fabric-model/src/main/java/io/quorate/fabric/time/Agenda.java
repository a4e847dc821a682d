package io.quorate.fabric.time;

import org.jspecify.annotations.Nullable;

/** A clock and scheduler, in virtual or real time. All events run on one thread. */
public interface Agenda {

  /** Monotonic time in nanoseconds from an arbitrary origin. */
  long nowNs();

  /**
   * Schedules an event to run after those already scheduled for the same time or earlier. The
   * target receives the code and payload.
   *
   * @param delayNs 0 or more
   */
  void after(long delayNs, EventTarget target, long code, @Nullable Object payload);
}
