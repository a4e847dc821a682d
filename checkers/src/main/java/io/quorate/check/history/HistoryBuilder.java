package io.quorate.check.history;

import io.quorate.check.collect.IntList;
import io.quorate.check.collect.Interner;
import io.quorate.check.collect.LongList;
import io.quorate.check.guess.Guesses;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Pairs completions with invocations and stores the operations in primitive columns. */
public final class HistoryBuilder {
  /** Beyond this, positions would no longer fit the encodings of the engines. */
  static final int EVENTS_MAX = 1 << 30;

  final IntList process;
  final IntList call;
  final IntList invokedAt;
  final IntList completedAt;
  final LongList invokedNs;
  final LongList completedNs;

  /** For each event, the operation shifted left with 1 for a completion, or -1 - annotation. */
  final IntList eventOf;

  final CallTable calls = new CallTable();
  final List<Annotation> annotations = new ArrayList<>();
  final Map<Integer, Object> errors = new HashMap<>();
  private final Interner interner = new Interner();
  private final PendingCalls pending = new PendingCalls();

  /** Null until an operation has a position in the system's own order. */
  private @Nullable LongList positions;

  /** Null while every event's index equals its position in the history. */
  private @Nullable LongList indexes;

  /** Whether every client event has an index larger than the one before. */
  boolean numbered;

  private long lastIndex = Event.NO_INDEX;

  /** Whether the source had no invocations. */
  boolean completionsAlone;

  /** Whether timestamps gave the order of events and left some of it open. */
  boolean timeTies;

  public HistoryBuilder() {
    this(64);
  }

  /** With room for so many operations. */
  public HistoryBuilder(int operations) {
    process = new IntList(operations);
    call = new IntList(operations);
    invokedAt = new IntList(operations);
    completedAt = new IntList(operations);
    invokedNs = new LongList(operations);
    completedNs = new LongList(operations);
    eventOf = new IntList(2 * operations);
  }

  public void setNumbered(boolean numbered) {
    this.numbered = numbered;
  }

  public void setCompletionsAlone(boolean completionsAlone) {
    this.completionsAlone = completionsAlone;
  }

  public void setTimeTies(boolean timeTies) {
    this.timeTies = timeTies;
  }

  /** Returns the history so far, in which pending operations have crashed. */
  public History build() {
    return new History(this, callsWithCrashes(), calls.calls(), false);
  }

  /**
   * Returns the history of a caller that has paired the events and numbered the calls itself. It
   * takes over the columns, so the builder must not be used again.
   */
  public History build(List<Call> numbered) {
    return new History(this, call.array(true), Collections.unmodifiableList(numbered), true);
  }

  /** Appends an invocation without any check, and returns its operation. */
  public int begin(int client, long timeNs, long index) {
    int operation = process.size();
    process.add(client);
    call.add(-1);
    invokedAt.add(eventOf.size());
    completedAt.add(-1);
    invokedNs.add(timeNs);
    completedNs.add(Event.NO_TIME);
    appendIndex(index);
    eventOf.add(operation << 1);
    return operation;
  }

  /** Appends an operation's completion without any check. */
  public void end(int operation, @Nullable Object error, long timeNs, long index) {
    if (error != null) {
      errors.put(operation, error);
    }
    completedAt.set(operation, eventOf.size());
    completedNs.set(operation, timeNs);
    appendIndex(index);
    eventOf.add(operation << 1 | 1);
  }

  public void setCall(int operation, int callNumber) {
    call.set(operation, callNumber);
  }

  /** Appends the event and returns null, or rejects it and returns the reason. */
  public @Nullable String append(Event event) {
    if (eventOf.size() >= EVENTS_MAX) {
      return "more than " + EVENTS_MAX + " events; split the history";
    }
    numbered = (numbered || operations() == 0) && event.index() > lastIndex;
    lastIndex = event.index();
    return switch (event.type()) {
      case INVOKE -> invoke(event);
      case OK, FAIL, INFO -> complete(event);
    };
  }

  public void appendOrThrow(Event event) {
    String problem = append(event);
    if (problem != null) {
      throw new IllegalStateException(problem);
    }
  }

  /** Appends an event of a finished history, whose normalized replies need not echo their calls. */
  public void copy(Event event) {
    if (event.type() == EventType.INVOKE) {
      appendOrThrow(event);
    } else {
      close(event, pendingOf(event.process()));
    }
  }

  public void annotate(
      String process, EventType type, String f, @Nullable Object value, long timeNs, long index) {
    int at = eventOf.size();
    long number = index == Event.NO_INDEX ? at : index;
    annotations.add(new Annotation(at, process, type, f, value, timeNs, number));
    appendIndex(index);
    eventOf.add(-annotations.size());
  }

  public boolean isPending(int client) {
    return pending.of(client) != null;
  }

  public String pendingF(int client) {
    return pendingOf(client).f();
  }

  @Nullable Object pendingInput(int client) {
    return pendingOf(client).input();
  }

