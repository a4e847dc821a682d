package io.quorate.check.history;

import org.jspecify.annotations.Nullable;

/**
 * One event of a client process.
 *
 * @param process any int; one process has at most one operation pending
 * @param key null in a history of one object
 * @param value the result in an {@code OK} event, otherwise the argument. The completion of a run's
 *     write repeats the argument, and {@link History#claimOf} has what the reply says about the key
 * @param error the reason for a {@code FAIL} or {@code INFO}, if known
 * @param timeNs from an origin of the recorder's choice, or {@link #NO_TIME}
 * @param index in the source, or {@link #NO_INDEX}; a history fills in missing ones from 0
 * @param position in the system's own order, such as a log slot, or {@link #NO_POSITION}
 */
public record Event(
    EventType type,
    int process,
    String f,
    @Nullable Object key,
    @Nullable Object value,
    @Nullable Object error,
    long timeNs,
    long index,
    long position) {

  /** The time of an event without a timestamp. */
  public static final long NO_TIME = Long.MIN_VALUE;

  /** The index of an event that has none in its source. */
  public static final long NO_INDEX = -1;

  /** The position of an operation whose place in the system's order is unknown. */
  public static final long NO_POSITION = -1;

  /** Creates an event without a position. */
  public Event(
      EventType type,
      int process,
      String f,
      @Nullable Object key,
      @Nullable Object value,
      @Nullable Object error,
      long timeNs,
      long index) {
    this(type, process, f, key, value, error, timeNs, index, NO_POSITION);
  }
}
