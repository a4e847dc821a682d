package io.quorate.fabric.cause;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.breach.Invariant.Evidence;
import io.quorate.fabric.trace.TraceEvent;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses, for the rule that broke, the facts that no single step shows. */
final class Facts {
  private final EventGraph graph;
  private final Suspects suspects;
  private final Tallies tallies;
  private final Traffic traffic;
  private final Invariant rule;
  private final CausalStep step;

  /** Takes the rule, and the step that is blamed for breaking it. */
  Facts(EventGraph graph, Suspects suspects, Tallies tallies, Invariant rule, CausalStep step) {
    this.graph = graph;
    this.suspects = suspects;
    this.tallies = tallies;
    this.traffic = new Traffic(graph, suspects);
    this.rule = rule;
    this.step = step;
  }

  /** For a lack of progress, the most telling first. */
  List<String> ofStall() {
    Occurrence asked =
        graph.last(each ->
            each.isArrival()
                && suspects.members().contains(each.node())
                && suspects.isOfNamedRequest(each));
    Stream<String> nodes =
        Stream.concat(
            Stream.of(asked == null ? step.node() : asked.node()), graph.slowest().stream());
    return nonEmpty(
        Stream.concat(
            Stream.of(tallies.replies(), traffic.ofOpenSlot()),
            nodes.distinct().map(node -> traffic.since(node, step))));
  }

  /** For a rule that a step broke, the most telling first; {@code hosts} may be involved. */
  List<String> ofStep(long leaseNs, Set<String> hosts) {

    Optional<EarlierVotes> votes =
        EarlierVotes.of(graph, suspects, step).filter(_ -> rule.isShownBy(Evidence.EARLIER_VOTES));
    String read = new Confirmations(graph, step, leaseNs).text();
    String request = request();
    return nonEmpty(
        Stream.of(
            HostHistories.of(graph, hosts),
            rule.isShownBy(Evidence.REPLIES) ? tallies.replies() : "",
            rule.isShownBy(Evidence.DAMAGE) ? traffic.damage() : "",
            votes.map(EarlierVotes::text).orElse(""),
            rule.isShownBy(Evidence.CONFIRMATIONS) ? read : "",
            rule.isShownBy(Evidence.LEARNING) ? heard() : "",
            rule.isShownBy(Evidence.SERIES) ? traffic.ofSameType(step) : "",
            rule.isShownBy(Evidence.SESSIONS) && !request.isEmpty()
                ? traffic.ofRequest(request)
                : "",
            disk(votes.map(EarlierVotes::asked).orElse(List.of())),
            read.isEmpty() ? tallies.election(step) : ""));
  }

  private String request() {
    return Stream.concat(suspects.namedRequests().stream(), step.last().requests().stream())
        .findFirst()
        .orElse("");
  }

  private String heard() {
    long slot = step.last().event.slot();
    return slot == TraceEvent.NO_SLOT ? "" : traffic.aboutSlot(step.node(), slot);
  }

  /** The disk of a member whose memory is in question. */
  private String disk(List<String> voters) {
    if (rule.isShownBy(Evidence.WRITES)
        || (rule.equals(Invariant.NOTHING_THROWN) && step.restarts())) {
      return Restarts.written(graph, step.node());
    }
    boolean isOfMemory = rule.isShownBy(Evidence.MEMORY);
    Occurrence differs = graph.last(Occurrence::notesAnotherState);
    Stream<String> nodes =
        isOfMemory ? Stream.of(differs == null ? step.node() : differs.node()) : voters.stream();
    return nodes
        .map(node -> Restarts.last(graph, node))
        .filter(each -> !each.isEmpty())
        .findFirst()
        .orElse("");
  }

  private static List<String> nonEmpty(Stream<String> texts) {
    return texts.filter(each -> !each.isEmpty()).toList();
  }
}
