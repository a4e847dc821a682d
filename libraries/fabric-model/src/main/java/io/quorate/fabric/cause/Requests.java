package io.quorate.fabric.cause;

import io.quorate.check.history.History;
import io.quorate.fabric.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Matches the operations of a history with the requests of a timeline. */
final class Requests {
  /** The events of one request; {@code executed} is the first delivery. */
  static final class Request {
    final Occurrence sent;
    @Nullable Occurrence executed;
    @Nullable Occurrence answered;

    private Request(Occurrence sent) {
      this.sent = sent;
    }
  }

  private final History history;
  private final Map<Long, List<Request>> byTime = new LinkedHashMap<>();

  Requests(History history, EventGraph graph) {
    this.history = history;
    Map<String, Request> byName = new LinkedHashMap<>();
    for (Occurrence each : graph.events()) {
      if (each.kind() == Kind.REQUEST) {
        Request request = new Request(each);
        byName.put(each.event.requestName(), request);
        byTime.computeIfAbsent(each.event.timeNs(), _ -> new ArrayList<>()).add(request);
      } else if (each.kind() == Kind.DELIVERED || each.kind() == Kind.REPLY) {
        Request request = byName.get(each.event.requestName());
        if (request != null && each.kind() == Kind.REPLY) {
          request.answered = each;
        } else if (request != null && request.executed == null) {
          request.executed = each;
        }
      }
    }
  }

  /** Requests are logged in the order of their operations. */
  @Nullable Request of(int id) {
    long timeNs = history.operation(id).invokedNs();
    List<Request> sameTime = byTime.getOrDefault(timeNs, List.of());
    int rank = 0;
    while (rank < Math.min(id, sameTime.size())
        && history.operation(id - rank - 1).invokedNs() == timeNs) {
      rank++;
    }
    return rank < sameTime.size() ? sameTime.get(rank) : null;
  }

  /** The ids of the operations whose requests have these names. */
  List<Integer> operations(Set<String> names) {
    return IntStream.range(0, history.size())
        .filter(id -> {
          Request request = of(id);
          return request != null && names.contains(request.sent.event.requestName());
        })
        .boxed()
        .toList();
  }
}
