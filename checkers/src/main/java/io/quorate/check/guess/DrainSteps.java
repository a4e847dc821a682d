package io.quorate.check.guess;

import io.quorate.check.collect.Pair;
import io.quorate.check.history.Ambiguous;
import io.quorate.check.history.Call;
import io.quorate.check.history.Drains;
import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryBuilder;
import io.quorate.check.history.Outcome;
import io.quorate.check.history.Tagged;
import io.quorate.check.history.TimeOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Expands Jepsen's {@code drain} into dequeues, as {@link Drains} describes. */
final class DrainSteps {

  private static final String DRAIN = "drain";

  private final History history;
  private final String put;
  private final String take;
  private final HistoryBuilder builder = new HistoryBuilder();

  /** Prefix counts, per event, of the invocations and returns of completed operations. */
  private final int[] begun;

  private final int[] ended;

  /** The processes assigned to the steps of each client's overlapping drain. */
  private final Map<Integer, List<Integer>> stepProcesses = new HashMap<>();

  /** Whether the history will also be checked in time order, where other calls may overlap. */
  private final boolean mayBeReordered;

  private long drains;
  private int nextProcess;

  private DrainSteps(History history, List<String> words) {
    this.history = history;
    this.mayBeReordered = history.hasTimeTies() || TimeOrder.of(history) != null;
    this.put = words.getFirst();
    this.take = words.getLast();
    this.begun = new int[history.eventCount() + 1];
    this.ended = new int[history.eventCount() + 1];
    for (int operation = 0; operation < history.size(); operation++) {
      nextProcess = Math.max(nextProcess, history.processOf(operation) + 1);
      if (history.returnedAt(operation) != History.NEVER) {
        begun[history.invokedAt(operation) + 1]++;
        ended[history.returnedAt(operation) + 1]++;
      }
    }
    for (int place = 1; place < begun.length; place++) {
      begun[place] += begun[place - 1];
      ended[place] += ended[place - 1];
    }
  }

  /** Expands all drains, unless the container type or the drained values are unknown. */
  static History taken(History history) {
    List<Call> drains = history.calls().stream().filter(call -> call.f().equals(DRAIN)).toList();
    if (drains.isEmpty() || !drains.stream().allMatch(DrainSteps::hasKnownResult)) {
      return history;
    }
    for (List<String> words : Vocabulary.CONTAINER_FUNCTIONS) {
      if (history.calls().stream().anyMatch(call -> words.contains(call.f()))) {
        return new DrainSteps(history, words).rewritten();
      }
    }
    return history;
  }

  private static boolean hasKnownResult(Call drain) {
    return drain.output() == null || drain.output() instanceof Collection<?>;
  }

  private History rewritten() {
    Map<Integer, Integer> latest = new HashMap<>();
    int[] invoked = new int[1];
    history.forEachEvent(
        true,
        event -> {
          if (event.type() == EventType.INVOKE) {
            latest.put(event.process(), invoked[0]++);
          }
          if (event.f().equals(DRAIN)) {
            drain(event, Objects.requireNonNull(latest.get(event.process())));
          } else {
            builder.copy(event);
          }
        },
        note ->
            builder.annotate(
                note.process(), note.type(), note.f(), note.value(), note.timeNs(), note.index()));
    builder.setNumbered(history.isNumbered());
    builder.setTimeTies(history.hasTimeTies());
    return builder.build();
  }

  private void drain(Event event, int operation) {
    Call call = history.call(operation);
    List<@Nullable Object> values = values(call);
    boolean begins = event.type() == EventType.INVOKE;
    boolean ordered = !(call.output() instanceof Set);
    if (!ordered || mayBeReordered || !isAlone(operation)) {
      if (begins) {
        invokeAll(event, values.size(), call.outcome() == Outcome.OK, ordered);
      } else {
        completeAll(event, values);
      }
    } else if (!begins) {
      for (Object value : values) {
        builder.appendOrThrow(step(event, EventType.INVOKE, event.process(), null));
        builder.appendOrThrow(step(event, event.type(), event.process(), value));
      }
    }
  }

  /** Whether the operation overlaps no other completed operation. */
  private boolean isAlone(int operation) {
    int returnedAt = history.returnedAt(operation);
    return returnedAt != History.NEVER
        && begun[returnedAt] - ended[history.invokedAt(operation)] == 1;
  }

  private void invokeAll(Event drain, int steps, boolean inTurn, boolean ordered) {
    List<Integer> processes = new ArrayList<>(steps);
    for (long turn = 0; turn < steps; turn++) {
      int process = turn == 0 ? drain.process() : nextProcess++;
      long step = ordered || turn == steps - 1 ? turn : Drains.ANY_STEP;
      Object argument = inTurn ? new Tagged(Drains.TURN, new Pair(drains, step)) : null;
      builder.appendOrThrow(step(drain, EventType.INVOKE, process, argument));
      processes.add(process);
    }
    stepProcesses.put(drain.process(), processes);
    drains++;
  }

  private void completeAll(Event drain, List<@Nullable Object> values) {
    List<Integer> processes = Objects.requireNonNull(stepProcesses.remove(drain.process()));
    for (int turn = 0; turn < values.size(); turn++) {
      builder.appendOrThrow(step(drain, drain.type(), processes.get(turn), values.get(turn)));
    }
  }

  /** Returns each step's result. A crashed drain may have taken every missing value. */
  private List<@Nullable Object> values(Call drain) {
    return switch (drain.outcome()) {
      case OK -> {
        List<@Nullable Object> values = new ArrayList<>();
        if (drain.output() instanceof Collection<?> taken) {
          values.addAll(taken);
        }
        values.add(null);
        yield values;
      }
      case FAIL -> List.of();
      case INFO -> Collections.nCopies(Math.max(1, missing(drain.key())), null);
    };
  }

  /** Counts the values that may have been enqueued and are not known to be dequeued. */
  private int missing(@Nullable Object key) {
    int missing = 0;
    for (int operation = 0; operation < history.size(); operation++) {
      Call call = history.call(operation);
      if (Objects.equals(key, call.key())) {
        if (call.f().equals(put)) {
          missing += call.outcome() == Outcome.FAIL ? 0 : 1;
        } else if (call.output() instanceof Collection<?> taken && call.f().equals(DRAIN)) {
          missing -= taken.size();
        } else if (call.f().equals(take)) {
          missing -= call.output() == null || call.output() instanceof Ambiguous ? 0 : 1;
        }
      }
    }
    return missing;
  }

  private Event step(Event drain, EventType type, int process, @Nullable Object value) {
    Object error = type == EventType.INVOKE ? null : drain.error();
    return new Event(type, process, take, drain.key(), value, error, drain.timeNs(), drain.index());
  }
}
