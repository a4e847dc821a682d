package io.quorate.fabric.cause;

import io.quorate.fabric.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What reaches a node, such as a message or a time-out, and what the node then does. */
final class CausalStep {
  /** A write and the sync that soon follows it are one step. */
  private static final long SYNC_NS_MAX = 10_000_000;

  final List<Occurrence> events = new ArrayList<>();

  /** The step that sent this one's message, or wrote what this one's sync covers. */
  @Nullable CausalStep parent;

  /** The number of later steps that do the same, and are not told. */
  int repeats;

  private CausalStep() {}

  /** Groups local events into steps, in the order in which they end. */
  static List<CausalStep> of(List<Occurrence> events) {
    Map<Integer, CausalStep> byLastEvent = new LinkedHashMap<>();
    Map<Integer, CausalStep> senders = new LinkedHashMap<>();
    Map<String, CausalStep> open = new LinkedHashMap<>();
    Map<String, CausalStep> acted = new LinkedHashMap<>();
    for (Occurrence each : withSyncsFirst(events)) {
      CausalStep step = open.get(each.node());
      CausalStep writer = each.isSync() ? acted.get(each.node()) : null;
      if (writer != null && writer.waitsFor(each)) {
        step = writer;
      } else if (step == null || !step.goesOnWith(each)) {
        step = new CausalStep();
        step.parent = each.origin == null ? writer : senders.get(each.origin.position);
      }
      if (!step.events.isEmpty()) {
        byLastEvent.remove(step.last().position);
      }
      step.events.add(each);
      byLastEvent.put(each.position, step);
      open.put(each.node(), step);
      if (each.kind() != Kind.RECEIVE) {
        acted.put(each.node(), step);
      }
      if (each.kind() == Kind.SEND) {
        senders.put(each.position, step);
      }
    }
    return List.copyOf(byLastEvent.values());
  }

  /** A value is recorded as chosen just before the sync that makes its last vote durable. */
  private static List<Occurrence> withSyncsFirst(List<Occurrence> events) {
    List<Occurrence> sorted = new ArrayList<>(events);
    for (int i = 1; i < sorted.size(); i++) {
      for (int at = i;
          at > 0 && sorted.get(at).isSync() && isChosenBy(sorted.get(at - 1), sorted.get(at));
          at--) {
        Collections.swap(sorted, at - 1, at);
      }
    }
    return sorted;
  }

  private static boolean isChosenBy(Occurrence chosen, Occurrence sync) {
    return chosen.kind() == Kind.CHOSEN
        && chosen.node().equals(sync.node())
        && chosen.event.timeNs() == sync.event.timeNs();
  }

  private boolean waitsFor(Occurrence sync) {
    return !sync.event.text().contains(" except ")
        && sync.event.timeNs() - timeNs() <= SYNC_NS_MAX
        && has(each -> each.kind() == Kind.DISK)
        && !has(each -> each.kind() == Kind.SEND || each.kind() == Kind.FAULT || each.isSync());
  }

  private boolean goesOnWith(Occurrence next) {
    boolean follows =
        switch (next.kind()) {
          case RECEIVE, TIMER, REQUEST, RETRY, REPLY -> false;
          case FAULT -> first().kind() == Kind.FAULT;
          case DISK -> !next.isSync();
          case SEND, DROP, CHOSEN, DELIVERED, ELECTION, CONFIGURATION, NOTE, STATE -> true;
        };
    return follows && next.event.timeNs() == timeNs() && !next.node().isEmpty();
  }

  Occurrence first() {
    return events.getFirst();
  }

  Occurrence last() {
    return events.getLast();
  }

  String node() {
    return first().node();
  }

  long timeNs() {
    return last().event.timeNs();
  }

  boolean has(Predicate<Occurrence> test) {
    for (Occurrence each : events) {
      if (test.test(each)) {
        return true;
      }
    }
    return false;
  }

  boolean has(Kind kind) {
    return has(each -> each.kind() == kind);
  }

  /** The position of its first event. */
  int start() {
    return first().position;
  }

  boolean becomes(String role) {
    return has(each -> each.becomes(role));
  }

  boolean restarts() {
    return has(Occurrence::restarts);
  }

  boolean endsAFault() {
    return first().event.text().startsWith(Narration.OVER);
  }

  /** The type of the last message that it sends; empty if none. */
  String lastSent() {
    return events.reversed().stream()
        .filter(each -> each.kind() == Kind.SEND)
        .map(Occurrence::type)
        .findFirst()
        .orElse("");
  }

  String roleBefore() {
    return first().state == null
        ? ""
        : first().state.event.detail().role().toLowerCase(Locale.ROOT);
  }

  String stateBefore() {
    return first().state == null ? "" : first().state.event.detail().state();
  }

  String stateAfter() {
    return last().state == null ? "" : last().state.event.detail().state();
  }

  /** Equal for steps that repeat each other, as heartbeats and retransmissions do. */
  String pattern() {
    StringBuilder pattern = new StringBuilder(node());
    for (Occurrence each : events) {
      boolean isLabelled = each.kind().isFrame() && !each.event.ballot().isEmpty();
      pattern
          .append('\n')
          .append(isLabelled ? each.type() + each.mishap() : each.event.text())
          .append(each.kind() == Kind.RECEIVE ? each.sender() : each.event.peer())
          .append(each.event.slot())
          .append(each.event.ballot())
          .append(each.event.requestName());
    }
    return pattern.toString();
  }
}
