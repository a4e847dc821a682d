package io.quorate.fabric.cause;

import io.quorate.fabric.trace.RecordedLabels;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What was so at a step, and makes it wrong, although the step alone does not show it. */
final class Circumstances {
  private final EventGraph graph;
  private final Suspects suspects;
  private final CausalStep step;

  Circumstances(EventGraph graph, Suspects suspects, CausalStep step) {
    this.graph = graph;
    this.suspects = suspects;
    this.step = step;
  }

  /**
   * The end of the sentence about the step; may be empty.
   *
   * @param leaseNs how long the group's leases last
   */
  String remark(long leaseNs) {
    List<String> against =
        nonEmpty(
            Stream.of(
                lease(leaseNs),
                rival(),
                ownVote(),
                promisedWithoutVote(),
                olderVote(),
                repeated(),
                fromBeforeRestart()));
    List<String> before =
        fromBeforeRestart().isEmpty()
            ? nonEmpty(suspects.nodes().stream().map(this::breakInState))
            : List.of();
    return (against.isEmpty() ? "" : ", although " + Words.list(against))
        + (before.isEmpty() ? "" : "; before that, " + Words.list(before));
  }

  private static List<String> nonEmpty(Stream<String> texts) {
    return texts.filter(each -> !each.isEmpty()).toList();
  }

  /** A lease began before its holder last heard from the member that granted it. */
  private String lease(long leaseNs) {
    if (leaseNs == 0 || !step.has(Occurrence::reliesOnLease)) {
      return "";
    }
    List<String> expired = new ArrayList<>();
    List<String> passed = new ArrayList<>();
    long latestNs = 0;
    for (String other : suspects.members()) {
      Occurrence heard =
          last(each -> isAtNode(each) && each.isArrival() && each.sender().equals(other));
      double ns = heard == null ? 0 : onClockOf(other, heard.event.timeNs());
      if (heard != null && ns >= leaseNs) {
        latestNs = Math.max(latestNs, heard.event.timeNs());
        expired.add(other);
        passed.add(other + (passed.isEmpty() ? " has counted " : " ") + Words.millis(ns));
      }
    }
    return expired.isEmpty()
        ? ""
        : "that lease of %s has run out by the %s of %s (since %s last heard from there, %s and %s itself %s)"
            .formatted(
                Words.millis((double) leaseNs),
                expired.size() == 1 ? "clock" : "clocks",
                Words.list(expired),
                step.node(),
                String.join(", ", passed),
                step.node(),
                Words.millis(onClockOf(step.node(), latestNs)));
  }

  private double onClockOf(String node, long fromNs) {
    return Clocks.counted(graph, node, fromNs, step);
  }

  /** A member that became leader after the step's node did. */
  private String rival() {
    Occurrence won = last(each -> each.becomes("leader") && each.position < step.start());
    return won == null || isAtNode(won) || !step.roleBefore().equals("leader")
        ? ""
        : won.node() + " has become leader at " + Words.seconds(won.event.timeNs());
  }

  /** The answer that wins an election says nothing of what its sender has stored in the slot. */
  private String promisedWithoutVote() {
    Occurrence answer = step.first().origin;
    if (answer == null || !step.becomes("leader")) {
      return "";
    }
    Occurrence stored = lastWrite(answer.node(), answer.position);
    return stored == null || mayReport(answer, stored.event.slot())
        ? ""
        : "%s has stored %s, of which its %s says nothing"
            .formatted(stored.node(), stored.record(), answer.type());
  }

  private static boolean mayReport(Occurrence answer, long slot) {
    return RecordedLabels.mayHide(answer.label(), slot)
        || RecordedLabels.votes(answer.label()).stream().anyMatch(vote -> vote.slot() == slot);
  }

  /** What a new leader has stored in the slot itself. */
  private String ownVote() {
    Occurrence stored = step.becomes("leader") ? lastWrite(step.node(), step.start()) : null;
    return stored == null ? "" : step.node() + " itself has stored " + stored.record();
  }

