package io.quorate.check.history;

import org.jspecify.annotations.Nullable;

/** One event of a client process. Use this name where {@code Event} clashes with another type. */
public sealed interface HistoryEvent permits Event {

  /** The time of an event without a timestamp. */
  long NO_TIME = Long.MIN_VALUE;

  /** The index of an event that has none in its source. */
  long NO_INDEX = -1;

  /** The position of an operation whose place in the system's order is unknown. */
  long NO_POSITION = -1;

  EventType type();

  /** The client process, any int; one process has at most one operation pending. */
  int process();

  String f();

  /** The key, or null in a history of one object. */
  @Nullable Object key();

  /**
   * The result in an {@code OK} event, otherwise the argument. The completion of a run's write
   * repeats the argument, and {@link History#claimOf} has what the reply says about the key.
   */
  @Nullable Object value();

  /** The reason for a {@code FAIL} or {@code INFO}, if known. */
  @Nullable Object error();

  /** Nanoseconds from an origin of the recorder's choice, or {@link #NO_TIME}. */
  long timeNs();

  /** The index in the source, or {@link #NO_INDEX}; a history fills in missing ones from 0. */
  long index();

  /** The position in the system's own order, such as a log slot, or {@link #NO_POSITION}. */
  long position();
}
