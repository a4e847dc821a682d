package io.quorate.check.guess;

import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryBuilder;
import io.quorate.check.history.Rekeyed;
import io.quorate.check.history.TimeOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Sorts the events of a history by their timestamps. */
public final class TimeSort {
  private TimeSort() {}

  /** Returns null if no event is stamped earlier than its predecessor. */
  public static @Nullable TimeOrder of(History given) {
    List<Event> events = given.events();
    long[] times = new long[events.size()];
    Map<Integer, Long> latest = new HashMap<>();
    long before = Event.NO_TIME;
    int stepBack = 0;
    for (int place = 0; place < times.length; place++) {
      Event event = events.get(place);
      long timeNs = event.timeNs() == Event.NO_TIME ? before : event.timeNs();
      times[place] = latest.merge(event.process(), timeNs, Math::max);
      if (stepBack == 0 && times[place] < before) {
        stepBack = (int) Math.max(place, event.index());
      }
      before = times[place];
    }
    return stepBack == 0 ? null : new TimeOrder(sorted(given, events, times), stepBack);
  }

  private static History sorted(History given, List<Event> events, long[] times) {
    HistoryBuilder builder = new HistoryBuilder();
    builder.setCompletionsAlone(given.isOfCompletionsAlone());
    List<Event> sorted = places(events, times).stream().map(events::get).toList();
    sorted.forEach(builder::copy);
    builder.setTimeTies(TimeTies.existIn(sorted));
    List<Rekeyed> variants = new ArrayList<>();
    for (Rekeyed variant : given.rekeyed()) {
      TimeOrder order = TimeOrder.of(variant.history());
      variants.add(order == null ? variant : new Rekeyed(variant.field(), order.history()));
    }
    return builder.build().withRekeyed(variants);
  }

  /** Sorts event positions by time, breaking ties so that operations overlap where possible. */
  static List<Integer> places(List<Event> events, long[] times) {
    Map<Long, Map<Integer, Deque<Integer>>> byTime = new TreeMap<>();
    for (int place = 0; place < times.length; place++) {
      byTime
          .computeIfAbsent(times[place], time -> new LinkedHashMap<>())
          .computeIfAbsent(events.get(place).process(), process -> new ArrayDeque<>())
          .add(place);
    }
    List<Integer> order = new ArrayList<>(times.length);
    for (Map<Integer, Deque<Integer>> atOnce : byTime.values()) {
      int before;
      do {
        before = order.size();
        for (Deque<Integer> client : atOnce.values()) {
          if (!client.isEmpty() && invokes(events, client)) {
            order.add(client.remove());
          }
        }
        for (Deque<Integer> client : atOnce.values()) {
          if (client.size() > 1 && !invokes(events, client)) {
            order.add(client.remove());
          }
        }
      } while (order.size() > before);
      atOnce.values().forEach(order::addAll);
    }
    return order;
  }

  private static boolean invokes(List<Event> events, Deque<Integer> client) {
    return events.get(client.element()).type() == EventType.INVOKE;
  }
}
