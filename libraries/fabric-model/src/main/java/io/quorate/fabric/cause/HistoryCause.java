package io.quorate.fabric.cause;

import io.quorate.check.history.History;
import io.quorate.check.history.Operation;
import io.quorate.check.report.Findings;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Finds the operations that show why a history is not linearizable: the refused one, the one that
 * put the model into the state that refuses it, and those between. An operation that changed the
 * service but not the model is among these.
 */
final class HistoryCause {
  private static final int ORDERED_MAX = 14;
  private static final int OTHERS_MAX = 6;
  private static final int REFUSED_MAX = 2;

  private final SavedRun.CheckedHistory checked;
  private final History history;
  private final Findings findings;
  private final Suspects suspects;
  private final EventGraph graph;
  private final RequestStory story;

  /** True for a user's service. No observer has objected, so it got its requests in one order. */
  private final boolean isOfService;

  private HistoryCause(SavedRun run, SavedRun.CheckedHistory checked) {
    this.checked = checked;
    this.history = checked.history();
    this.findings = checked.findings();
    long timeNs =
        findings.involved().stream()
            .mapToLong(id -> history.operation(id).returnedNs())
            .reduce(0, Math::max);
    this.suspects = Suspects.none(run.fabric(), checked.group(), timeNs);
    this.graph = EventGraph.read(run, suspects);
    this.isOfService =
        history.calls().stream().allMatch(each -> each.f().equals(OwnService.REQUEST));
    this.story = new RequestStory(history, graph, suspects);
  }

  static Cause of(SavedRun run, SavedRun.CheckedHistory checked) {
    return new HistoryCause(run, checked).cause(run);
  }

  private Cause cause(SavedRun run) {
    List<Findings.Blocked> refused =
        findings.blocked().stream()
            .filter(Findings.Blocked::refused)
            .sorted(
                Comparator.comparingInt(each -> history.operation(each.operation()).returnedAt()))
            .limit(REFUSED_MAX)
            .toList();
    String key = findings.orders().isEmpty() ? "" : findings.orders().getFirst().key();
    String rule = findings.explanation().lines().findFirst().orElse("");
    String step = "";
    if (refused.isEmpty() || findings.orders().isEmpty()) {
      findings.involved().stream().limit(ORDERED_MAX).forEach(id -> story.tell(id, ""));
    } else {
      Findings.Sequence order = findings.orders().getFirst();
      tellOrder(order, refused.stream().map(Findings.Blocked::operation).toList());
      refused.forEach(each -> story.tell(each.operation(), refusal(each, order)));
      Cause.Sentence first = story.sentences.get(story.sentences.size() - refused.size());
      step = "It shows at " + Words.seconds(first.timeNs()) + ": " + oneSentence(first.text());
      rule =
          "linearizability (the answers fit one order of the operations that respects real time): "
              + (isOfService
                  ? "the model refuses the answer to "
                  : "no order explains the answer to ")
              + story.numbered(refused.getFirst().operation())
              + (key.isEmpty() ? "" : " on key " + key)
              + (isOfService && !run.isLive()
                  ? ", which follows " + Line.counted(order.operations().size(), "other")
                  : "");
    }
    story.sentences.addAll(0, isOfService ? List.of() : surroundings());
    return new Cause(
        Cause.summary(rule, FaultSentence.of(run.neededFaults(), graph), step),
        rule,
        suspects.timeNs(),
        TraceEvent.NO_SLOT,
        key,
        checked.file(),
        story.told,
        story.events(isOfService ? run.fabric() : null),
        List.of(),
        story.sentences,
        story.sentences);
  }

  private static String oneSentence(String refused) {
    return Character.toLowerCase(refused.charAt(0))
        + refused.substring(1).replace(". The model refuses this", ", which the model refuses");
  }

