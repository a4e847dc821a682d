package io.quorate.fabric.cause;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds the cause of a violated invariant, an exception or a lack of progress. */
final class ViolationCause {
  /** These are checked when the time is up, so no single step breaks them. */
  private static final List<String> AT_THE_END =
      List.of("", "liveness", "convergence", "snapshots are whole", "loss of memory is reported");

  /** These are about ordinary hosts and their apps, so no step of Paxos leads to them. */
  private static final List<String> OF_THE_NETWORK =
      List.of(
          "expect",
          "expect after healing",
          "unique addresses",
          "no forwarding loop",
          "isolation",
          "no needless flooding",
          "no app fails",
          "tables converge");

  private static final int SLOTS_MAX = 3;

  private final Violation violation;
  private final boolean besidePaxos;
  private final Suspects suspects;
  private final EventGraph graph;

  private ViolationCause(SavedRun run, Violation violation) {
    this.violation = violation;
    Fabric fabric = run.fabric();
    this.besidePaxos =
        fabric != null && fabric.hasPaxos() && OF_THE_NETWORK.contains(violation.invariant());
    this.suspects =
        besidePaxos ? Suspects.none(null, 0, violation.timeNs()) : Suspects.of(fabric, violation);
    this.graph = EventGraph.read(run, suspects);
  }

  static Cause of(SavedRun run, Violation violation) {
    return new ViolationCause(run, violation).cause();
  }

  private Cause cause() {
    Occurrence last = lastEvent();
    if (last != null) {
      suspects.nodes().add(last.node());
    } else if (suspects.nodes().isEmpty()) {
      suspects.nodes().addAll(suspects.members());
    }
    findSlots(last);
    List<CausalStep> steps = CausalStep.of(graph.past(this::isRoot));
    CausalStep culprit =
        steps.reversed().stream().filter(each -> each.last().equals(last)).findFirst().orElse(null);
    findRequests();
    List<CausalStep> told = Relevance.choose(steps, suspects, culprit, Cause.SENTENCES_MAX - 1);
    Narration narration = new Narration(suspects, !graph.states().isEmpty());
    List<Cause.Sentence> story = new ArrayList<>(told.stream().map(narration::sentence).toList());
    String members = Narration.members(graph, suspects.members());
    if (!members.isEmpty()) {
      story.add(new Cause.Sentence(violation.timeNs(), "In the end, " + members + ".", List.of()));
    }
    long slot = suspects.slots().stream().findFirst().orElse(TraceEvent.NO_SLOT);
    return new Cause(
        Rules.broken(violation), violation.timeNs(), slot, "", "", List.of(), events(told), story);
  }

  /** The event at which the violation was noticed, if one was recorded at that time. */
  private @Nullable Occurrence lastEvent() {
    if (besidePaxos || AT_THE_END.contains(violation.invariant())) {
      return null;
    }
    return graph.events().reversed().stream()
        .takeWhile(each -> each.event.timeNs() == violation.timeNs())
        .filter(each -> each.isLocal() && !each.node().isEmpty())
        .findFirst()
        .orElse(null);
  }

  /** Rules compare what different members decided, though neither may have heard of the other. */
  private boolean isRoot(Occurrence each) {
    return suspects.nodes().contains(each.node())
        || (each.kind() != Kind.RECEIVE && suspects.touches(each));
  }

  /** If no slot is named, takes the named requests', the last event's, or the group's next. */
  private void findSlots(@Nullable Occurrence last) {
    int room = suspects.slots().isEmpty() ? SLOTS_MAX : 0;
    graph.events().stream()
        .filter(suspects::hasRequestOf)
        .map(each -> each.event.slot())
        .filter(slot -> slot != TraceEvent.NO_SLOT)
        .distinct()
        .limit(room)
        .forEach(suspects.slots()::add);
    boolean hasSlot = last != null && last.event.slot() != TraceEvent.NO_SLOT;
    if (last != null && hasSlot && (suspects.slots().isEmpty() || last.kind() == Kind.DELIVERED)) {
      suspects.slots().add(last.event.slot());
    }
    if (violation.invariant().equals("liveness")) {
      graph.nextSlots().values().stream().max(Long::compare).ifPresent(suspects.slots()::add);
    }
    if (last != null && suspects.requests().isEmpty()) {
      last.requests().stream().limit(SLOTS_MAX).forEach(suspects.requests()::add);
    }
  }

  private void findRequests() {
    graph.events().stream()
        .filter(each -> suspects.slots().contains(each.event.slot()))
        .flatMap(each -> each.requests().stream().limit(1))
        .distinct()
        .limit(SLOTS_MAX)
        .toList()
        .forEach(suspects.requests()::add);
  }

  /** The steps' events, and the whole way of each message that they send or receive. */
  private static List<Integer> events(List<CausalStep> steps) {
    Set<Integer> positions = new TreeSet<>();
    for (CausalStep step : steps) {
      for (Occurrence each : step.events) {
        positions.add(each.position);
        each.hops.forEach(hop -> positions.add(hop.position));
        if (each.origin != null) {
          each.origin.hops.stream()
              .filter(hop -> hop.event.detail().to().equals(each.node()))
              .forEach(hop -> positions.add(hop.position));
        }
      }
    }
    return List.copyOf(positions);
  }
}
