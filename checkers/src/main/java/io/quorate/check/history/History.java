package io.quorate.check.history;

import io.quorate.check.collect.IntList;
import io.quorate.check.guess.KeyedValues;
import io.quorate.check.guess.ValueTypes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An immutable, thread-safe history, made by {@link HistoryRecorder} or {@link HistoryReader}.
 *
 * <p>Operations are numbered from 0 by invocation and stored in primitive columns; {@link
 * Operation} and {@link Event} objects are created on demand. Equal calls are stored once.
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc has had @hidden since Java 9; Error Prone lacks it.
public final class History {

  /** The return position of an operation that never returned. */
  public static final int NEVER = Integer.MAX_VALUE;

  // The columns may be longer than these.
  private final int size;
  private final int eventCount;

  private final int[] process;
  private final int[] call;
  private final int[] invokedAt;
  private final int[] completedAt;
  private final int[] returnedAt;
  private final long[] invokedNs;
  private final long[] completedNs;
  private final int[] eventOf;
  private final long @Nullable [] indexes;
  private final long @Nullable [] positions;
  private final List<Call> calls;
  private final List<Annotation> annotations;
  private final Map<Integer, Object> errors;
  private final boolean numbered;
  private final boolean completionsAlone;
  private final boolean timeTies;

  /** The source line of each event, or null if unknown. */
  private final @Nullable IntList lines;

  /** Variants of this history, one for each unknown field that may be the key. */
  private final List<Rekeyed> rekeyed;

  /** The name of the model against which this history should be checked; null if none is known. */
  private final @Nullable String model;

  History(HistoryBuilder builder, int[] call, List<Call> calls, boolean takesOver) {
    this.size = builder.operations();
    this.eventCount = builder.eventOf.size();
    this.process = builder.process.array(takesOver);
    this.call = call;
    this.invokedAt = builder.invokedAt.array(takesOver);
    this.completedAt = builder.completedAt.array(takesOver);
    this.invokedNs = builder.invokedNs.array(takesOver);
    this.completedNs = builder.completedNs.array(takesOver);
    this.eventOf = builder.eventOf.array(takesOver);
    this.indexes = builder.indexes();
    this.positions = builder.positions();
    this.calls = calls;
    this.annotations = List.copyOf(builder.annotations);
    this.errors = new HashMap<>(builder.errors);
    this.numbered = builder.numbered;
    this.completionsAlone = builder.completionsAlone;
    this.timeTies = builder.timeTies;
    this.lines = null;
    this.rekeyed = List.of();
    this.model = null;
    this.returnedAt = returns(size, call, calls, completedAt);
  }

  private static int[] returns(int size, int[] call, List<Call> calls, int[] completedAt) {
    BitSet crashed = new BitSet();
    for (int i = 0; i < calls.size(); i++) {
      if (calls.get(i).outcome() == Outcome.INFO) {
        crashed.set(i);
      }
    }
    if (crashed.isEmpty()) {
      return completedAt;
    }
    int[] returnedAt = completedAt.clone();
    for (int operation = 0; operation < size; operation++) {
      if (crashed.get(call[operation])) {
        returnedAt[operation] = NEVER;
      }
    }
    return returnedAt;
  }

  private History(
      History other,
      List<Call> calls,
      long @Nullable [] positions,
      @Nullable IntList lines,
      List<Rekeyed> rekeyed,
      @Nullable String model) {
    this.size = other.size;
    this.eventCount = other.eventCount;
    this.process = other.process;
    this.call = other.call;
    this.invokedAt = other.invokedAt;
    this.completedAt = other.completedAt;
    this.returnedAt = returns(size, other.call, calls, other.completedAt);
    this.invokedNs = other.invokedNs;
    this.completedNs = other.completedNs;
    this.eventOf = other.eventOf;
    this.indexes = other.indexes;
    this.positions = positions;
    this.calls = calls;
    this.annotations = other.annotations;
    this.errors = other.errors;
    this.numbered = other.numbered;
    this.completionsAlone = other.completionsAlone;
    this.timeTies = other.timeTies;
    this.lines = lines;
    this.rekeyed = rekeyed;
    this.model = model;
  }

  /** Converts a value to the type that this history uses for it, such as 0 to "0". */
  public Object spelled(Object value) {
    return ValueTypes.asIn(calls, value);
  }

