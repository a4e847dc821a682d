package io.quorate.fabric.cause;

import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceEvent.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A timeline up to a failure, ordered by Lamport's "happened before": events at one node follow
 * each other, and an arrival follows its message's departure. All work is linear in the events.
 */
final class EventGraph {
  /** Before this many events, only faults, elections and the suspects' events are kept. */
  private static final int RECENT_MAX = 300_000;

  private static final int IN_FLIGHT_MAX = 100_000;

  /** A message at a node, from where it is forwarded in the same nanosecond. */
  private record Waypoint(
      String node, long timeNs, String from, String to, String type, long slot, String request) {
    Waypoint(String node, long timeNs, String to, Occurrence frame) {
      this(
          node,
          timeNs,
          frame.event.detail().from(),
          to,
          frame.type(),
          frame.event.slot(),
          frame.event.detail().request());
    }
  }

  /** Messages that look alike at a waypoint, and how many have left for each receiver. */
  private record Departures(List<Occurrence> origins, Map<String, Integer> left) {
    Occurrence next(Occurrence hop) {
      int step = hop.mishap().contains("second copy") ? 0 : 1;
      int count = left.merge(hop.event.detail().to(), step, Integer::sum);
      return origins.get(Math.clamp(count - 1L, 0, origins.size() - 1));
    }
  }

  private final Suspects suspects;
  private final List<Occurrence> events = new ArrayList<>();
  private final ArrayDeque<Occurrence> recent = new ArrayDeque<>();
  private final LinkedHashMap<Waypoint, Departures> inFlight = new LinkedHashMap<>();
  private final Map<String, Occurrence> states = new LinkedHashMap<>();
  private final Map<String, Long> nextSlots = new LinkedHashMap<>();
  private final Set<String> down = new LinkedHashSet<>();

  /** The frames that wait at each paused switch. */
  private final Map<String, List<Occurrence>> paused = new LinkedHashMap<>();

  private @Nullable TraceEvent violation;
  private boolean hasFrames;
  private boolean isOver;

  /** True if the timeline is so long that its first events are left out. */
  boolean isCut;

  private EventGraph(Suspects suspects) {
    this.suspects = suspects;
  }

  /** Reads the suspects' group up to their time or the first violation. */
  static EventGraph read(SavedRun run, Suspects suspects) {
    EventGraph graph = new EventGraph(suspects);
    run.forEachEvent(graph::add);
    graph.events.addAll(graph.recent);
    return graph;
  }

  private void add(TraceEvent event, int position) {
    if (violation == null && event.isViolation()) {
      violation = event;
    }
    isOver |= event.isViolation() || event.timeNs() > suspects.timeNs();
    if (isOver) {
      return;
    }
    Occurrence next = new Occurrence(event, position);
    link(next);
    if (suspects.isOfOtherGroup((next.origin == null ? next : next.origin).event)) {
      return;
    }
    track(next);
    recent.add(next);
    if (recent.size() > RECENT_MAX) {
      isCut = true;
      Occurrence old = recent.remove();
      if (old.kind() == Kind.FAULT
          || old.changesRole()
          || suspects.touches(old)
          || suspects.hasRequestOf(old)) {
        events.add(old);
      }
    }
  }

  private void link(Occurrence frame) {
    TraceEvent event = frame.event;
    if (event.kind() == Kind.SEND) {
      arrive(frame, frame, event.timeNs());
    } else if (event.kind().isFrame()) {
      hasFrames = true;
      String left = event.kind() == Kind.RECEIVE ? event.peer() : event.node();
      long sentNs = event.detail().sentNs();
      Departures toAll = inFlight.get(new Waypoint(left, sentNs, "", frame));
      Departures found =
          inFlight.getOrDefault(new Waypoint(left, sentNs, event.detail().to(), frame), toAll);
      if (found != null) {
        frame.origin = found.next(frame);
        frame.origin.hops.add(frame);
        forward(frame, event.timeNs());
      }
    }
  }

  private void forward(Occurrence hop, long timeNs) {
    List<Occurrence> waiting = paused.get(hop.node());
    if (hop.kind() == Kind.DROP || hop.origin == null || hop.isArrival()) {
      return;
    }
    if (waiting == null) {
      arrive(hop, hop.origin, timeNs);
    } else if (waiting.size() < IN_FLIGHT_MAX) {
      waiting.add(hop);
    }
  }

