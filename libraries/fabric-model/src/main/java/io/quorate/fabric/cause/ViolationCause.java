package io.quorate.fabric.cause;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.breach.Invariant.Evidence;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the cause of a violated invariant, an exception or a lack of progress. */
final class ViolationCause {
  private static final int SLOTS_MAX = 3;

  /** With the summary and a heading, they fit in ten lines. */
  private static final int KEY_STEPS_MAX = 6;

  private static final int FACTS_MAX = 4;

  private final SavedRun run;
  private final Violation violation;
  private final Invariant invariant;
  private final boolean besidePaxos;
  private final Suspects suspects;
  private final boolean isAtTheEnd;
  private final EventGraph graph;
  private final Tallies tallies;

  private ViolationCause(SavedRun run) {
    this.run = run;
    this.violation = run.violations().getFirst();
    this.invariant = Invariant.named(violation.invariant());
    Fabric fabric = run.fabric();
    this.besidePaxos = fabric != null && fabric.hasPaxos() && invariant.isShownBy(Evidence.NETWORK);
    this.suspects = besidePaxos ? Suspects.none(null, 0, violation.timeNs()) : Suspects.of(run);
    // Corrupt snapshots are counted at the end, unless a member has restored one.
    this.isAtTheEnd =
        invariant.name().isEmpty()
            || invariant.isShownBy(Evidence.FINAL_STATE)
            || (invariant.equals(Invariant.SNAPSHOTS_ARE_WHOLE) && suspects.nodes().isEmpty());
    this.graph = EventGraph.read(run, suspects);
    this.tallies = new Tallies(fabric, graph, suspects);
  }

  static Cause of(SavedRun run) {
    return new ViolationCause(run).cause();
  }

  private Cause cause() {
    String what = what();
    if (!besidePaxos && run.subjects() == null) {
      ViolationText.addRequests(what, suspects);
    }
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
    Blame blame = blame(steps, culprit);
    List<CausalStep> key = keySteps(blame, culprit);
    String rule = withRule(Words.ofViolation(withHostNames(what), suspects.members()));
    SavedRun.CheckedHistory history = history();
    return new Cause(
        Cause.summary(
            rule, FaultSentence.of(run.neededFaults(), graph), sentence(blame, narration)),
        rule,
        violation.timeNs(),
        slot(what),
        "",
        history == null ? "" : history.file(),
        history == null
            ? List.of()
            : new Requests(history.history(), graph).operations(suspects.requests()),
        events(Stream.concat(told.stream(), key.stream()).toList()),
        blame == null ? List.of() : sentences(key, blame, narration),
        withEnd(told.stream().map(narration::sentence).toList()),
        withEnd(Outline.of(told, standingOut(blame, culprit), narration)));
  }

  /** What was seen, after the rule's name and what it demands. */
  private String withRule(String what) {
    String demand = invariant.demand().isEmpty() ? "" : " (" + invariant.demand() + ")";
    return invariant.name().isEmpty() ? what : invariant.name() + demand + ": " + what;
  }

  /** What was seen, preferably as the timeline has it. */
  private String what() {
    String prefix = TraceEvent.violation(0, violation.invariant(), "").text();
    TraceEvent noted = graph.violation();
    return noted != null && noted.text().startsWith(prefix)
        ? noted.text().substring(prefix.length())
        : violation.what();
  }

  /** The page knows a client by its host's name, and not by address and port. */
  private String withHostNames(String what) {
    Fabric fabric = run.fabric();
    String text = what;
    for (Host host : fabric == null ? List.<Host>of() : fabric.hosts()) {
      String endpoint = "^" + Pattern.quote(Ipv4Address.format(host.ipv4())) + ":\\d+";
      text = text.replaceFirst(endpoint, Matcher.quoteReplacement(host.name()));
    }
    return text;
  }

  private boolean isOfProgress() {
    return invariant.isShownBy(Evidence.STALL);
  }

  /** The suspects also have the slots next to those that the violation names. */
  private long slot(String what) {
    return suspects.slots().stream()
        .filter(slot -> Pattern.compile("\\bslot " + slot + "\\b").matcher(what).find())
        .findFirst()
        .or(() -> suspects.slots().stream().findFirst())
        .orElse(TraceEvent.NO_SLOT);
  }

  private SavedRun.@Nullable CheckedHistory history() {
    return run.histories().stream()
        .filter(each -> suspects.group() == 0 || each.group() == suspects.group())
        .findFirst()
        .orElse(null);
  }

