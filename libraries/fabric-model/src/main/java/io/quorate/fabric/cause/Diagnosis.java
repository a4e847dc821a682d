package io.quorate.fabric.cause;

import io.quorate.fabric.trace.TraceEvent.Kind;
import io.quorate.paxos.wire.EtherType;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the step at which a run that broke an invariant went wrong, and the steps that show it. */
final class Diagnosis {
  private static final int EXCHANGES_MAX = 2;

  private final List<CausalStep> steps;
  private final EventGraph graph;
  private final Suspects suspects;
  private final Set<String> hosts;

  /** Takes the names of the service's hosts that may be involved. */
  Diagnosis(List<CausalStep> steps, EventGraph graph, Suspects suspects, Set<String> hosts) {
    this.hosts = hosts;
    this.steps = steps;
    this.graph = graph;
    this.suspects = suspects;
  }

  /**
   * For a rule that one step broke.
   *
   * @param noticed the step at which it was noticed; null if that was at no member
   * @param leaseNs how long the group's leases last
   */
  Optional<Blame> ofStep(@Nullable CausalStep noticed, long leaseNs) {
    if (noticed == null) {
      return last(step -> isSuspect(step) && (step.has(Kind.DELIVERED) || writes(step)))
          .or(() -> last(step -> isSuspect(step) && !step.has(Kind.FAULT)))
          .or(() -> last(this::writes))
          .map(step -> direct("It has gone wrong by", step, leaseNs));
    }
    // What a sync makes durable was decided when it was written.
    boolean isOnlyASync = !noticed.has(each -> !each.isSync() && each.kind() != Kind.CHOSEN);
    CausalStep culprit = isOnlyASync ? lastAct(noticed.node(), noticed).orElse(noticed) : noticed;
    return lapseBefore(culprit).or(() -> Optional.of(direct("It goes wrong at", culprit, leaseNs)));
  }

  private Blame direct(String lead, CausalStep culprit, long leaseNs) {
    CausalStep cause = culprit.parent;
    Stream<Optional<CausalStep>> evidence =
        Stream.of(
            divergence(),
            divergence().map(step -> step.parent),
            Optional.ofNullable(cause),
            culprit.first().isSync() ? lastWrite(culprit) : Optional.<CausalStep>empty(),
            last(step -> step.has(Kind.FAULT) && hosts.contains(step.node()) && !step.endsAFault()),
            last(step -> step.has(this::isAboutAHost)),
            last(step ->
                step.has(Kind.ELECTION)
                    && step.has(each -> each.sends(EtherType.HANDOVER))
                    && !culprit.has(suspects::touches)),
            last(step -> step.has(each -> each.kind() == Kind.CHOSEN && suspects.touches(each))),
            last(step -> isSuspect(step) && step.has(Occurrence::replacesState)),
            lastAct(culprit.node(), culprit),
            last(step -> isArrivalOfRequest(step, culprit)),
            cause == null ? Optional.empty() : lastAct(cause.node(), cause),
            last(step -> !step.node().equals(culprit.node()) && delivers(step) && isSuspect(step)),
            last(step -> step.has(Kind.CONFIGURATION) && step.node().equals(culprit.node())),
            last(step -> step.has(Kind.CONFIGURATION) && step.has(Kind.DELIVERED)),
            last(step -> step.becomes("leader") && step.has(Kind.ELECTION)),
            last(step -> !step.node().isEmpty() && step.has(Kind.FAULT) && !step.endsAFault()));
    return new Blame(
        lead,
        culprit,
        new Circumstances(graph, suspects, culprit).remark(leaseNs),
        evidence.flatMap(Optional::stream).toList());
  }

  /** If the culprit delivers another value in a slot than some member did before. */
  private Optional<Blame> lapseBefore(CausalStep culprit) {
    Occurrence second = culprit.last();
    long slot = second.event.slot();
    if (second.kind() != Kind.DELIVERED || !suspects.touches(second)) {
      return Optional.empty();
    }
    return steps.stream()
        .filter(
            step -> step.has(each -> each.kind() == Kind.DELIVERED && each.event.slot() == slot))
        .findFirst()
        .filter(first -> !first.equals(culprit))
        .flatMap(first -> Lapses.before(steps, first, culprit, slot));
  }