  private void arrive(Occurrence frame, Occurrence origin, long timeNs) {
    inFlight
        .computeIfAbsent(
            new Waypoint(frame.node(), timeNs, frame.event.detail().to(), frame),
            _ -> new Departures(new ArrayList<>(1), new LinkedHashMap<>()))
        .origins()
        .add(origin);
    if (inFlight.size() > IN_FLIGHT_MAX) {
      inFlight.pollFirstEntry();
    }
  }

  private void track(Occurrence next) {
    TraceEvent event = next.event;
    switch (event.kind()) {
      case RECEIVE -> next.isIgnored = down.contains(event.node());
      case DELIVERED -> {
        if (event.slot() != TraceEvent.NO_SLOT) {
          nextSlots.put(event.node(), event.slot() + (next.type().equals("installed") ? 0 : 1));
        }
      }
      case STATE -> {
        Occurrence former = states.put(event.node(), next);
        next.formerRole = former == null ? "" : former.event.detail().role();
      }
      case NOTE -> {
        String itself = "trusts node " + (suspects.members().indexOf(event.node()) + 1);
        next.followsItself = states.isEmpty() && event.text().equals(itself);
      }
      case FAULT -> trackCondition(event);
      default -> {}
    }
    next.state = states.get(event.node());
  }

  private void trackCondition(TraceEvent event) {
    String node = event.node();
    String text = event.text();
    if (text.equals("crashed") || text.startsWith("starts ")) {
      states.remove(node);
      nextSlots.remove(node);
    }
    switch (text) {
      case "crashed" -> {
        down.add(node);
        paused.remove(node);
      }
      case "restarted" -> down.remove(node);
      case "paused" -> paused.put(node, new ArrayList<>());
      case "resumed" ->
          Objects.requireNonNullElse(paused.remove(node), List.<Occurrence>of())
              .forEach(hop -> forward(hop, event.timeNs()));
      default -> {}
    }
  }

  /** The timeline's note of the first violation, which has requests by their names. */
  @Nullable TraceEvent violation() {
    return violation;
  }

  List<Occurrence> events() {
    return events;
  }

  /** The events that pass a test, in order. */
  List<Occurrence> all(Predicate<Occurrence> test) {
    return events.stream().filter(test).toList();
  }

  @Nullable Occurrence last(Predicate<Occurrence> test) {
    return events.reversed().stream().filter(test).findFirst().orElse(null);
  }

  /** The last state event of each member that is up. */
  Map<String, Occurrence> states() {
    return states;
  }

  /** The slot that each member delivers next, if it has delivered one since it started. */
  Map<String, Long> nextSlots() {
    return nextSlots;
  }

  /** The running member that is furthest behind the others, if any is. */
  Optional<String> slowest() {
    long most = nextSlots.values().stream().reduce(0L, Math::max);
    return nextSlots.keySet().stream()
        .filter(member -> nextSlots.getOrDefault(member, most) < most && !down.contains(member))
        .min(Comparator.comparing(nextSlots::get));
  }

  Set<String> down() {
    return down;
  }

  /**
   * Returns the local events that happened before one of the roots, the roots, and the faults of
   * the fabric. A timeline without frames shows no order between nodes, so all its events count.
   */
  List<Occurrence> past(Predicate<Occurrence> isRoot) {
    Map<String, Integer> frontier = new LinkedHashMap<>();
    Set<String> requests = new LinkedHashSet<>();
    List<Occurrence> past = new ArrayList<>();
    for (Occurrence each : events.reversed()) {
      boolean isRequest = each.kind() == Kind.REQUEST || each.kind() == Kind.RETRY;
      boolean counts =
          !hasFrames
              || each.kind() == Kind.FAULT
              || each.node().isEmpty()
              || each.position <= frontier.getOrDefault(each.node(), -1)
              || (isRequest && requests.contains(each.event.requestName()))
              || isRoot.test(each);
      if (counts && each.isLocal()) {
        past.add(each);
        requests.addAll(each.requests());
        if (each.kind() != Kind.FAULT) {
          frontier.merge(each.node(), each.position, Math::max);
        }
        if (each.origin != null) {
          frontier.merge(each.origin.node(), each.origin.position, Math::max);
        } else if (each.kind() == Kind.RECEIVE && each.requests().isEmpty()) {
          frontier.merge(each.event.peer(), each.position, Math::max);
        }
      }
    }
    return List.copyOf(past.reversed());
  }
}
