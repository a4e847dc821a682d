package io.quorate.fabric.cause;

import io.quorate.fabric.trace.TraceEvent;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses, for the rule that broke, the facts that no single step shows. */
final class Facts {
  /** These are broken at the client's edge. */
  private static final List<String> OF_REPLIES = List.of("right answers", "answered once");

  /** These are broken by a member that takes a slot for decided. */
  private static final List<String> OF_LEARNING =
      List.of("delivered when chosen", "stored what was delivered", "agreement", "delivery order");

  /** These depend on what a member remembers of earlier requests. */
  private static final List<String> OF_SESSIONS =
      List.of("exactly once", "equal execution", "sessions kept");

  /** These are broken by the last of several messages that belong together. */
  private static final List<String> OF_SERIES =
      List.of(
          "snapshots are whole",
          "silent until recovered",
          "recovery from a consistent set",
          "recovered what was told");

  private final EventGraph graph;
  private final Suspects suspects;
  private final Tallies tallies;
  private final Traffic traffic;
  private final String rule;
  private final CausalStep step;

  /** Takes the name of the rule, and the step that is blamed for breaking it. */
  Facts(EventGraph graph, Suspects suspects, Tallies tallies, String rule, CausalStep step) {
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
        graph.last(
            each ->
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
    boolean isThrown = rule.endsWith("nothing is thrown");
    Optional<EarlierVotes> votes =
        EarlierVotes.of(graph, suspects, step).filter(_ -> rule.equals("chosen stays chosen"));
    String read = new Confirmations(graph, step, leaseNs).text();
    String request = request();
    return nonEmpty(
        Stream.of(
            HostHistories.of(graph, hosts),
            OF_REPLIES.contains(rule) ? tallies.replies() : "",
            rule.equals("validity") ? traffic.damage() : "",
            votes.map(EarlierVotes::text).orElse(""),
            rule.endsWith("reads") ? read : "",
            OF_LEARNING.contains(rule) ? heard() : "",
            OF_SERIES.contains(rule) ? traffic.ofSameType(step) : "",
            (isThrown || OF_SESSIONS.contains(rule)) && !request.isEmpty()
                ? traffic.ofRequest(request)
                : "",
            disk(votes.map(EarlierVotes::asked).orElse(List.of()), isThrown),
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
  private String disk(List<String> voters, boolean isThrown) {
    if (rule.equals("stored first") || (isThrown && step.restarts())) {
      return Restarts.written(graph, step.node());
    }
    boolean isOfMemory =
        isThrown
            || rule.startsWith("equal ")
            || Stream.of(
                    "promise",
                    "pledge",
                    "exactly once",
                    "delivery order",
                    "one value a ballot",
                    "hosts follow the log",
                    "no vote after a lost disk")
                .anyMatch(rule::equals);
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
