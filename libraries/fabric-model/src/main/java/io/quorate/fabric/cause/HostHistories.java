package io.quorate.fabric.cause;

import io.quorate.fabric.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Sets the faults of service hosts beside what their switches made of them. */
final class HostHistories {
  private static final int EVENTS_MAX = 4;
  private static final int GROUPS_MAX = 3;

  private HostHistories() {}

  /** Hosts with the same history are told together; empty if nothing has happened to any. */
  static String of(EventGraph graph, Set<String> hosts) {
    Map<String, List<String>> byHistory = new LinkedHashMap<>();
    for (String host : hosts) {
      String history = history(graph, host);
      if (!history.isEmpty()) {
        byHistory.computeIfAbsent(history, _ -> new ArrayList<>()).add(host);
      }
    }
    String told =
        byHistory.entrySet().stream()
            .limit(GROUPS_MAX)
            .map(each -> Words.list(each.getValue()) + ": " + each.getKey() + ".")
            .collect(Collectors.joining(" "));
    List<String> others =
        byHistory.values().stream().skip(GROUPS_MAX).flatMap(List::stream).toList();
    return others.isEmpty() ? told : told + " Not shown: " + Words.list(others) + ".";
  }

  private static String history(EventGraph graph, String host) {
    Occurrence emptied =
        graph.last(each ->
            each.kind() == Kind.FAULT
                && each.node().equals(host)
                && each.type().matches("crash|reboot"));
    List<String> notes =
        graph.all(each -> each.kind() == Kind.NOTE && each.type().equals(host)).stream()
            .filter(each -> emptied == null || each.position > emptied.position)
            .map(each -> "'" + each.event.text().substring(host.length()).strip() + "'")
            .toList();
    String noted =
        String.join(", then ", notes.subList(Math.max(0, notes.size() - EVENTS_MAX), notes.size()));
    if (emptied == null) {
      return notes.isEmpty() ? "" : "the switch last noted " + noted;
    }
    String since = notes.size() > EVENTS_MAX ? "last noted " : "noted only ";
    return "the server lost all its state in a %s, after %s; since then the switch has %s"
        .formatted(
            emptied.type(),
            deliveredBefore(graph, emptied),
            notes.isEmpty() ? "noted nothing about it" : since + noted);
  }

  private static String deliveredBefore(EventGraph graph, Occurrence fault) {
    Occurrence last =
        graph.last(each -> each.kind() == Kind.DELIVERED && each.position < fault.position);
    return last == null ? "no delivery" : "the delivery of slot " + last.event.slot();
  }
}
