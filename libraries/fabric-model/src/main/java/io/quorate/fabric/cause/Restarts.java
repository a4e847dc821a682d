package io.quorate.fabric.cause;

import io.quorate.fabric.trace.RecordedLabels;
import io.quorate.fabric.trace.RecordedLabels.Stored;
import io.quorate.fabric.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;

/** Says what a member had written, and what it had again after a restart. */
final class Restarts {
  private static final int FAULTS_MAX = 3;

  private Restarts() {}

  /** A remark on the restarts and snapshots of a node between two of its events; may be empty. */
  static String between(EventGraph graph, Occurrence from, Occurrence to) {
    Occurrence found =
        graph.last(each ->
            each.replacesState()
                && each.node().equals(from.node())
                && each.position > from.position
                && each.position < to.position);
    return found == null ? "" : " (in between, it" + found.replacement() + ")";
  }

  /** A member's last restart from a disk; empty if it had none. */
  static String last(EventGraph graph, String node) {
    Occurrence found = graph.last(each -> each.node().equals(node) && each.readsItsDisk());
    if (found == null) {
      return "";
    }
    long atNs = found.event.timeNs();
    Occurrence written =
        graph.last(
            each -> each.node().equals(node) && each.isWrite() && each.event.timeNs() < atNs);
    long sinceNs = written == null ? 0 : written.event.timeNs();
    List<String> mishaps =
        graph.all(each -> each.node().equals(node) && isMishap(each)).stream()
            .filter(each -> each.event.timeNs() >= sinceNs && each.event.timeNs() <= atNs)
            .map(Occurrence::label)
            .distinct()
            .limit(FAULTS_MAX)
            .toList();
    Occurrence start =
        graph.last(each ->
            each.node().equals(node)
                && each.position < found.position
                && (each.isArrival() || each.kind() == Kind.SEND || each.event.timeNs() < atNs));
    return "Before its restart at %s, %s had written %s%s. Then it %s%s."
        .formatted(
            found.time(),
            node,
            log(graph, node, start == null ? 0 : lastOfOldLife(graph, start, found)),
            mishaps.isEmpty() ? "" : " (" + String.join("; ", mishaps) + ")",
            found.label(),
            found.state == null ? "" : ", as " + found.state.label());
  }

  /** A crash may follow a write in the same nanosecond as the restart; a start writes no vote. */
  private static int lastOfOldLife(EventGraph graph, Occurrence last, Occurrence found) {
    Occurrence write =
        graph.last(each ->
            each.node().equals(found.node())
                && each.position < found.position
                && (each.writes(Stored.VOTE) || each.writes(Stored.DECISION)));
    return Math.max(last.position, write == null ? 0 : write.position);
  }

  private static boolean isMishap(Occurrence each) {
    return each.kind() == Kind.FAULT
        ? each.label().contains("disk") || each.label().contains("log")
        : each.kind() == Kind.DISK && each.label().startsWith(RecordedLabels.UNSYNCED);
  }

  /** What a Paxos member has written by now; empty for other protocols. */
  static String written(EventGraph graph, String node) {
    return graph.last(each -> each.node().equals(node) && isOfPaxos(each)) == null
        ? ""
        : node + " has written " + log(graph, node, Integer.MAX_VALUE) + ".";
  }

  private static boolean isOfPaxos(Occurrence each) {
    return Stream.of(Stored.values()).anyMatch(each::writes);
  }

  /** The last checkpoint up to a position, and a summary of the records before and after it. */
  private static String log(EventGraph graph, String node, int upTo) {
    List<Occurrence> all =
        graph.all(each -> each.node().equals(node) && each.position <= upTo && isOfPaxos(each));
    int at = all.size() - 1;
    while (at >= 0 && !all.get(at).writes(Stored.CHECKPOINT)) {
      at--;
    }
    if (at < 0) {
      return summary(all);
    }
    return "%s, then in place of all that a %s, and after it %s"
        .formatted(
            summary(all.subList(0, at)),
            all.get(at).record(),
            summary(all.subList(at + 1, all.size())));
  }

  private static String summary(List<Occurrence> writes) {
    List<String> parts = new ArrayList<>();
    writes.reversed().stream()
        .filter(each -> each.writes(Stored.PROMISE))
        .findFirst()
        .ifPresent(each -> parts.add(each.record()));
    for (Stored kind : List.of(Stored.VOTE, Stored.DECISION)) {
      List<Occurrence> records = writes.stream().filter(each -> each.writes(kind)).toList();
      LongSummaryStatistics slots =
          records.stream().mapToLong(each -> each.event.slot()).summaryStatistics();
      if (records.size() == 1) {
        parts.add(records.getFirst().record());
      } else if (!records.isEmpty()) {
        parts.add(
            "%s %s in slots %s to %s (last: %s)"
                .formatted(
                    records.size(),
                    kind == Stored.VOTE ? "votes" : "decisions",
                    slots.getMin(),
                    slots.getMax(),
                    records.getLast().record()));
      }
    }
    return parts.isEmpty() ? "nothing" : Words.list(parts);
  }
}