  /** A member takes its own vote for the decision, on a message of another ballot. */
  private String olderVote() {
    String ballot = step.first().event.ballot();
    Occurrence stored = lastWrite(step.node(), step.start());
    boolean isOlder =
        stored != null
            && !ballot.isEmpty()
            && stored.writes(RecordedLabels.Stored.VOTE)
            && RecordedLabels.votes(stored.record()).stream()
                .noneMatch(vote -> vote.ballot().equals(ballot))
            && step.has(each ->
                each.isWrite()
                    && each.event.slot() == stored.event.slot()
                    && RecordedLabels.isOwnVote(each.record()));
    return stored != null && isOlder ? "its own is the " + stored.record() : "";
  }

  /** The step's message, which is not one that is sent regularly, has arrived before. */
  private String repeated() {
    Occurrence origin = step.first().origin;
    Occurrence earlier =
        origin == null || !suspects.touches(origin)
            ? null
            : last(each ->
                isAtNode(each)
                    && each.isArrival()
                    && each.position < step.start()
                    && each.origin != null
                    && each.origin.node().equals(origin.node())
                    && each.origin.event.text().equals(origin.event.text()));
    return earlier == null
        ? ""
        : "it had the same message already at " + Words.seconds(earlier.event.timeNs());
  }

  /** The step's message was under way while its sender or its receiver restarted. */
  private String fromBeforeRestart() {
    Occurrence origin = step.first().origin;
    if (origin == null) {
      return "";
    }
    Occurrence restart =
        last(each -> each.restarts() && (isAtNode(each) || each.node().equals(origin.node())));
    return restart == null || restart.position < origin.position
        ? ""
        : "that message left at %s, before %s restarted"
            .formatted(Words.seconds(origin.event.timeNs()), restart.node());
  }

  private @Nullable Occurrence lastWrite(String node, int before) {
    return last(each ->
        each.isWrite()
            && suspects.touches(each)
            && each.node().equals(node)
            && each.position < before);
  }

  /** The last time that a node's state came from elsewhere than the log's next slot. */
  private String breakInState(String node) {
    Occurrence found = last(each -> each.node().equals(node) && each.replacesState());
    if (found == null || step.events.contains(found)) {
      return "";
    }
    return node + found.replacement();
  }

  /** Who has written what about a slot; empty if nobody has. */
  static String records(EventGraph graph, List<String> members, long slot) {
    Map<String, Map<String, String>> byMember = new LinkedHashMap<>();
    members.forEach(member -> byMember.put(member, new LinkedHashMap<>()));
    for (Occurrence each : graph.events()) {
      if (each.isWrite() && each.event.slot() == slot && !each.hasSlotAsBound()) {
        byMember
            .computeIfAbsent(each.node(), _ -> new LinkedHashMap<>())
            .put(each.record().split(" ", 2)[0], each.record());
      }
    }
    Map<String, List<String>> alike = new LinkedHashMap<>();
    byMember.forEach((member, records) ->
        alike
            .computeIfAbsent(String.join(", ", records.values()), _ -> new ArrayList<>())
            .add(member));
    return alike.keySet().stream().allMatch(String::isEmpty)
        ? ""
        : alike.entrySet().stream()
            .map(each ->
                Words.list(each.getValue())
                    + ": "
                    + (each.getKey().isEmpty() ? "nothing" : each.getKey()))
            .collect(Collectors.joining("; ", "Written about slot " + slot + " by ", "."));
  }

  private boolean isAtNode(Occurrence each) {
    return each.node().equals(step.node());
  }

  private @Nullable Occurrence last(Predicate<Occurrence> test) {
    return graph.events().reversed().stream()
        .filter(each -> each.position <= step.last().position && test.test(each))
        .findFirst()
        .orElse(null);
  }
}
