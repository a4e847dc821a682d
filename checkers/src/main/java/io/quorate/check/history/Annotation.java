package io.quorate.check.history;

import org.jspecify.annotations.Nullable;

/**
 * An event that is not a client operation, such as a nemesis action. It never affects a verdict.
 *
 * @param at its position among all events, from 0
 * @param timeNs nanoseconds from the history's origin, or {@link Event#NO_TIME}
 * @param index its index in the source, or {@code at} if it has none
 */
public record Annotation(
    int at,
    String process,
    EventType type,
    String f,
    @Nullable Object value,
    long timeNs,
    long index) {
  Annotation withTime(long otherNs) {
    return new Annotation(at, process, type, f, value, otherNs, index);
  }

  /** Returns the same fields as an event, whose process number has no meaning. */
  public Event asEvent() {
    return new Event(type, 0, f, null, value, null, timeNs, index);
  }
}
