package io.quorate.check.guess;

import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the instants at which timestamps leave the order of events open.
 *
 * <p>If clients A and B both complete an operation and invoke the next at the same timestamp, every
 * order of these events puts A's first operation before B's second, or B's first before A's second.
 * Neither need be true. Such a history is therefore invalid only if it also fails when all
 * operations that touch the instant overlap, as they do for Porcupine, whose intervals are closed.
 */
final class TimeTies {
  static final String QUESTION =
      "the verdict depends on the order of events with the same timestamp; record finer times, or"
          + " separate invocations and completions with an index";

  private TimeTies() {}

  /** Whether these events, which are sorted by time, have such an instant. */
  static boolean existIn(List<Event> events) {
    return instants(events).stream().anyMatch(TimeTies::isOpen);
  }

  /** Makes the operations overlap. Those invoked at such an instant get a process of their own. */
  static History overlapping(History history) {
    List<Event> events = history.eventsWithClaims();
    int nextProcess = events.stream().mapToInt(Event::process).max().orElse(0) + 1;
    Map<Integer, Integer> processes = new HashMap<>();
    HistoryBuilder builder = new HistoryBuilder();
    for (List<Event> instant : instants(events)) {
      boolean open = isOpen(instant);
      List<Event> renumbered = new ArrayList<>();
      for (Event event : instant) {
        if (event.type() == EventType.INVOKE) {
          processes.put(event.process(), open ? nextProcess++ : event.process());
        }
        int process = processes.getOrDefault(event.process(), event.process());
        renumbered.add(Copies.unnumbered(event, process));
      }
      if (open) {
        renumbered.sort(Comparator.comparing(event -> event.type() != EventType.INVOKE));
      }
      renumbered.forEach(builder::copy);
    }
    return builder.build();
  }

  private static List<List<Event>> instants(List<Event> events) {
    List<List<Event>> instants = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= events.size(); to++) {
      if (to == events.size() || events.get(to).timeNs() != events.get(from).timeNs()) {
        instants.add(events.subList(from, to));
        from = to;
      }
    }
    return instants;
  }

  private static boolean isOpen(List<Event> instant) {
    Set<Integer> completed = new HashSet<>();
    Set<Integer> continued = new HashSet<>();
    for (Event event : instant) {
      if (event.type() != EventType.INVOKE) {
        completed.add(event.process());
      } else if (completed.contains(event.process())) {
        continued.add(event.process());
      }
    }
    return continued.size() > 1 && instant.getFirst().timeNs() != Event.NO_TIME;
  }
}