  /** Returns a copy that uses each call's argument as its key, as for named locks. */
  public History keyedByArgument() {
    return rewritten(call -> new Call(call.f(), call.input(), null, call.output(), call.outcome()));
  }

  /**
   * Returns a copy keyed by [key value] pairs; a call without an argument uses its result's key.
   */
  public History keyedByPairs() {
    return rewritten(KeyedValues::splitEither);
  }

  /** Returns a copy with functions renamed according to the map. */
  public History withFunctions(Map<String, String> names) {
    return rewritten(call ->
        new Call(
            names.getOrDefault(call.f(), call.f()),
            call.key(),
            call.input(),
            call.output(),
            call.outcome()));
  }

  /**
   * Returns a copy in which each distinct call is rewritten. It has no rekeyed variants.
   *
   * @hidden
   */
  public History rewritten(UnaryOperator<Call> rewriting) {
    return withCalls(calls.stream().map(rewriting).toList());
  }

  /**
   * Returns a copy with one replacement for each of {@link #calls}.
   *
   * @hidden
   */
  public History withCalls(List<Call> replaced) {
    assert replaced.size() == calls.size();
    return new History(
        this,
        Collections.unmodifiableList(new ArrayList<>(replaced)),
        positions,
        lines,
        List.of(),
        model);
  }

  /**
   * Returns a copy that has these variants.
   *
   * @hidden
   */
  public History withRekeyed(List<Rekeyed> others) {
    return new History(this, calls, positions, lines, others, model);
  }

  /**
   * The same history under other keys that its file may mean.
   *
   * @hidden
   */
  public List<Rekeyed> rekeyed() {
    return rekeyed;
  }

  /**
   * Returns a copy that knows the source line of each event.
   *
   * @hidden
   */
  public History withLines(IntList ofEvents) {
    return new History(this, calls, positions, ofEvents, rekeyed, model);
  }

  History withModel(String name) {
    return new History(this, calls, positions, lines, rekeyed, name);
  }

  @Nullable String model() {
    return model;
  }

  /**
   * Returns the first operation that makes this call.
   *
   * @hidden
   */
  public int firstOperation(Call made) {
    int operation = 0;
    while (!calls.get(call[operation]).equals(made)) {
      operation++;
    }
    return operation;
  }

  /**
   * Returns the source line that first completes (or else invokes) the call; 0 if unknown.
   *
   * @hidden
   */
  public long lineOf(Call made) {
    int operation = firstOperation(made);
    return lines == null ? 0 : lines.get(Math.max(invokedAt[operation], completedAt[operation]));
  }

  /**
   * Returns the source line that first invokes the call; 0 if unknown.
   *
   * @hidden
   */
  public long lineOfInvocation(Call made) {
    return lines == null ? 0 : lines.get(invokedAt[firstOperation(made)]);
  }

  /**
   * Returns the source line that completes the operation; 0 if unknown.
   *
   * @hidden
   */
  public long lineOfAnswer(int operation) {
    return lines == null || completedAt[operation] < 0 ? 0 : lines.get(completedAt[operation]);
  }

  /** Returns a copy with one position (from 0, or {@link Event#NO_POSITION}) per operation. */
  public History withPositions(long[] places) {
    if (places.length != size()) {
      throw new IllegalArgumentException(places.length + " positions for " + this);
    }
    boolean any = false;
    for (long place : places) {
      if (place < Event.NO_POSITION) {
        throw new IllegalArgumentException("invalid position " + place);
      }
      any |= place != Event.NO_POSITION;
    }
    return new History(this, calls, any ? places.clone() : null, lines, rekeyed, model);
  }

  public int size() {
    return size;
  }

  /** Number of events: invocations, completions and annotations. */
  public int eventCount() {
    return eventCount;
  }

  /** The distinct calls of this history. */
  public List<Call> calls() {
    return calls;
  }

  public List<Annotation> annotations() {
    return annotations;
  }

  /** The number of an operation's call in {@link #calls()}. */
  public int callOf(int operation) {
    return call[operation];
  }

  /** Returns the call that an operation made. */
  public Call call(int operation) {
    return calls.get(call[operation]);
  }

  public int processOf(int operation) {
    return process[operation];
  }

  /** The place of an operation's invocation in the order of events. */
  public int invokedAt(int operation) {
    return invokedAt[operation];
  }

  /** The place of an operation's return in the order of events, {@link #NEVER} if it crashed. */
  public int returnedAt(int operation) {
    return returnedAt[operation];
  }

