package io.quorate.fabric.cause;

import io.quorate.fabric.trace.PaxosLabels;
import io.quorate.fabric.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the steps of a causal past that a short story tells. It knows no protocol: it goes by
 * slots, requests, roles, and which step led to which.
 */
final class Relevance {
  /** Why a step is told, the strongest reason first. Among equals, later steps are preferred. */
  private enum Reason {
    /** The step in which the rule broke, and those that led directly to it. */
    BREAKS_THE_RULE,
    DECIDES_THE_SLOT,
    /** It gave a node the role in which it acted on the slot. */
    GIVES_THE_ROLE,
    STOPS_OR_STARTS_A_NODE,
    /** A suspect hears of the slot or acts on it. */
    INVOLVES_A_SUSPECT,
    TOUCHES_THE_SLOT,
    CHANGES_THE_FABRIC,
    CHANGES_A_SUSPECT,
    /** The last message of its type from or to a suspect. */
    LAST_OF_ITS_KIND,
    CHANGES_A_ROLE,
    REPEATS,
    EARLIER_FAULT
  }

  private static final int CHAIN_STEPS = 3;
  private static final int KINDS_MAX = 8;
  private static final int LAST_STEPS = 4;

  private final List<CausalStep> steps;
  private final Suspects suspects;
  private final Map<Integer, Reason> reasons = new LinkedHashMap<>();

  private Relevance(List<CausalStep> steps, Suspects suspects) {
    this.steps = steps;
    this.suspects = suspects;
  }

  /**
   * Returns at most {@code count} steps, in their order.
   *
   * @param culprit the step in which the failure showed, if there is one
   */
  static List<CausalStep> choose(
      List<CausalStep> steps, Suspects suspects, @Nullable CausalStep culprit, int count) {
    Relevance relevance = new Relevance(steps, suspects);
    relevance.markTouching();
    long startNs =
        steps.stream().filter(relevance::acts).findFirst().map(CausalStep::timeNs).orElse(0L);
    suspects.nodes().forEach(node -> relevance.markSuspect(node, startNs));
    relevance.markSurroundings(startNs);
    relevance.dropRepeats();
    relevance.markRoles(culprit);
    relevance.markChain(culprit, Reason.BREAKS_THE_RULE, CHAIN_STEPS);
    return relevance.best(count);
  }

  private List<CausalStep> best(int count) {
    return steps.reversed().stream()
        .filter(step -> reasons.containsKey(step.last().position))
        .sorted(Comparator.comparing(step -> reasons.get(step.last().position)))
        .limit(count)
        .sorted(Comparator.comparingInt(step -> step.last().position))
        .toList();
  }

  private void mark(CausalStep step, Reason reason) {
    reasons.merge(step.last().position, reason, (a, b) -> a.compareTo(b) <= 0 ? a : b);
  }

  private void markChain(@Nullable CausalStep last, Reason reason, int length) {
    CausalStep step = last;
    for (int i = 0; step != null && i < length; i++, step = step.parent) {
      mark(step, reason);
    }
  }

  private boolean acts(CausalStep step) {
    return step.has(each -> each.kind() != Kind.RECEIVE && suspects.touches(each));
  }

  private boolean isSuspect(CausalStep step) {
    return suspects.nodes().contains(step.node());
  }

  private void markTouching() {
    for (CausalStep step : steps) {
      boolean decides =
          step.has(each ->
              suspects.touches(each)
                  && (each.kind() == Kind.CHOSEN
                      || (each.kind() == Kind.DELIVERED && isSuspect(step))));
      if (decides) {
        mark(step, Reason.DECIDES_THE_SLOT);
      } else if (acts(step) || hears(step)) {
        if (isSuspect(step) || step.events.size() > 1 || step.first().kind() != Kind.RECEIVE) {
          mark(step, isSuspect(step) ? Reason.INVOLVES_A_SUSPECT : Reason.TOUCHES_THE_SLOT);
        }
      }
    }
  }

  private boolean hears(CausalStep step) {
    return step.first().event.slot() >= 0 && suspects.touches(step.first());
  }

  private void markSuspect(String node, long startNs) {
    List<CausalStep> own =
        steps.reversed().stream().filter(step -> step.node().equals(node)).toList();
    markLast(own, step -> step.has(Kind.FAULT), Reason.STOPS_OR_STARTS_A_NODE);
    markLast(own, Relevance::changesState, Reason.CHANGES_A_SUSPECT);
    long faultNs =
        own.stream()
            .filter(step -> step.has(Kind.FAULT))
            .findFirst()
            .map(CausalStep::timeNs)
            .orElse(startNs);
    Set<String> seen = new LinkedHashSet<>();
    own.stream()
        .filter(step -> step.timeNs() >= Math.min(startNs, faultNs) || isNearEnd(step))
        .filter(step -> seen.addAll(kinds(step)))
        .limit(KINDS_MAX)
        .forEach(step -> mark(step, Reason.LAST_OF_ITS_KIND));
  }

  /** True in the last tenth of the time before the failure. */
  private boolean isNearEnd(CausalStep step) {
    return step.timeNs() >= suspects.timeNs() - suspects.timeNs() / 10;
  }

