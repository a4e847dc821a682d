package io.quorate.fabric.cause;

import io.quorate.check.history.Call;
import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import io.quorate.check.history.Operation;
import io.quorate.check.history.Outcome;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.cause.Requests.Request;
import io.quorate.fabric.script.ScriptLine;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A story whose sentences are operations of a history, by the names of their requests. */
final class RequestStory {

  final List<Integer> told = new ArrayList<>();
  final List<Cause.Sentence> sentences = new ArrayList<>();

  private final History history;
  private final EventGraph graph;
  private final Suspects suspects;
  private final Requests requests;

  RequestStory(History history, EventGraph graph, Suspects suspects) {
    this.history = history;
    this.graph = graph;
    this.suspects = suspects;
    this.requests = new Requests(history, graph);
  }

  /** Orders operations as the members executed them, and puts the others last. */
  int executedAt(int id) {
    Request request = requests.of(id);
    return request == null || request.executed == null
        ? Integer.MAX_VALUE
        : request.executed.position;
  }

  String name(int id) {
    Request request = requests.of(id);
    return request == null || Narration.isOfNode(request.sent.event)
        ? "operation " + id + " of client " + history.operation(id).process()
        : "request " + request.sent.event.requestName();
  }

  /**
   * Returns a request's name with its operation id, which is the id that a run's summary and {@code
   * check} print.
   */
  String numbered(int id) {
    String name = name(id);
    return name.startsWith("operation ") ? name : name + " (operation " + id + ")";
  }

  void tell(int id, String remark) {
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
    sentences.add(
        new Cause.Sentence(
            Math.max(0, operation.invokedNs()),
            who + slot + ": " + words(operation.call()) + "." + remark,
            events));
  }

  /** The function of a user's service is always the same. */
  private static String words(Call call) {
    if (call.f().equals(ScriptLine.SEND)) {
      // These texts have their escapes already.
      return "\""
          + call.input()
          + (call.outcome() == Outcome.OK ? "\" -> \"" + call.output() : "")
          + "\"";
    }
    if (!call.f().equals(OwnService.REQUEST)) {
      return call.toString();
    }
    return call.outcome() == Outcome.INFO
        ? Edn.print(call.input())
        : call.toString().substring(call.f().length() + 1);
  }

  /** The events of the requests that were told; with a fabric, only those at its hosts. */
  List<Integer> events(@Nullable Fabric fabric) {
    List<String> hosts =
        fabric == null ? List.of() : fabric.hosts().stream().map(Host::name).toList();
    return IntStream.concat(
            graph.events().stream()
                .filter(suspects::hasRequestOf)
                .filter(each ->
                    fabric == null
                        || hosts.contains(each.node())
                        || hosts.contains(each.event.peer()))
                .mapToInt(each -> each.position),
            sentences.stream().flatMap(each -> each.events().stream()).mapToInt(each -> each))
        .distinct()
        .sorted()
        .boxed()
        .toList();
  }
}
