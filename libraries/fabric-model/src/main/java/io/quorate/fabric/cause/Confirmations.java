package io.quorate.fabric.cause;

import io.quorate.fabric.trace.RecordedLabels;
import io.quorate.paxos.wire.EtherType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Says on what a Paxos leader could rely when it answered a read. */
final class Confirmations {
  private static final int MEMBERS_MAX = 2;

  private final EventGraph graph;
  private final CausalStep step;
  private final long leaseNs;

  /** Takes the step that answers, and how long the group's leases last. */
  Confirmations(EventGraph graph, CausalStep step, long leaseNs) {
    this.graph = graph;
    this.step = step;
    this.leaseNs = leaseNs;
  }

  /** Empty if the step answers no read. */
  String text() {
    String leader = step.node();
    List<String> answered = step.last().requests();
    List<Occurrence> reads =
        graph.all(each -> each.reaches(leader, EtherType.READ) && each.requests().equals(answered));
    if (!step.last().sends(EtherType.REPLY) || reads.isEmpty()) {
      return "";
    }
    Map<String, Occurrence> acks = new LinkedHashMap<>();
    for (Occurrence each : graph.all(each -> each.reaches(leader, EtherType.ACK)).reversed()) {
      if (!RecordedLabels.heartbeat(each.label()).isEmpty()) {
        acks.putIfAbsent(each.sender(), each);
      }
    }
    String answers =
        acks.values().stream()
            .limit(MEMBERS_MAX)
            .map(each -> answer(each, reads.getFirst()))
            .collect(Collectors.joining("; "));
    return "The read reached %s at %s. %s.%s%s"
        .formatted(
            leader,
            reads.getFirst().time(),
            answers.isEmpty() ? "No member has answered a heartbeat" : answers,
            lease(),
            handOver());
  }

  private String answer(Occurrence ack, Occurrence read) {
    Occurrence heartbeat =
        graph.last(each ->
            each.sends(EtherType.TRUST)
                && each.event.ballot().equals(ack.event.ballot())
                && RecordedLabels.heartbeat(each.label())
                    .equals(RecordedLabels.heartbeat(ack.label()))
                && each.hops.stream().anyMatch(hop -> hop.reaches(ack.sender())));
    Occurrence left = ack.origin;
    if (heartbeat == null || left == null) {
      return "%s last sent %s".formatted(ack.sender(), ack.label());
    }
    String text =
        "%s last answered a heartbeat of ballot %s%s that was sent %s the read came"
            .formatted(
                ack.sender(),
                ack.event.ballot(),
                RecordedLabels.grantsNoLease(ack.label()) ? ", granting no lease," : "",
                heartbeat.position < read.position ? "before" : "after");
    return !usesLease()
        ? text + ", at " + heartbeat.time()
        : "%s (%s's clock has counted %s since that heartbeat left and %s since the answer came, %s's %s since it answered)"
            .formatted(
                text,
                step.node(),
                since(step.node(), heartbeat),
                since(step.node(), ack),
                ack.sender(),
                since(ack.sender(), left));
  }

  private String since(String node, Occurrence event) {
    return Words.millis(Clocks.counted(graph, node, event.event.timeNs(), step));
  }

  private boolean usesLease() {
    return leaseNs > 0 && step.has(Occurrence::reliesOnLease);
  }

  private String lease() {
    return !usesLease()
        ? ""
        : " A lease binds a follower for %s of its clock; the leader must count from when its heartbeat left, and stop earlier to allow for drift."
            .formatted(Words.millis((double) leaseNs));
  }

  private String handOver() {
    Occurrence won = graph.last(each -> each.node().equals(step.node()) && each.becomes("leader"));
    Occurrence turn =
        graph.last(each -> each.node().equals(step.node()) && each.sends(EtherType.HANDOVER));
    return turn == null || (won != null && won.position > turn.position)
        ? ""
        : " %s sent HANDOVER at %s, which ends its leases.".formatted(step.node(), turn.time());
  }
}