  private static List<String> kinds(CausalStep step) {
    return step.events.stream()
        .filter(each -> each.kind() != Kind.STATE && each.kind() != Kind.TIMER && !each.isSync())
        .map(each -> each.kind() + each.type() + (each.origin == null ? "" : each.sender()))
        .toList();
  }

  private static boolean changesState(CausalStep step) {
    return step.has(each ->
        switch (each.kind()) {
          case STATE -> !each.formerRole.isEmpty();
          case NOTE ->
              each.event.ballot().isEmpty() && !each.event.text().startsWith(PaxosLabels.BY_LEASE);
          case DELIVERED -> each.type().equals("installed") || each.type().equals("applies");
          default -> false;
        });
  }

  private void markLast(List<CausalStep> latestFirst, Predicate<CausalStep> test, Reason reason) {
    latestFirst.stream().filter(test).limit(LAST_STEPS).forEach(step -> mark(step, reason));
  }

  /** Marks the faults and elections since the first step on the slot, and some before it. */
  private void markSurroundings(long startNs) {
    Map<String, CausalStep> lasting = new LinkedHashMap<>();
    List<CausalStep> earlier = new ArrayList<>();
    for (CausalStep step : steps) {
      boolean isFault = step.has(Kind.FAULT) || step.has(Kind.CONFIGURATION);
      if (step.timeNs() < startNs && isFault) {
        earlier.add(step);
        noteLasting(lasting, step);
      } else if (isFault) {
        boolean ofNode = !step.node().isEmpty() && step.has(Kind.FAULT);
        mark(step, ofNode ? Reason.STOPS_OR_STARTS_A_NODE : Reason.CHANGES_THE_FABRIC);
      } else if (step.timeNs() >= startNs && step.has(Occurrence::changesRole)) {
        mark(step, Reason.CHANGES_A_ROLE);
      }
    }
    lasting.values().forEach(step -> mark(step, Reason.CHANGES_THE_FABRIC));
    markLast(earlier.reversed(), _ -> true, Reason.EARLIER_FAULT);
  }

  private static void noteLasting(Map<String, CausalStep> lasting, CausalStep step) {
    String text = step.first().event.text();
    if (text.startsWith(Narration.OVER)) {
      lasting.remove(text.substring(Narration.OVER.length()));
    } else if (text.equals("crashed") || text.equals("paused")) {
      lasting.put(step.node(), step);
    } else if (text.equals("restarted") || text.equals("resumed")) {
      lasting.remove(step.node());
    } else {
      lasting.put(step.first().kind() == Kind.FAULT ? text : "configuration", step);
    }
  }

  /** Of steps that do the same, tells the first and perhaps the last. */
  private void dropRepeats() {
    Map<String, List<CausalStep>> alike = new LinkedHashMap<>();
    for (CausalStep step : steps) {
      if (reasons.containsKey(step.last().position) && !step.has(Kind.FAULT)) {
        alike.computeIfAbsent(step.pattern(), _ -> new ArrayList<>()).add(step);
      }
    }
    for (List<CausalStep> same : alike.values()) {
      if (same.size() > 1) {
        same.stream().skip(1).forEach(step -> reasons.remove(step.last().position));
        mark(same.getLast(), Reason.REPEATS);
        same.getFirst().repeats = same.size() - 2;
      }
    }
  }

  /** Marks how each node got the role in which it sent something about the slot. */
  private void markRoles(@Nullable CausalStep culprit) {
    Map<String, Election> latest = new LinkedHashMap<>();
    Map<String, List<CausalStep>> arrivals = new LinkedHashMap<>();
    for (CausalStep step : steps) {
      if (step.first().kind() == Kind.RECEIVE) {
        arrivals.computeIfAbsent(step.node(), _ -> new ArrayList<>()).add(step);
      }
      if (step.has(Occurrence::changesRole)) {
        latest.put(step.node(), new Election(step, arrivals.remove(step.node())));
      }
      boolean matters = step.equals(culprit) || acts(step);
      Election election = matters ? latest.remove(step.node()) : null;
      if (election != null) {
        markElection(election);
      }
    }
  }

  /** A change of role, and the messages that reached the node in its former role. */
  private record Election(CausalStep result, @Nullable List<CausalStep> arrivals) {}

  private void markElection(Election election) {
    CausalStep result = election.result();
    if (!result.has(
            each ->
                each.formerRole.equals("candidate")
                    || each.kind() == Kind.ELECTION
                    || each.followsItself)
        || result.has(each -> each.event.detail().role().equals("follower"))) {
      mark(result, Reason.CHANGES_A_ROLE);
      return;
    }
    markChain(result, Reason.GIVES_THE_ROLE, CHAIN_STEPS);
    if (election.arrivals() != null) {
      election.arrivals().reversed().stream()
          .filter(step -> step.first().type().equals(result.first().type()))
          .limit(LAST_STEPS)
          .forEach(step -> markChain(step.parent, Reason.GIVES_THE_ROLE, 2));
    }
  }
}
