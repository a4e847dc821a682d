package io.quorate.fabric.cause;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.NodeNames;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Service;
import io.quorate.fabric.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Says who has answered and who has not, which no single step shows. A text may be empty. */
final class Tallies {
  private final @Nullable Fabric fabric;
  private final EventGraph graph;
  private final Suspects suspects;

  Tallies(@Nullable Fabric fabric, EventGraph graph, Suspects suspects) {
    this.fabric = fabric;
    this.graph = graph;
    this.suspects = suspects;
  }

  /** The hosts that run the group's service. */
  List<Host> hosts() {
    PaxosGroup group = Suspects.group(fabric, suspects.group());
    return fabric == null || group == null
        ? List.of()
        : fabric.hosts().stream()
            .filter(host -> host.role() == Host.Role.SERVICE && host.group() == group.id())
            .toList();
  }

  /** Which switches have sent their hosts' replies to the violation's request. */
  String replies() {
    String request = suspects.namedRequests().stream().findFirst().orElse("");
    String edge = edgeOf(request);
    List<Occurrence> events =
        graph.events().stream().filter(each -> each.requests().contains(request)).toList();
    if (edge.isEmpty() || hosts().isEmpty() || count(events, Kind.DELIVERED) == 0) {
      return "";
    }
    Map<String, List<String>> hostsAt = new LinkedHashMap<>();
    for (Host host : hosts()) {
      hostsAt.computeIfAbsent(host.attachedTo(), _ -> new ArrayList<>()).add(host.name());
    }
    List<String> parts = new ArrayList<>();
    hostsAt.forEach((at, names) -> {
      long arrived = events.stream().filter(each -> isReply(each, at, edge)).count();
      String number = at.equals(edge) ? "an unknown number" : times(arrived);
      parts.add("%s from %s (for %s)".formatted(number, at, Words.list(names)));
    });
    long sent = count(events, Kind.REQUEST) + count(events, Kind.RETRY);
    return ("Members pass their hosts' replies to the client's switch %s, which may answer once %s. For %s, which was sent %s, it has had"
            + " these replies: %s.")
        .formatted(
            edge,
            agreeing(),
            request,
            sent == 1 ? "once" : sent + " times",
            String.join(", ", parts));
  }

  private String agreeing() {
    int agree =
        fabric == null
            ? Service.MAJORITY
            : fabric.services().stream()
                .filter(each -> suspects.group() == 0 || each.group().id() == suspects.group())
                .mapToInt(each -> each.service().agree())
                .findFirst()
                .orElse(Service.MAJORITY);
    return agree == Service.MAJORITY ? "a majority of all hosts agree" : agree + " of them agree";
  }

  private static String times(long count) {
    return count == 0 ? "none" : Long.toString(count);
  }

  private String edgeOf(String request) {
    return (fabric == null ? List.<Host>of() : fabric.hosts())
        .stream()
            .filter(host -> request.startsWith(NodeNames.ascii(host.name()) + "."))
            .map(Host::attachedTo)
            .findFirst()
            .orElse("");
  }

  private static boolean isReply(Occurrence each, String from, String edge) {
    return each.kind() == Kind.RECEIVE
        && each.type().equals("REPLY")
        && each.node().equals(edge)
        && each.sender().equals(from);
  }

  private static long count(List<Occurrence> events, Kind kind) {
    return events.stream().filter(each -> each.kind() == kind).count();
  }

  /** The answers that a leader has had for its last election, up to the given step. */
  String election(CausalStep step) {
    List<Occurrence> own =
        graph.events().stream()
            .filter(each -> each.node().equals(step.node()))
            .filter(each -> each.position <= step.last().position)
            .toList();
    int won = lastIndex(own, own.size(), "leader");
    int began = lastIndex(own, won, "candidate");
    boolean proposes = step.has(each -> each.kind() == Kind.SEND && suspects.touches(each));
    if (began < 0
        || !(step.becomes("leader") || (proposes && step.roleBefore().equals("leader")))) {
      return "";
    }
    String type =
        own.subList(began, won).reversed().stream()
            .filter(Occurrence::isArrival)
            .map(Occurrence::type)
            .findFirst()
            .orElse("");
    List<String> answers =
        own.subList(began, own.size()).stream()
            .filter(each -> each.isArrival() && each.type().equals(type))
            .map(each ->
                (each.origin == null ? type : each.origin.event.text()) + " from " + each.sender())
            .toList();
    if (answers.size() == 1 && step.becomes("leader") && quorum(step).isEmpty()) {
      return ""; // The step itself says that.
    }
    return "Since it became a candidate at %s, %s has had %s%s."
        .formatted(
            Words.seconds(own.get(began).event.timeNs()),
            step.node(),
            answers.isEmpty() ? "no answer" : Words.list(answers),
            quorum(step));
  }

  private static int lastIndex(List<Occurrence> events, int before, String role) {
    int at = before - 1;
    while (at >= 0 && !events.get(at).becomes(role)) {
      at--;
    }
    return at;
  }

  /** The fabric's quorums hold only for Paxos, and until the group changes. */
  private String quorum(CausalStep step) {
    PaxosGroup group = Suspects.group(fabric, suspects.group());
    boolean hasChanged =
        graph.events().stream().anyMatch(each -> each.kind() == Kind.CONFIGURATION);
    return group == null
            || hasChanged
            || !step.has(each -> each.kind() == Kind.SEND && !each.event.ballot().isEmpty())
        ? ""
        : "; with its own, it needs %s from %s"
            .formatted(group.quorums().phase1(), Words.list(group.acceptors()));
  }
}