  /** For a lack of progress: the furthest that the request, or the slowest member, has come. */
  Optional<Blame> ofStall() {
    Set<String> seen = new LinkedHashSet<>();
    Optional<CausalStep> furthest =
        steps.stream()
            .filter(step -> suspects.members().contains(step.node()))
            .filter(step -> step.has(suspects::isOfNamedRequest))
            .filter(step -> seen.add(step.node() + kinds(step)))
            .reduce((_, later) -> later);
    if (furthest.isPresent()) {
      return furthest.map(
          step -> stalled(step, "; nothing new happens to the request after that" + fate()));
    }
    long most = graph.nextSlots().values().stream().reduce(0L, Math::max);
    return graph
        .slowest()
        .flatMap(member -> last(step -> step.node().equals(member) && step.has(Kind.DELIVERED)))
        .map(step -> stalled(step, "; it delivers no more, while others reach slot " + (most - 1)))
        .or(() ->
            last(step -> step.has(Kind.DELIVERED))
                .map(step -> stalled(step, "; no member delivers after that")));
  }

  /** Who has delivered the named request. */
  private String fate() {
    List<String> members =
        graph.events().stream()
            .filter(each -> each.kind() == Kind.DELIVERED && suspects.isOfNamedRequest(each))
            .map(Occurrence::node)
            .distinct()
            .sorted()
            .toList();
    return members.isEmpty()
        ? ", and no member delivers it"
        : ", though it is delivered by " + Words.list(members);
  }

  /** The evidence is the last faults of nodes, and what the members keep doing in the end. */
  private Blame stalled(CausalStep step, String remark) {
    List<CausalStep> evidence = new ArrayList<>();
    divergence().ifPresent(evidence::add);
    last(each -> each.node().equals(step.node()) && each.has(Occurrence::replacesState))
        .ifPresent(evidence::add);
    last(each -> each.has(Kind.FAULT) && !each.node().isEmpty() && !each.endsAFault())
        .ifPresent(evidence::add);
    last(each -> each.has(Kind.NOTE) && each.first().kind() == Kind.NOTE).ifPresent(evidence::add);
    last(each -> each.becomes("leader") && each.has(Kind.ELECTION)).ifPresent(evidence::add);
    Set<String> seen = new LinkedHashSet<>();
    steps.reversed().stream()
        .filter(each -> each.node().equals(step.node()) && each.start() > step.start())
        .filter(each -> !each.has(Kind.FAULT) && seen.add(kinds(each)))
        .limit(EXCHANGES_MAX)
        .forEach(evidence::add);
    for (String other : suspects.members()) {
      last(each -> each.node().equals(other) && each.has(Kind.SEND) && !other.equals(step.node()))
          .ifPresent(evidence::add);
    }
    return new Blame("Progress stops at", step, remark, evidence);
  }

  /** The step since which a member's state has differed from the others'. */
  private Optional<CausalStep> divergence() {
    return last(step -> step.has(Occurrence::notesAnotherState));
  }

  private Optional<CausalStep> lastWrite(CausalStep before) {
    return last(step ->
        step.node().equals(before.node())
            && step.start() < before.start()
            && step.has(Occurrence::isWrite));
  }

  private static String kinds(CausalStep step) {
    return step.events.stream()
        .filter(each -> each.kind().isFrame() || each.kind() == Kind.DELIVERED)
        .map(each -> each.kind() + each.type())
        .distinct()
        .toList()
        .toString();
  }

  /** True if a client's request, which the culprit is about, reaches the culprit's node. */
  private static boolean isArrivalOfRequest(CausalStep step, CausalStep culprit) {
    Occurrence first = step.first();
    return first.kind() == Kind.RECEIVE
        && first.origin == null
        && first.node().equals(culprit.node())
        && culprit.last().requests().stream().anyMatch(first.requests()::contains);
  }

  private boolean isAboutAHost(Occurrence each) {
    return each.kind() == Kind.NOTE
        && Stream.of(each.event.text().split("[^\\w-]+", -1)).anyMatch(hosts::contains);
  }

  private boolean isSuspect(CausalStep step) {
    return suspects.nodes().contains(step.node());
  }

  private boolean writes(CausalStep step) {
    return step.has(each -> each.isWrite() && suspects.touches(each));
  }

  private boolean delivers(CausalStep step) {
    return step.has(each -> each.kind() == Kind.DELIVERED && suspects.touches(each));
  }

  /** What a node last did about the suspects' slots, before a step. */
  private Optional<CausalStep> lastAct(String node, CausalStep before) {
    return last(step ->
        step.node().equals(node)
            && step.start() < before.start()
            && step.has(each -> each.kind() != Kind.RECEIVE && suspects.touches(each)));
  }

  private Optional<CausalStep> last(Predicate<CausalStep> test) {
    return steps.reversed().stream().filter(test).findFirst();
  }
}
