package io.quorate.check.history;

import org.jspecify.annotations.Nullable;

/** One event of a client process. {@link HistoryEvent} documents the components. */
public record Event(
    EventType type,
    int process,
    String f,
    @Nullable Object key,
    @Nullable Object value,
    @Nullable Object error,
    long timeNs,
    long index,
    long position)
    implements HistoryEvent {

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
