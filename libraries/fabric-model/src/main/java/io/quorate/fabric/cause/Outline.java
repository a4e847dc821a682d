package io.quorate.fabric.cause;

import io.quorate.fabric.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells a story with one line for each routine exchange, such as a request or an election. */
final class Outline {
  private static final int NAMED_MAX = 3;

  private final Narration narration;
  private final List<Cause.Sentence> lines = new ArrayList<>();
  private final List<CausalStep> exchange = new ArrayList<>();

  private Outline(Narration narration) {
    this.narration = narration;
  }

  /** Faults, and the steps that are to stand out, keep their own sentences. */
  static List<Cause.Sentence> of(
      List<CausalStep> story, Set<CausalStep> standingOut, Narration narration) {
    Outline outline = new Outline(narration);
    for (CausalStep step : story) {
      boolean isRoutine = isRoutine(step) && !standingOut.contains(step);
      if (!isRoutine || outline.beginsAnother(step)) {
        outline.endExchange();
      }
      outline.exchange.add(step);
      if (!isRoutine) {
        outline.endExchange();
      }
    }
    outline.endExchange();
    return outline.lines;
  }

  private static boolean isRoutine(CausalStep step) {
    return !step.node().isEmpty()
        && !step.has(Kind.FAULT)
        && !step.has(Kind.CONFIGURATION)
        && !step.has(Occurrence::replacesState)
        && step.first().kind() != Kind.NOTE
        && step.first().mishap().isEmpty();
  }

  private boolean beginsAnother(CausalStep step) {
    return step.first().kind() == Kind.REQUEST
        || step.becomes("candidate")
        || (!exchange.isEmpty() && exchange.getLast().becomes("leader"));
  }

  private void endExchange() {
    if (exchange.size() == 1) {
      lines.add(narration.sentence(exchange.getFirst()));
    } else if (!exchange.isEmpty()) {
      List<Occurrence> events = exchange.stream().flatMap(step -> step.events.stream()).toList();
      lines.add(
          new Cause.Sentence(
              exchange.getFirst().timeNs(),
              narration.named(String.join("; ", clauses(events))) + ".",
              events.stream().map(each -> each.position).sorted().toList()));
    }
    exchange.clear();
  }

  private List<String> clauses(List<Occurrence> events) {
    List<String> clauses = new ArrayList<>();
    events.stream()
        .filter(each -> each.kind() == Kind.REQUEST)
        .forEach(each -> clauses.add(Narration.atClient(each.event)));
    clauses.add(messages(events));
    Map<String, Occurrence> lastChanges = new LinkedHashMap<>();
    events.stream()
        .filter(each -> each.kind() == Kind.STATE && each.changesRole())
        .forEach(each -> lastChanges.put(each.node(), each));
    lastChanges.forEach((node, change) -> clauses.add(node + " " + Narration.state(change)));
    clauses.addAll(deliveries(events));
    events.stream()
        .filter(each -> each.kind() == Kind.REPLY)
        .limit(NAMED_MAX)
        .forEach(each -> clauses.add(Narration.atClient(each.event).replaceFirst("^The", "the")));
    return clauses;
  }

  /** Who took part, the types of their messages, and how many were lost. */
  private String messages(List<Occurrence> events) {
    Set<String> types = new LinkedHashSet<>();
    Set<String> nodes = new LinkedHashSet<>();
    int lost = 0;
    for (Occurrence each : events) {
      if (each.kind() == Kind.SEND || each.kind() == Kind.RECEIVE) {
        types.add(each.type());
        nodes.add(each.node());
        lost += each.hops.stream().anyMatch(hop -> hop.kind() == Kind.DROP) ? 1 : 0;
      }
    }
    List<String> sorted = nodes.stream().sorted().toList();
    return types.isEmpty()
        ? exchange.size() + " steps without messages"
        : "%s %s %s (%s steps%s)"
            .formatted(
                Words.list(sorted),
                sorted.size() == 1 ? "handles" : "exchange",
                Words.list(List.copyOf(types)),
                exchange.size(),
                lost == 0 ? "" : ", " + lost + " with a loss");
  }

  private static List<String> deliveries(List<Occurrence> events) {
    Map<String, Set<String>> byValue = new LinkedHashMap<>();
    events.stream()
        .filter(each -> each.kind() == Kind.DELIVERED)
        .forEach(each ->
            byValue
                .computeIfAbsent(Narration.delivery(each.event), _ -> new LinkedHashSet<>())
                .add(each.node()));
    List<String> clauses = new ArrayList<>();
    byValue.forEach((what, nodes) ->
        clauses.add(
            Words.list(List.copyOf(nodes))
                + " "
                + (nodes.size() == 1
                    ? what
                    : what.replaceFirst("^delivers", "deliver")
                        .replaceFirst("^applies", "apply"))));
    if (clauses.size() > NAMED_MAX) {
      int more = clauses.size() - NAMED_MAX;
      clauses.subList(0, more).clear();
      clauses.addFirst(more + " deliveries are not shown");
    }
    return clauses;
  }
}