  /**
   * Tells the end of the longest valid order, and what the members executed just before the refused
   * operation. If all of that has a slot, it is told in the order of the slots.
   */
  private void tellOrder(Findings.Sequence order, List<Integer> refused) {
    List<Integer> ids = order.operations();
    List<Integer> shown = new ArrayList<>(preceding(refused));
    List<Integer> end = end(order, story.executedAt(refused.getFirst()));
    shown.removeAll(end);
    shown.addAll(end);
    boolean haveSlots = shown.stream().allMatch(id -> story.executedAt(id) < Integer.MAX_VALUE);
    shown.sort(Comparator.comparingInt(haveSlots ? story::executedAt : ids::indexOf));
    String before = "";
    int last = -1;
    for (int id : shown) {
      int step = ids.indexOf(id);
      long skipped =
          last < 0 || step <= last
              ? 0
              : ids.subList(last, step).stream().filter(each -> !shown.contains(each)).count();
      if (skipped > 0) {
        String text = "The next operations, " + skipped + " in all, are not shown.";
        story.sentences.add(
            new Cause.Sentence(story.sentences.getLast().timeNs(), text, List.of()));
      }
      String state = step < 0 ? "" : stateAfter(order, step);
      String verb =
          state.equals(before) ? " The model's state stays " : " The model's state is then ";
      story.tell(id, state.isEmpty() ? "" : verb + state + ".");
      before = state;
      last = Math.max(last, step);
    }
  }

  /**
   * The order from the step before the model's last change that the members executed before the
   * refused operation; of a long rest, only the end.
   */
  private List<Integer> end(Findings.Sequence order, int refusedAt) {
    List<Integer> ids = order.operations();
    int change = ids.size() - 1;
    while (change > 0
        && (story.executedAt(ids.get(change)) > refusedAt
            || stateAfter(order, change).equals(stateAfter(order, change - 1)))) {
      change--;
    }
    int from = Math.max(0, Math.min(change - 1, ids.size() - 3));
    int skipped = Math.max(0, ids.size() - from - ORDERED_MAX);
    List<Integer> end = new ArrayList<>(ids.subList(from, change + 1));
    end.addAll(ids.subList(change + 1 + skipped, ids.size()));
    return end;
  }

  private static String stateAfter(Findings.Sequence order, int step) {
    return step + 1 < order.states().size() ? order.states().get(step + 1) : "";
  }

  /** What the members executed just before the first refused operation, on its key. */
  private List<Integer> preceding(List<Integer> refused) {
    Operation first = history.operation(refused.getFirst());
    int until = story.executedAt(first.id());
    return IntStream.range(0, until == Integer.MAX_VALUE ? 0 : history.size())
        .filter(id -> history.operation(id).invokedAt() < first.returnedAt())
        .filter(id -> Objects.equals(history.operation(id).call().key(), first.call().key()))
        .filter(id -> story.executedAt(id) < until && !refused.contains(id))
        .boxed()
        .sorted(Comparator.comparingInt(story::executedAt).reversed())
        .limit(OTHERS_MAX)
        .toList()
        .reversed();
  }

  private static String refusal(Findings.Blocked refused, Findings.Sequence order) {
    String state = stateAfter(order, order.operations().size() - 1);
    return " The model refuses this"
        + (state.isEmpty() ? "" : " in state " + state)
        + (refused.why().isEmpty() ? "" : ": " + refused.why())
        + ".";
  }

  /** The faults and elections since the first operation that is told. */
  private List<Cause.Sentence> surroundings() {
    long fromNs = story.sentences.stream().mapToLong(Cause.Sentence::timeNs).min().orElse(0);
    List<Occurrence> events =
        graph.events().stream()
            .filter(each -> each.event.timeNs() >= fromNs)
            .filter(each -> each.kind() == Kind.FAULT || each.kind() == Kind.ELECTION)
            .toList();
    Narration narration = new Narration(suspects, false);
    return CausalStep.of(events).reversed().stream()
        .limit(OTHERS_MAX)
        .map(narration::sentence)
        .toList()
        .reversed();
  }
}
