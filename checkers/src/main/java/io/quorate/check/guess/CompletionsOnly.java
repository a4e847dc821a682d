package io.quorate.check.guess;

import io.quorate.check.guess.ReorderBuffer.SourceEvent;
import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.MalformedHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Supplies invocations for a history that has only completions. This works for transactions, whose
 * completions contain their arguments.
 *
 * <p>Each transaction is invoked as early as possible: right after its process's previous one, or
 * at the start. Every inferred real-time edge is therefore true, but some may be missing.
 */
final class CompletionsOnly {

  private CompletionsOnly() {}

  /**
   * Adds the invocations and drops the indexes, which they lack. If the source names no processes,
   * each transaction gets its own.
   */
  static List<SourceEvent> invoked(
      List<SourceEvent> completions, boolean namesProcesses, String file) {
    requireWhole(completions, file);
    List<SourceEvent> named = namesProcesses ? completions : apart(completions);
    int[] next = nextOfProcess(named);
    List<SourceEvent> events = new ArrayList<>(2 * named.size());
    Set<Integer> begun = new HashSet<>();
    for (SourceEvent each : named) {
      if (each.isOfClient() && begun.add(each.event().process())) {
        events.add(invocation(each));
      }
    }
    for (int place = 0; place < next.length; place++) {
      SourceEvent each = named.get(place);
      events.add(each.as(Copies.unnumbered(each.event(), each.event().process())));
      if (next[place] > 0) {
        events.add(invocation(named.get(next[place])));
      }
    }
    return events;
  }

  /** Returns, for each completion, the index of its process's next one, or 0. */
  private static int[] nextOfProcess(List<SourceEvent> completions) {
    int[] next = new int[completions.size()];
    Map<Integer, Integer> latest = new HashMap<>();
    for (int place = 0; place < next.length; place++) {
      if (completions.get(place).isOfClient()) {
        Integer before = latest.put(completions.get(place).event().process(), place);
        if (before != null) {
          next[before] = place;
        }
      }
    }
    return next;
  }

  private static List<SourceEvent> apart(List<SourceEvent> completions) {
    List<SourceEvent> apart = new ArrayList<>(completions.size());
    for (SourceEvent each : completions) {
      apart.add(each.as(Copies.unnumbered(each.event(), apart.size())));
    }
    return apart;
  }

  /** Accepts only transactions and banks; a bank is checked by its reads alone. */
  private static void requireWhole(List<SourceEvent> completions, String file) {
    List<SourceEvent> ofClients = completions.stream().filter(SourceEvent::isOfClient).toList();
    if (ofClients.stream().anyMatch(each -> each.event().f().equals("transfer"))) {
      return;
    }
    for (SourceEvent each : ofClients) {
      Event event = each.event();
      if (!isTransaction(event)) {
        throw new MalformedHistory(
            file,
            each.line(),
            String.format(
                "process %s completes %s (%s) but has none pending, and the history has no"
                    + " invocations; only transactions can be checked without them",
                event.process(), event.f(), event.type().word()));
      }
    }
  }

  /** Accepts Elle's syntax only, because a multi-register needs real invocations. */
  private static boolean isTransaction(Event event) {
    return event.f().equals("txn")
        && event.value() instanceof List<?> steps
        && (steps.isEmpty() || MicroOps.isElleTransaction(steps));
  }

  private static SourceEvent invocation(SourceEvent completion) {
    Event event = completion.event();
    return completion.as(
        new Event(
            EventType.INVOKE,
            event.process(),
            event.f(),
            event.key(),
            event.value(),
            null,
            Event.NO_TIME,
            Event.NO_INDEX));
  }
}