  /** Whether any operation has a place in the system's own order. */
  public boolean hasPositions() {
    return positions != null;
  }

  /** The operation's position in the system's own order, or {@link Event#NO_POSITION}. */
  public long positionOf(int operation) {
    return positions == null ? Event.NO_POSITION : positions[operation];
  }

  /** Why an operation failed or crashed, where the history says so. */
  public @Nullable Object errorOf(int operation) {
    return errors.get(operation);
  }

  /**
   * What the reply to a write of a run says about its key, such as {@code #old "a"}; otherwise
   * null. The {@linkplain io.quorate.check.history package} lists the tags.
   */
  public @Nullable Tagged claimOf(int operation) {
    Call made = call(operation);
    // In another tool's history, a tagged result is just a result.
    boolean mayClaim = model != null || made.outcome() == Outcome.FAIL;
    return mayClaim && ReplyClaims.isClaim(made.output()) ? (Tagged) made.output() : null;
  }

  /** Returns the operation with this id, from 0 to {@link #size()} - 1. */
  public Operation operation(int id) {
    return new Operation(
        id,
        process[id],
        calls.get(call[id]),
        invokedAt[id],
        returnedAt(id),
        invokedNs[id],
        completedNs[id]);
  }

  /** Visits all events in order. An operation pending at the end has only an invocation. */
  public void forEachEvent(Consumer<Event> onEvent, Consumer<Annotation> onAnnotation) {
    forEachEvent(false, onEvent, onAnnotation);
  }

  /**
   * With {@code showsClaims}, a completion that has a claim carries that claim as its value.
   *
   * @hidden
   */
  public void forEachEvent(
      boolean showsClaims, Consumer<Event> onEvent, Consumer<Annotation> onAnnotation) {
    for (int at = 0; at < eventCount; at++) {
      int code = eventOf[at];
      if (code < 0) {
        onAnnotation.accept(annotations.get(-1 - code));
      } else {
        onEvent.accept(event(at, code >> 1, (code & 1) == 1, showsClaims));
      }
    }
  }

  /** The events without the annotations, as a list made for this call. */
  public List<Event> events() {
    List<Event> events = new ArrayList<>(eventCount);
    forEachEvent(events::add, annotation -> {});
    return events;
  }

  /** Whether the source gave distinct indexes, which then define the order of events. */
  public boolean isNumbered() {
    return numbered;
  }

  /** Whether the source had no invocations, so that the earliest possible ones were assumed. */
  public boolean isOfCompletionsAlone() {
    return completionsAlone;
  }

  /** Lists the events. A completion that has a claim carries that claim as its value. */
  public List<Event> eventsWithClaims() {
    List<Event> events = new ArrayList<>(eventCount());
    forEachEvent(true, events::add, _ -> {});
    return events;
  }

  /**
   * Whether timestamps gave the order of events and left some of it open.
   *
   * @hidden
   */
  public boolean hasTimeTies() {
    return timeTies;
  }

  /** Whether no client event is stamped earlier than the one before it. */
  boolean timesAscend() {
    long before = Event.NO_TIME;
    for (int code : eventOf) {
      if (code >= 0) {
        long timeNs = ((code & 1) == 0 ? invokedNs : completedNs)[code >> 1];
        if (timeNs < before) {
          return false;
        }
        before = timeNs;
      }
    }
    return true;
  }

  /** The source index of the event at this position. */
  public long indexOf(int at) {
    return indexes == null ? at : indexes[at];
  }

  private Event event(int at, int operation, boolean completion, boolean showsClaims) {
    Call c = calls.get(call[operation]);
    if (!completion) {
      return new Event(
          EventType.INVOKE,
          process[operation],
          c.f(),
          c.key(),
          c.input(),
          null,
          invokedNs[operation],
          indexOf(at),
          completedAt[operation] < 0 ? positionOf(operation) : Event.NO_POSITION);
    }
    boolean showsOutput = claimOf(operation) == null ? c.outcome() == Outcome.OK : showsClaims;
    return new Event(
        c.outcome().eventType(),
        process[operation],
        c.f(),
        c.key(),
        showsOutput ? c.output() : c.input(),
        errors.get(operation),
        completedNs[operation],
        indexOf(at),
        positionOf(operation));
  }

  @Override
  public String toString() {
    return "History of " + size() + " operations";
  }
}