  /** Returns the event position of the client's pending invocation, or -1. */
  public int pendingSince(int client) {
    PendingCalls.Pending open = pending.of(client);
    return open == null ? -1 : invokedAt.get(open.operation());
  }

  private PendingCalls.Pending pendingOf(int client) {
    PendingCalls.Pending open = pending.of(client);
    if (open == null) {
      throw new IllegalStateException("process " + client + " has no operation pending");
    }
    return open;
  }

  public int operations() {
    return process.size();
  }

  public void replaceTimes(LongUnaryOperator correction) {
    for (int operation = 0; operation < operations(); operation++) {
      invokedNs.set(operation, correction.applyAsLong(invokedNs.get(operation)));
      completedNs.set(operation, correction.applyAsLong(completedNs.get(operation)));
    }
    annotations.replaceAll(note -> note.withTime(correction.applyAsLong(note.timeNs())));
  }

  private @Nullable String invoke(Event event) {
    PendingCalls.Pending open = pending.of(event.process());
    if (open != null) {
      return String.format(
          "process %s invokes %s while its %s is pending; complete that first, or give each client"
              + " its own process",
          event.process(), event.f(), open.f());
    }
    int operation = begin(event.process(), event.timeNs(), event.index());
    Object key = interner.of(event.key());
    pending.put(
        event.process(), new PendingCalls.Pending(operation, event.f(), key, event.value()));
    setPosition(operation, event.position());
    return null;
  }

  private @Nullable String complete(Event event) {
    PendingCalls.Pending open = pending.of(event.process());
    if (open == null) {
      return String.format(
          "process %s completes %s (%s) but has none pending; the line that invokes it is missing"
              + " or comes later",
          event.process(), event.f(), event.type().word());
    }
    if (!open.f().equals(event.f())) {
      return String.format(
          "process %s completes %s while its pending operation is %s; each completion must repeat"
              + " the function of its invocation",
          event.process(), event.f(), open.f());
    }
    String contradiction =
        Guesses.contradiction(event, open.key(), open.input(), invokedAt.get(open.operation()));
    if (contradiction != null) {
      return contradiction;
    }
    close(event, open);
    return null;
  }

  private void close(Event event, PendingCalls.Pending open) {
    pending.remove(event.process());
    int operation = open.operation();
    boolean ok = event.type() == EventType.OK;
    Object error = ok ? null : errorOf(event, open);
    Outcome outcome =
        switch (event.type()) {
          case OK -> Outcome.OK;
          case FAIL -> Outcome.FAIL;
          case INFO -> Outcome.INFO;
          case INVOKE -> throw new AssertionError("an invocation completes nothing");
        };
    boolean claims = outcome == Outcome.FAIL && ReplyClaims.isClaim(event.value());
    Object output = ok || claims ? outputOf(event, open) : null;
    setCall(operation, calls.of(new Call(open.f(), open.key(), open.input(), output, outcome)));
    end(operation, error, event.timeNs(), event.index());
    setPosition(operation, event.position());
  }

  void setPosition(int operation, long position) {
    if (position == Event.NO_POSITION) {
      return;
    }
    if (positions == null) {
      positions = new LongList();
    }
    while (positions.size() <= operation) {
      positions.add(Event.NO_POSITION);
    }
    positions.set(operation, position);
  }

  long @Nullable [] positions() {
    if (positions == null) {
      return null;
    }
    long[] all = Arrays.copyOf(positions.toArray(), operations());
    Arrays.fill(all, positions.size(), all.length, Event.NO_POSITION);
    return all;
  }

  private static @Nullable Object outputOf(Event event, PendingCalls.Pending open) {
    return Objects.equals(event.value(), open.input()) ? open.input() : event.value();
  }

  /** Old formats put the reason of a failure in the place of the value. */
  private static @Nullable Object errorOf(Event event, PendingCalls.Pending open) {
    if (event.error() != null) {
      return event.error();
    }
    return Objects.equals(event.value(), open.input()) ? null : event.value();
  }

  private void appendIndex(long index) {

    int at = eventOf.size();
    if (indexes == null) {
      if (index == at || index == Event.NO_INDEX) {
        return;
      }
      indexes = new LongList();
      for (int i = 0; i < at; i++) {
        indexes.add(i);
      }
    }
    indexes.add(index == Event.NO_INDEX ? at : index);
  }

  long @Nullable [] indexes() {
    return indexes == null ? null : indexes.toArray();
  }

  /** Returns each operation's call number, treating pending operations as crashed. */
  private int[] callsWithCrashes() {
    int[] numbers = call.toArray();
    for (PendingCalls.Pending open : pending.all()) {
      numbers[open.operation()] =
          calls.of(new Call(open.f(), open.key(), open.input(), null, Outcome.INFO));
    }
    return numbers;
  }

  /**
   * Returns a copy of the history in which the given function has rewritten each request and reply.
   * The copy does not record which model should check it.
   */
  public static History rewriting(History history, UnaryOperator<Event> rewriting) {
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
