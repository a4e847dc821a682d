package io.quorate.ovs.run;

import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.History;
import io.quorate.fabric.machines.RemoteClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Puts histories that were recorded by several clocks on one, such that an operation ends before
 * another begins only if it really did. So skew may hide a violation, but never causes one.
 */
public final class WidenedHistory {
  /** What a client host has recorded, and the clock by which it did. */
  public record Recorded(History history, RemoteClock clock) {
    List<Event> events() {
      return history.eventsWithClaims();
    }
  }

  private WidenedHistory() {}

  /** The events at the likeliest times, under their own processes; not for checking. */
  public static List<Event> estimated(List<Recorded> all) {
    List<Event> events = new ArrayList<>();
    for (Recorded each : all) {
      long offsetNs = each.clock().offsetNs();
      each.events()
          .forEach(event -> events.add(moved(event, event.process(), event.timeNs() + offsetNs)));
    }
    return events;
  }

  /**
   * Each operation begins at its earliest and ends at its latest possible time. One that then
   * overlaps its predecessor goes to a further process, {@code stride} above.
   */
  public static List<Event> widened(List<Recorded> all, int stride) {
    List<Event> events = new ArrayList<>();
    for (Recorded each : all) {
      Map<Integer, Long> freeNs = new HashMap<>();
      Map<Integer, Integer> pending = new HashMap<>();
      for (Event event : each.events()) {
        if (event.type() == EventType.INVOKE) {
          long timeNs = each.clock().earliestNs(event.timeNs());
          int process = event.process();
          while (freeNs.getOrDefault(process, Long.MIN_VALUE) >= timeNs) {
            process += stride;
          }
          pending.put(event.process(), process);
          events.add(moved(event, process, timeNs));
        } else {
          int process = Objects.requireNonNull(pending.get(event.process()));
          long timeNs = each.clock().latestNs(event.timeNs()) + 1; // After all that began then.
          freeNs.put(process, timeNs);
          events.add(moved(event, process, timeNs));
        }
      }
    }
    return events;
  }

  /** The most by which a time of these histories is uncertain. */
  public static long errorNs(List<Recorded> all) {
    return all.stream()
        .flatMapToLong(each ->
            each.history().events().stream()
                .mapToLong(event ->
                    each.clock().latestNs(event.timeNs())
                        - each.clock().earliestNs(event.timeNs())))
        .max()
        .orElse(0);
  }

  private static Event moved(Event event, int process, long timeNs) {
    return new Event(
        event.type(),
        process,
        event.f(),
        event.key(),
        event.value(),
        event.error(),
        timeNs,
        Event.NO_INDEX);
  }
}
