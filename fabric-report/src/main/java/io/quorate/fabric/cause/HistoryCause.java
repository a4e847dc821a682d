package io.quorate.fabric.cause;

import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import io.quorate.check.history.Operation;
import io.quorate.check.report.Findings;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.cause.Requests.Request;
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
  private final Requests requests;
  private final List<Integer> told = new ArrayList<>();
  private final List<Cause.Sentence> story = new ArrayList<>();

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
    this.requests = new Requests(history, graph);
  }

  static Cause of(SavedRun run, SavedRun.CheckedHistory checked) {
    return new HistoryCause(run, checked).cause(run);
  }

  /** Orders operations as the members executed them, and puts the others last. */
  private int executedAt(int id) {
    Request request = requests.of(id);
    return request == null || request.executed == null
        ? Integer.MAX_VALUE
        : request.executed.position;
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
      findings.involved().stream().limit(ORDERED_MAX).forEach(id -> tell(id, ""));
    } else {
      Findings.Sequence order = findings.orders().getFirst();
      tellOrder(order, executedAt(refused.getFirst().operation()));
      tellPreceding(refused);
      refused.forEach(each -> tell(each.operation(), refusal(each, order)));
      Cause.Sentence first = story.get(story.size() - refused.size());
      step = "It shows at " + Words.seconds(first.timeNs()) + ": " + oneSentence(first.text());
      rule =
          "linearizability (the answers fit one order of the operations that respects real time): "
              + "no order explains the answer to "
              + name(refused.getFirst().operation())
              + (key.isEmpty() ? "" : " on key " + key);
    }
    story.addAll(0, surroundings());
    return new Cause(
        Cause.summary(rule, FaultSentence.of(run.neededFaults(), graph), step),
        rule,
        suspects.timeNs(),
        TraceEvent.NO_SLOT,
        key,
        checked.file(),
        told,
        events(),
        List.of(),
        story,
        story);
  }

  private static String oneSentence(String refused) {
    return Character.toLowerCase(refused.charAt(0))
        + refused.substring(1).replace(". The model refuses this", ", which the model refuses");
  }

  /**
   * Tells the end of the longest valid order, from the step before the model's last change that the
   * members executed before the refused operation.
   */
  private void tellOrder(Findings.Sequence order, int refusedAt) {
    List<Integer> ids = order.operations();
    int change = ids.size() - 1;
    while (change > 0
        && (executedAt(ids.get(change)) > refusedAt
            || stateAfter(order, change).equals(stateAfter(order, change - 1)))) {
      change--;
    }
    int from = Math.max(0, Math.min(change - 1, ids.size() - 3));
    int skipped = Math.max(0, ids.size() - from - ORDERED_MAX);
    for (int i = from; i < ids.size(); i++) {
      String state = stateAfter(order, i);
      boolean isNew = i == from || !state.equals(stateAfter(order, i - 1));
      boolean isSkipped = i > change && i <= change + skipped;
      if (!isSkipped) {
        String verb = isNew ? " The model's state is then " : " The model's state stays ";
        tell(ids.get(i), state.isEmpty() ? "" : verb + state + ".");
      } else if (i == change + 1) {
        String text = "The next operations, " + skipped + " in all, are not shown.";
        story.add(new Cause.Sentence(story.getLast().timeNs(), text, List.of()));
      }
    }
  }

  private static String stateAfter(Findings.Sequence order, int step) {
    return step + 1 < order.states().size() ? order.states().get(step + 1) : "";
  }

  /** Tells what the members executed just before the refused operation, if it is not told yet. */
  private void tellPreceding(List<Findings.Blocked> refused) {
    Operation first = history.operation(refused.getFirst().operation());
    int until = executedAt(first.id());
    if (until == Integer.MAX_VALUE) {
      return;
    }
    IntStream.range(0, history.size())
        .filter(id -> history.operation(id).invokedAt() < first.returnedAt())
        .filter(id -> Objects.equals(history.operation(id).call().key(), first.call().key()))
        .filter(id -> executedAt(id) < until)
        .boxed()
        .sorted(Comparator.comparingInt(this::executedAt).reversed())
        .limit(OTHERS_MAX)
        .filter(id -> !told.contains(id))
        .filter(id -> refused.stream().noneMatch(each -> each.operation() == id))
        .toList()
        .reversed()
        .forEach(
            id -> tell(id, " It ran shortly before the refused one, and is out of order here."));
  }

  private static String refusal(Findings.Blocked refused, Findings.Sequence order) {
    String state = stateAfter(order, order.operations().size() - 1);
    return " The model refuses this"
        + (state.isEmpty() ? "" : " in state " + state)
        + (refused.why().isEmpty() ? "" : ": " + refused.why())
        + ".";
  }

  private String name(int id) {
    Request request = requests.of(id);
    return request == null || Narration.isOfNode(request.sent.event)
        ? "operation " + id + " of client " + history.operation(id).process()
        : "request " + request.sent.event.requestName();
  }

  private void tell(int id, String remark) {
    Operation operation = history.operation(id);
    Request request = requests.of(id);
    List<Integer> events = new ArrayList<>();
    String slot = "";
    if (request != null) {
      if (!Narration.isOfNode(request.sent.event)) {
        suspects.requests().add(request.sent.event.requestName());
      }
      events.add(request.sent.position);
      if (request.executed != null) {
        slot = " in slot " + request.executed.event.slot();
      }
      if (request.answered != null) {
        events.add(request.answered.position);
      }
    }
    String name = name(id);
    String who = Character.toUpperCase(name.charAt(0)) + name.substring(1);
    told.add(id);
    story.add(
        new Cause.Sentence(
            Math.max(0, operation.invokedNs()),
            who + slot + ": " + words(operation.call()) + "." + remark,
            events));
  }

  /** The function of a user's service is always the same. */
  private static String words(Call call) {
    String text = call.toString();
    return call.f().equals(OwnService.REQUEST) ? text.substring(call.f().length() + 1) : text;
  }

  /** The faults and elections since the first operation that is told. */
  private List<Cause.Sentence> surroundings() {
    long fromNs = story.stream().mapToLong(Cause.Sentence::timeNs).min().orElse(0);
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

  private List<Integer> events() {
    return IntStream.concat(
            graph.events().stream().filter(suspects::hasRequestOf).mapToInt(each -> each.position),
            story.stream().flatMap(each -> each.events().stream()).mapToInt(each -> each))
        .distinct()
        .sorted()
        .boxed()
        .toList();
  }
}
