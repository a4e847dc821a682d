package io.quorate.fabric.cause;

import io.quorate.fabric.trace.RecordedLabels;
import io.quorate.fabric.trace.RecordedLabels.Stored;
import io.quorate.fabric.trace.RecordedLabels.Vote;
import io.quorate.paxos.wire.EtherType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says what a Paxos leader was told of the votes that a slot had before its proposal. */
final class EarlierVotes {
  private final EventGraph graph;
  private final Occurrence proposal;
  private final long slot;

  private EarlierVotes(EventGraph graph, Occurrence proposal) {
    this.graph = graph;
    this.proposal = proposal;
    this.slot = proposal.event.slot();
  }

  /** The last ACCEPT that a step sends for one of the suspects' slots. */
  static Optional<EarlierVotes> of(EventGraph graph, Suspects suspects, CausalStep step) {
    return step.events.reversed().stream()
        .filter(each -> each.sends(EtherType.ACCEPT) && suspects.touches(each))
        .findFirst()
        .map(each -> new EarlierVotes(graph, each));
  }

  /** Each member's last vote in another ballot. */
  private Map<String, Occurrence> votes() {
    Map<String, Occurrence> votes = new LinkedHashMap<>();
    for (Occurrence each : graph.all(this::isVote)) {
      votes.merge(
          each.node(), each, (known, next) -> ballot(known).equals(ballot(next)) ? known : next);
    }
    return votes;
  }

  private boolean isVote(Occurrence each) {
    return each.event.slot() == slot
        && each.position < proposal.position
        && (each.sends(EtherType.LEARN) || each.writes(Stored.VOTE))
        && !ballot(each).equals(proposal.event.ballot());
  }

  private static String ballot(Occurrence vote) {
    return RecordedLabels.votes(vote.label()).stream()
        .map(Vote::ballot)
        .findFirst()
        .orElse(vote.event.ballot());
  }

  /** The voters that the leader has relied on: itself, and those whose promise it has. */
  List<String> asked() {
    return votes().keySet().stream()
        .filter(each -> each.equals(proposal.node()) || !pages(each).isEmpty())
        .toList();
  }

  /** Empty if the slot had no votes. */
  String text() {
    Map<String, List<String>> alike = new LinkedHashMap<>();
    votes()
        .forEach((member, vote) ->
            alike
                .computeIfAbsent(" voted in " + ballot(vote) + fate(vote), _ -> new ArrayList<>())
                .add(member));
    return alike.isEmpty()
        ? ""
        : "A new leader must propose the vote of the highest ballot among its quorum's promises. In slot %s, %s."
            .formatted(
                slot,
                alike.entrySet().stream()
                    .map(each -> Words.list(each.getValue()) + each.getKey())
                    .collect(Collectors.joining("; ")));
  }

  private List<Occurrence> pages(String member) {
    return graph.all(each ->
        each.reaches(proposal.node(), EtherType.PROMISE)
            && each.sender().equals(member)
            && each.event.ballot().equals(proposal.event.ballot()));
  }

  private String fate(Occurrence vote) {
    String member = vote.node();
    if (member.equals(proposal.node())) {
      return " and is the leader itself" + Restarts.between(graph, vote, proposal);
    }
    List<Occurrence> pages = pages(member);
    Occurrence sent = pages.isEmpty() ? null : pages.getFirst().origin;
    if (sent == null) {
      return pages.isEmpty() ? ", and the leader has no PROMISE from there" : "";
    }
    if (sent.position < vote.position) {
      return " at %s, after its PROMISE of %s had left at %s%s"
          .formatted(
              vote.time(),
              proposal.event.ballot(),
              sent.time(),
              Restarts.between(graph, sent, vote));
    }
    return report(pages) + Restarts.between(graph, vote, sent);
  }

  private String report(List<Occurrence> pages) {
    List<String> labels = pages.stream().map(Occurrence::label).toList();
    Optional<Vote> told =
        labels.stream()
            .flatMap(each -> RecordedLabels.votes(each).stream())
            .filter(each -> each.slot() == slot)
            .findFirst();
    if (told.isPresent()) {
      return " and reported %s of ballot %s to the leader"
          .formatted(told.get().value(), told.get().ballot());
    }
    if (labels.stream().anyMatch(each -> RecordedLabels.mayHide(each, slot))) {
      return " and reported votes up to that slot or beyond to the leader";
    }
    if (pages.stream().allMatch(each -> each.event.slot() > slot)) {
      return ", but its PROMISE begins only at slot " + pages.getFirst().event.slot();
    }
    return labels.stream().anyMatch(RecordedLabels::isLastPage)
        ? ", but its PROMISE, which announces no further page, lacks that vote"
        : ", but the leader has not waited for the last page of its PROMISE";
  }
}