  private @Nullable Blame blame(List<CausalStep> steps, @Nullable CausalStep culprit) {
    Diagnosis diagnosis = new Diagnosis(steps, graph, suspects, hosts());
    // A live run's problems have no name, and no time of their own.
    if (besidePaxos || violation.invariant().isEmpty()) {
      return null;
    }
    return (isOfProgress() ? diagnosis.ofStall() : diagnosis.ofStep(culprit, leaseNs()))
        .orElse(null);
  }

  /** The hosts that the violation names or, if it is about answers, all. */
  private Set<String> hosts() {
    boolean isOfAnswers = invariant.isShownBy(Evidence.ALL_HOSTS);
    return tallies.hosts().stream()
        .map(Host::name)
        .filter(host -> isOfAnswers || suspects.nodes().contains(host))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private long leaseNs() {
    PaxosGroup group = Suspects.group(run.fabric(), suspects.group());
    return group == null ? 0 : group.reads().lease().ticks() * group.tickNs();
  }

  private static String sentence(@Nullable Blame blame, Narration narration) {
    if (blame == null) {
      return "";
    }
    String step =
        narration
            .standingAlone(blame.step())
            .text()
            .replaceFirst("^On a timer", "on a timer")
            .replaceFirst("\\.$", "");
    String time = Words.seconds(blame.step().timeNs());
    return "%s %s: %s%s.".formatted(blame.lead(), time, step, blame.remark());
  }

  private static Set<CausalStep> standingOut(@Nullable Blame blame, @Nullable CausalStep culprit) {
    return Stream.of(blame == null ? null : blame.step(), culprit)
        .flatMap(Stream::ofNullable)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** The most telling steps besides the blamed one, in their order. */
  private List<CausalStep> keySteps(@Nullable Blame blame, @Nullable CausalStep culprit) {
    if (blame == null) {
      return List.of();
    }
    return Stream.concat(blame.evidence().stream(), Stream.ofNullable(culprit))
        .filter(step -> !step.equals(blame.step()))
        .distinct()
        .limit(KEY_STEPS_MAX - facts(blame).size())
        .sorted(Comparator.comparingInt(step -> step.last().position))
        .toList();
  }

  private List<Cause.Sentence> sentences(List<CausalStep> key, Blame blame, Narration narration) {
    List<Cause.Sentence> sentences = new ArrayList<>();
    key.forEach(step -> sentences.add(narration.standingAlone(step)));
    Stream.concat(facts(blame).stream(), Stream.of(end()))
        .filter(each -> !each.isEmpty())
        .distinct()
        .limit(KEY_STEPS_MAX - key.size())
        .forEach(each -> sentences.add(new Cause.Sentence(violation.timeNs(), each, List.of())));
    return sentences;
  }

  /** What no single step shows. */
  private List<String> facts(Blame blame) {
    Facts facts = new Facts(graph, suspects, tallies, invariant, blame.step());
    List<String> telling = isOfProgress() ? facts.ofStall() : facts.ofStep(leaseNs(), hosts());
    return Stream.concat(telling.stream(), Stream.of(standing(blame)))
        .filter(each -> !each.isEmpty())
        .map(each -> Words.ofStep(each, suspects.members()))
        .limit(FACTS_MAX)
        .toList();
  }

  /** Where the members stand: with their progress, or else with the slot of the blamed step. */
  private String standing(Blame blame) {
    if (isOfProgress()) {
      return end();
    }
    Stream<Long> ofStep = Stream.of(blame.step().last().event.slot());
    return Stream.concat(ofStep, List.copyOf(suspects.slots()).reversed().stream())
        .filter(suspects.slots()::contains)
        .map(slot -> Circumstances.records(graph, suspects.members(), slot))
        .filter(each -> !each.isEmpty())
        .findFirst()
        .orElse("");
  }

  private String end() {
    String members = Narration.members(graph, suspects.members());
    return members.isEmpty() ? "" : "In the end, " + members + ".";
  }

  private List<Cause.Sentence> withEnd(List<Cause.Sentence> story) {
    List<Cause.Sentence> whole = new ArrayList<>(story);
    if (!end().isEmpty()) {
      whole.add(new Cause.Sentence(violation.timeNs(), end(), List.of()));
    }
    return whole;
  }

  /** The event at which the violation was noticed, if one was recorded at that time. */
  private @Nullable Occurrence lastEvent() {
    if (besidePaxos || isOfProgress() || isAtTheEnd) {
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
      if (last.hasSlotAsBound() && last.event.slot() > 0) {
        suspects.slots().add(last.event.slot() - 1);
      }
    }
    if (invariant.equals(Invariant.LIVENESS)) {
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
