package io.quorate.check.history;

import io.quorate.check.collect.IntList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Lets the other packages of this module use members of offered types that are not offered. */
public final class HistoryInternals {
  private HistoryInternals() {}

  /** Returns a copy in which each distinct call is rewritten. It has no rekeyed variants. */
  public static History rewritten(History history, UnaryOperator<Call> rewriting) {
    return history.rewritten(rewriting);
  }

  /** Returns a copy with one replacement for each of {@link History#calls}. */
  public static History withCalls(History history, List<Call> calls) {
    return history.withCalls(calls);
  }

  public static List<Rekeyed> rekeyed(History history) {
    return history.rekeyed();
  }

  public static History withRekeyed(History history, List<Rekeyed> variants) {
    return history.withRekeyed(variants);
  }

  /** Whether timestamps gave the order of events and left some of it open. */
  public static boolean hasTimeTies(History history) {
    return history.hasTimeTies();
  }

  /** Returns a copy that knows the source line of each event. */
  public static History withLines(History history, IntList lines) {
    return history.withLines(lines);
  }

  /** Returns the source line that first completes (or else invokes) the call; 0 if unknown. */
  public static long lineOf(History history, Call call) {
    return history.lineOf(call);
  }

  public static long lineOfInvocation(History history, Call call) {
    return history.lineOfInvocation(call);
  }

  public static long lineOfAnswer(History history, int operation) {
    return history.lineOfAnswer(operation);
  }

  public static int firstOperation(History history, Call call) {
    return history.firstOperation(call);
  }

  public static Event asEvent(Annotation annotation) {
    return annotation.asEvent();
  }

  public static EventType eventType(Outcome outcome) {
    return outcome.eventType();
  }

  /** Visits the events with claims as their values, so that a copy of them loses no claim. */
  public static void forEachWithClaim(
      History history, Consumer<Event> onEvent, Consumer<Annotation> onAnnotation) {
    history.forEachEvent(true, onEvent, onAnnotation);
  }

  /** Lists the events as {@link #forEachWithClaim} visits them. */
  public static List<Event> eventsWithClaims(History history) {
    List<Event> events = new ArrayList<>(history.eventCount());
    forEachWithClaim(history, events::add, _ -> {});
    return events;
  }

  /**
   * Returns a copy of the history in which the given function has rewritten each request and reply.
   * The copy does not record which model should check it.
   */
  public static History withEvents(History history, UnaryOperator<Event> rewriting) {
    HistoryBuilder builder = new HistoryBuilder();
    history.forEachEvent(
        true,
        event -> builder.copy(rewriting.apply(event)),
        note ->
            builder.annotate(
                note.process(), note.type(), note.f(), note.value(), note.timeNs(), note.index()));
    return builder.build();
  }
}
