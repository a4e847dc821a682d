package io.quorate.fabric.cause;

import io.quorate.fabric.trace.RecordedLabels;
import io.quorate.fabric.trace.TraceEvent.Kind;
import io.quorate.paxos.wire.EtherType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Sums up messages that only together show what a member knew. A text may be empty. */
final class Traffic {
  private static final int LISTED_MAX = 5;

  private final EventGraph graph;
  private final Suspects suspects;

  Traffic(EventGraph graph, Suspects suspects) {
    this.graph = graph;
    this.suspects = suspects;
  }

  /** All that a node has heard about a slot. */
  String aboutSlot(String node, long slot) {
    List<String> heard =
        graph
            .all(each -> each.reaches(node) && each.event.slot() == slot && !each.hasSlotAsBound())
            .stream()
            .filter(each -> each.origin != null)
            .map(each -> each.label() + " from " + each.sender())
            .toList();
    return heard.isEmpty()
        ? ""
        : "All that %s has received about slot %s: %s.".formatted(node, slot, counted(heard));
  }

  /** What became of the last proposal for the first slot that no member has delivered. */
  String ofOpenSlot() {
    long slot = graph.nextSlots().values().stream().reduce(0L, Math::max);
    List<Occurrence> proposals =
        graph.all(each -> each.sends(EtherType.ACCEPT) && each.event.slot() == slot);
    if (proposals.isEmpty()) {
      return "";
    }
    Occurrence last = proposals.getLast();
    long times = proposals.stream().filter(each -> each.label().equals(last.label())).count();
    List<String> fates =
        last.hops.stream()
            .filter(each -> each.kind() == Kind.DROP || each.isArrival())
            .map(each ->
                each.kind() == Kind.DROP ? "lost: " + each.mishap() : "reached " + each.node())
            .toList();
    return "No member delivers slot %s. %s sent %s %s at %s (%s), and nobody has proposed for that slot since."
        .formatted(
            slot,
            last.node(),
            last.label(),
            times == 1 ? "only once," : times + " times, last",
            last.time(),
            fates.isEmpty() ? "reached nobody" : counted(fates));
  }

  /** The last messages of the type that begins a step, with those that did not arrive. */
  String ofSameType(CausalStep step) {
    Occurrence first = step.first();
    List<Occurrence> hops =
        graph.all(each ->
            each.origin != null
                && each.type().equals(first.type())
                && (each.reaches(step.node())
                    || (each.kind() == Kind.DROP && each.event.detail().to().equals(step.node()))));
    if (!first.isArrival() || hops.size() < 2) {
      return "";
    }
    return hops.stream()
        .skip(Math.max(0, hops.size() - LISTED_MAX))
        .map(each ->
            "%s from %s%s"
                .formatted(
                    each.label(),
                    each.sender(),
                    each.kind() == Kind.DROP ? " was lost" : " arrived at " + each.time()))
        .collect(Collectors.joining("; ", "The last such messages for " + step.node() + ": ", "."));
  }

  /** The last frame that arrived damaged, preferably one with a suspect request. */
  String damage() {
    Predicate<Occurrence> isDamaged =
        each -> each.kind() == Kind.RECEIVE && each.mishap().contains(RecordedLabels.DAMAGED);
    Occurrence own = graph.last(isDamaged.and(suspects::hasRequestOf));
    Occurrence found = own == null ? graph.last(isDamaged) : own;
    return found == null
        ? ""
        : "At %s a damaged frame arrived at %s from %s: %s."
            .formatted(found.time(), found.node(), found.event.peer(), found.event.text());
  }

  /** What members have done with a request, and the slots in which they met its client last. */
  String ofRequest(String request) {
    Map<String, List<String>> fates = new LinkedHashMap<>();
    String client = request.substring(0, request.indexOf(' ') + 1);
    for (Occurrence each : graph.all(each -> each.kind() == Kind.DELIVERED)) {
      if (each.requests().stream().anyMatch(name -> name.startsWith(client))) {
        fates
            .computeIfAbsent(
                Narration.delivery(each.event).replaceFirst("^delivers ", ""),
                _ -> new ArrayList<>())
            .add(each.node());
      }
    }
    List<String> all = List.copyOf(fates.keySet());
    List<String> shown =
        all.stream()
            .filter(each ->
                (each + " ").contains("= " + request + " ") || all.indexOf(each) >= all.size() - 3)
            .map(each ->
                "%s (%s)"
                    .formatted(
                        each,
                        Words.list(
                            fates.getOrDefault(each, List.of()).stream().distinct().toList())))
            .toList();
    return shown.isEmpty()
        ? ""
        : "Deliveries of %s and of its client's latest requests: %s."
            .formatted(
                request,
                String.join(
                    "; ", shown.subList(Math.max(0, shown.size() - LISTED_MAX), shown.size())));
  }

  /** What a node has received and sent since the last fault or a step, whichever came later. */
  String since(String node, CausalStep step) {
    Occurrence fault = graph.last(each -> each.kind() == Kind.FAULT);
    Occurrence from = fault != null && fault.position > step.last().position ? fault : step.last();
    List<Occurrence> own =
        graph.all(each -> each.position > from.position && each.node().equals(node));
    List<Occurrence> received = own.stream().filter(each -> each.reaches(node)).toList();
    List<Occurrence> sent = own.stream().filter(each -> each.kind() == Kind.SEND).toList();
    return own.isEmpty()
        ? ""
        : "Since %s, %s has received %s; it has sent %s."
            .formatted(from.time(), node, byType(received), byType(sent));
  }

  /** The latest message of each type stands for the others. */
  private static String byType(List<Occurrence> frames) {
    Map<String, List<Occurrence>> types = new LinkedHashMap<>();
    frames.forEach(each -> types.computeIfAbsent(each.type(), _ -> new ArrayList<>()).add(each));
    List<String> parts =
        types.values().stream()
            .map(each ->
                each.size() == 1
                    ? each.getLast().label()
                    : "%s %s (last: %s)"
                        .formatted(each.size(), each.getLast().type(), last(each.getLast())))
            .toList();
    return parts.isEmpty() ? "nothing" : "only " + Words.list(parts);
  }

  private static String last(Occurrence frame) {
    String content =
        frame.label().substring(Math.min(frame.label().length(), frame.type().length())).strip();
    boolean isBare = frame.origin == null && frame.kind() != Kind.SEND;
    return (isBare ? frame.event.requestName() : content) + " at " + frame.time();
  }

  private static String counted(List<String> items) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    items.forEach(each -> counts.merge(each, 1, Integer::sum));
    return counts.entrySet().stream()
        .map(each ->
            each.getKey() + (each.getValue() == 1 ? "" : " (" + each.getValue() + " times)"))
        .collect(Collectors.joining("; "));
  }
}
