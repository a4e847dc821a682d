package io.quorate.fabric.cause;

import io.quorate.check.history.History;
import io.quorate.fabric.trace.TraceEvent;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;

/** Finds the names that a timeline has for the processes of a history, such as {@code c1.0}. */
public final class ClientNames {

  /** The senders of the requests at each time, which are logged in the order of the operations. */
  private final Map<Long, ArrayDeque<String>> senders = new LinkedHashMap<>();

  public void add(TraceEvent event) {
    if (event.kind() == TraceEvent.Kind.REQUEST && !Narration.isOfNode(event)) {
      senders
          .computeIfAbsent(event.timeNs(), _ -> new ArrayDeque<>(1))
          .add(event.requestName().split(" ", 2)[0]);
    }
  }

  /**
   * Call once for each history, after the last event. A process whose name is in doubt has none.
   */
  public Map<Integer, String> of(History history) {
    Map<Integer, String> names = new LinkedHashMap<>();
    for (int id = 0; id < history.size(); id++) {
      ArrayDeque<String> atThatTime = senders.get(history.operation(id).invokedNs());
      if (atThatTime != null && !atThatTime.isEmpty()) {
        names.merge(
            history.processOf(id),
            atThatTime.remove(),
            (one, other) -> one.equals(other) ? one : "");
      }
    }
    names.values().removeIf(String::isEmpty);
    return names;
  }
}
