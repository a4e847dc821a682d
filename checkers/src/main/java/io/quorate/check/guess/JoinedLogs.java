package io.quorate.check.guess;

import io.quorate.check.guess.ReorderBuffer.SourceEvent;
import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.MalformedHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/**
 * Merges the events of several clients' logs by their times. Each log numbers its own processes and
 * events, so a number in two logs stands for two processes, and indexes order only their own log.
 */
final class JoinedLogs {
  private final Map<EventSequence, String> files = new LinkedHashMap<>();
  private final Set<Integer> taken = new HashSet<>();

  /** The processes of the present log, by the numbers that it gives them. */
  private final Map<Integer, Integer> processes = new HashMap<>();

  private int spare;

  boolean isEmpty() {
    return files.isEmpty();
  }

  /** Returns the sequence that takes the next log's events. */
  EventSequence begin(String file) {
    EventSequence events = new EventSequence(file);
    files.put(events, file);
    processes.clear();
    return events;
  }

  /** A process keeps its number unless another one has taken it. */
  int process(int written) {
    return processes.computeIfAbsent(written, this::take);
  }

  private int take(int wanted) {
    int number = wanted;
    while (!taken.add(number)) {
      number = spare++;
    }
    return number;
  }

  void replaceTimes(LongUnaryOperator correction) {
    files.keySet().forEach(each -> each.replaceTimes(correction));
  }

  /** Returns the clients' events of all logs, together with those of whole operations. */
  List<SourceEvent> byTime(List<SourceEvent> ofRecords) {
    List<SourceEvent> all = new ArrayList<>(ofRecords);
    files.forEach((events, file) -> all.addAll(timed(events.inOrder(), file)));
    List<Event> events = all.stream().map(SourceEvent::event).toList();
    Map<Integer, Long> latest = new HashMap<>();
    long[] timesNs = new long[events.size()];
    for (int place = 0; place < timesNs.length; place++) {
      Event event = events.get(place);
      timesNs[place] = latest.merge(event.process(), event.timeNs(), Math::max);
    }
    return TimeSort.places(events, timesNs).stream().map(all::get).toList();
  }

  /** A crashed operation stays open for ever, so its end needs no time. */
  private static List<SourceEvent> timed(List<SourceEvent> log, String file) {
    List<SourceEvent> timed = new ArrayList<>();
    for (SourceEvent each : log) {
      Event event = each.event();
      if (each.isOfClient()) {
        if (event.timeNs() == Event.NO_TIME && event.type() != EventType.INFO) {
          throw new MalformedHistory(
              file,
              each.line(),
              "an event without a time; to be joined, all events need times from one clock");
        }
        timed.add(each.as(Copies.unnumbered(event, event.process())));
      }
    }
    return timed;
  }
}
