package io.quorate.fabric.cause;

import io.quorate.check.history.History;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.script.ScriptLine;
import io.quorate.fabric.trace.TraceEvent;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Tells how a user's service has failed although the switches did right: the requests that it had
 * run, in their order, and then the one at which it failed.
 */
final class ServiceCause {

  /** They fit the message of a trial, with the one that failed. */
  private static final int EARLIER_MAX = 10;

  private ServiceCause() {}

  /**
   * By operation, when the service ran it. Requests that share a segment have one name in the
   * timeline, that of the last. So a request to a real server counts with its client's next one.
   */
  private static int[] places(History history, RequestStory story) {
    int[] places = new int[history.size()];
    Map<Integer, Integer> nextOfProcess = new TreeMap<>();
    for (int id = history.size() - 1; id >= 0; id--) {
      places[id] = story.executedAt(id);
      if (history.operation(id).call().f().equals(ScriptLine.SEND)) {
        places[id] = nextOfProcess.merge(history.processOf(id), places[id], Math::min);
      }
    }
    return places;
  }

  static Cause of(SavedRun run, SavedRun.CheckedHistory checked) {
    Violation violation = run.violations().getFirst();
    Suspects suspects = Suspects.none(run.fabric(), checked.group(), violation.timeNs());
    EventGraph graph = EventGraph.read(run, suspects);
    History history = checked.history();
    RequestStory story = new RequestStory(history, graph, suspects);
    ViolationFile subjects = run.subjects();
    List<Integer> failed =
        new Requests(history, graph)
            .operations(new TreeSet<>(subjects == null ? List.of() : subjects.requests()));
    int[] places = places(history, story);
    int failedAt = failed.isEmpty() ? Integer.MAX_VALUE : places[failed.getFirst()];
    List<Integer> earlier =
        IntStream.range(0, history.size())
            .filter(id ->
                places[id] < failedAt
                    || (places[id] == failedAt
                        && failedAt < Integer.MAX_VALUE
                        && id < failed.getFirst()))
            .boxed()
            .sorted(Comparator.comparingInt(id -> places[id]))
            .toList();
    int skipped = Math.max(0, earlier.size() - EARLIER_MAX);
    if (skipped > 0) {
      long firstNs = history.operation(earlier.getFirst()).invokedNs();
      String text =
          "The service runs %s%s requests that are not shown."
              .formatted(graph.isCut ? "more than " : "", skipped);
      story.sentences.add(new Cause.Sentence(firstNs, text, List.of()));
    }
    earlier.stream().skip(skipped).forEach(id -> story.tell(id, ""));
    boolean isCounted = !graph.isCut && failedAt < Integer.MAX_VALUE;
    String fails =
        "The service fails here%s."
            .formatted(isCounted ? ", at its request number " + (earlier.size() + 1) : "");
    if (failed.isEmpty()) {
      story.sentences.add(new Cause.Sentence(violation.timeNs(), fails, List.of()));
    } else {
      story.tell(failed.getFirst(), " " + fails);
    }
    String rule = violation.invariant() + ": " + violation.what();
    return new Cause(
        Cause.summary(rule, FaultSentence.of(run.neededFaults(), graph), ""),
        rule,
        violation.timeNs(),
        TraceEvent.NO_SLOT,
        "",
        checked.file(),
        story.told,
        story.events(run.fabric()),
        List.of(),
        story.sentences,
        story.sentences);
  }
}
