package io.quorate.check.command;

import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Maelstrom's standard workloads, as far as one of the models can judge them. */
final class Maelstrom {
  private static final Map<String, String> MODELS =
      new TreeMap<>(
          Map.of(
              "broadcast", "set-full",
              "g-set", "set-full",
              "g-counter", "jepsen-counter",
              "pn-counter", "jepsen-counter",
              "lin-kv", "cas-register",
              "txn-list-append", "list-append",
              "txn-rw-register", "rw-register"));

  private Maelstrom() {}

  static List<String> workloads() {
    return List.copyOf(MODELS.keySet());
  }

  /** The model for a workload; any other name stands for itself. */
  static String model(String name) {
    return MODELS.getOrDefault(name, name);
  }

  /** The history as the model must see it, if the user has named a workload. */
  static History prepared(History history, @Nullable String name) {
    return isCounter(name) ? withFinalReads(history) : history;
  }

  static boolean isCounter(@Nullable String name) {
    return "g-counter".equals(name) || "pn-counter".equals(name);
  }

  /**
   * These counters converge in the end, so other reads count as failed. A read is final if it is
   * the last operation of its process, and begins after all additions have ended.
   */
  private static History withFinalReads(History history) {
    List<Event> events = history.eventsWithClaims();
    Map<Integer, Integer> lastInvocations = new HashMap<>();
    int lastAdd = -1;
    for (int at = 0; at < events.size(); at++) {
      Event event = events.get(at);
      if (event.type() == EventType.INVOKE) {
        lastInvocations.put(event.process(), at);
      }
      lastAdd = event.f().equals("read") ? lastAdd : at;
    }
    HistoryBuilder builder = new HistoryBuilder();
    for (int at = 0; at < events.size(); at++) {
      Event event = events.get(at);
      int invokedAt = lastInvocations.getOrDefault(event.process(), -1);
      boolean isFinal = invokedAt > lastAdd && invokedAt < at;
      boolean isDropped = event.type() == EventType.OK && event.f().equals("read") && !isFinal;
      builder.copy(isDropped ? failed(event) : event);
    }
    return builder.build();
  }

  private static Event failed(Event read) {
    return new Event(
        EventType.FAIL,
        read.process(),
        read.f(),
        read.key(),
        null,
        null,
        read.timeNs(),
        read.index());
  }
}
