package io.quorate.check.guess;

import io.quorate.check.history.Call;
import io.quorate.check.history.Event;
import org.jspecify.annotations.Nullable;

/** Copies calls and events with other components. */
final class Copies {
  private Copies() {}

  static Call withKey(Call call, @Nullable Object key) {
    return new Call(call.f(), key, call.input(), call.output(), call.outcome());
  }

  static Event withTime(Event event, long timeNs) {
    return timeNs == event.timeNs() ? event : with(event, event.process(), timeNs, event.index());
  }

  /** Returns the event for another process and without an index. */
  static Event unnumbered(Event event, int process) {
    return with(event, process, event.timeNs(), Event.NO_INDEX);
  }

  private static Event with(Event event, int process, long timeNs, long index) {
    return new Event(
        event.type(),
        process,
        event.f(),
        event.key(),
        event.value(),
        event.error(),
        timeNs,
        index,
        event.position());
  }
}
