package io.quorate.check.history;

import io.quorate.check.collect.IntList;
import io.quorate.check.history.ReorderBuffer.SourceEvent;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates parsed events and builds the history. Errors name the source line. */
final class EventSink {
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?[0-9]++(?:[./][0-9]*+)?(?:[eE][+-]?[0-9]++)?[MN]?");

  /** Only {@code ok} asserts success; synonyms such as {@code return} do not. */
  private static final Pattern OK = Pattern.compile("(?i)\\s*:?ok\\s*");

  private final String file;
  private final Answers answers;
  private final FieldNames fields;
  private final Set<String> names = new HashSet<>();
  private HistoryBuilder builder = new HistoryBuilder();

  /** The source line of each appended event. */
  private IntList lines = new IntList();

  /** Null until an event arrives out of order; from then on it holds all events. */
  private @Nullable ReorderBuffer waiting;

  private final OperationRecords records = new OperationRecords();
  private final Structs structs;
  private final List<@Nullable KeyCandidates> labels = new ArrayList<>();
  private final UnknownFields unknown = new UnknownFields();
  private long highestIndex = Event.NO_INDEX;

  /** The first line with an event that has no index, or 0. */
  private long unnumberedLine;

  private boolean namesProcesses;

  private final Times times = new Times(this::replaceTimes);

  EventSink(String file, Answers answers, FieldNames fields) {
    this.file = file;
    this.answers = answers;
    this.fields = fields;
    this.structs = new Structs(fields, file);
  }

  RawEvent newRawEvent() {
    return new RawEvent(fields);
  }

  boolean hasUsualFields() {
    return fields.isEmpty();
  }

  String file() {
    return file;
  }

  void accept(RawEvent raw) {
    if (raw.has(EventField.BEGAN)) {
      structs.unfold(raw);
    }
    names.addAll(raw.names);
    raw.settle();
    raw.process = Dialect.process(raw.process);
    raw.timeNs = Dialect.time(raw.timeNs);
    boolean isAlone =
        waiting == null && !(raw.process instanceof Long && builder.isPending(process(raw)));
    if (raw.isWhole() || (isAlone && raw.endsWhole())) {
      String f = Dialect.function(word(Objects.requireNonNull(raw.f)));
      raw.gather(f);
      unknown.take(raw, f, true, raw.ended != null);
      raw.key = unknown.keyOf(raw);
      records.add(raw, f, this);
      return;
    }
    EventType type = type(raw);
    String f = f(raw, type);
    if (type == EventType.INVOKE) {
      raw.gather(f);
    } else if (type == EventType.OK) {
      type = completionType(raw, f);
      raw.gatherEcho(f);
    }
    requireValue(raw, type, f);
    long timeNs = timeNs(raw);
    long index = whole(raw.index, Event.NO_INDEX, "index", "events from 0", raw);
    String annotator = null;
    int process = 0;
    if (raw.process != null && !(raw.process instanceof Long)) {
      annotator = annotator(raw.process, type, raw.line);
    } else {
      process = process(raw);
      namesProcesses |= raw.process != null;
      unknown.take(raw, f, type == EventType.INVOKE, type == EventType.OK);
      raw.key = type == EventType.INVOKE ? unknown.keyOf(raw) : raw.key;
    }
    long position = annotator == null ? position(raw) : Event.NO_POSITION;
    Event event =
        new Event(type, process, f, raw.key, raw.value, raw.error, timeNs, index, position);
    take(new SourceEvent(annotator, event, raw.line));
  }

  private EventType completionType(RawEvent raw, String f) {
    if (Functions.returnsValue(f) && StatusFields.isNotFound(raw)) {
      raw.value = null;
      return EventType.OK;
    }
    if (ReplyKind.denies(raw.success)) {
      if (StatusFields.isIndeterminate(raw)) {
        return EventType.INFO;
      }
      boolean mismatch = StatusFields.isMismatch(raw, f);
      raw.value = mismatch ? (Object) false : null;
      return mismatch ? EventType.OK : EventType.FAIL;
    }
    if (raw.type != null && OK.matcher(word(raw.type)).matches()) {
      StatusFields.requireOk(raw, f, file);
      return EventType.OK;
    }
    return StatusFields.of(raw, file).eventType();
  }

  /** Rejects an argument or result outside the value field, which would otherwise be ignored. */
  private void requireValue(RawEvent raw, EventType type, String f) {
    Object elsewhere =
        switch (type) {
          case INVOKE -> raw.value == null ? raw.argument : null;
          case OK -> EchoCheck.isAck(f, raw.answer) ? null : raw.answer;
          case FAIL, INFO -> null;
        };
    if (elsewhere != null && !elsewhere.equals(raw.value)) {
      throw new MalformedHistory(
          file,
          raw.line,
          String.format(
              "an event with %s beside its value, which is %s; write as value what was %s",
              Edn.print(elsewhere),
              Edn.print(raw.value),
              type == EventType.OK ? "returned" : "asked"));
    }
  }

  void accept(Event event, long line) {
    namesProcesses = true;
    take(new SourceEvent(null, event.withTime(times.toNs(event.timeNs())), line));
  }

  /** Buffers a misplaced event if it has an index, or if the history may lack invocations. */
  private void take(SourceEvent arrival) {
    long index = arrival.event().index();
    if (waiting == null && (index == Event.NO_INDEX || index >= highestIndex)) {
      String problem = append(arrival);
      if (problem == null) {
        return;
      }
      if (index == Event.NO_INDEX && builder.operations() > 0) {
        throw new MalformedHistory(file, arrival.line(), problem);
      }
    }
    if (waiting == null) {
      waiting = taken();
    }
    waiting.add(arrival);
  }

  /** Appends the event and returns null, or returns the reason for rejecting it. */
  private @Nullable String append(SourceEvent arrival) {
    Event event = arrival.event();
    String annotator = arrival.annotator();
    if (annotator != null) {
      builder.annotate(
          annotator, event.type(), event.f(), event.value(), event.timeNs(), event.index());
    } else {
      int invokedAt = event.type() == EventType.INVOKE ? -1 : builder.pendingSince(event.process());
      String problem = builder.append(event);
      if (problem != null) {
        return problem + (invokedAt < 0 ? "" : " (invoked on line " + lines.get(invokedAt) + ")");
      }
    }
    lines.add((int) arrival.line());
    if (event.index() == Event.NO_INDEX && unnumberedLine == 0) {
      unnumberedLine = arrival.line();
    }
    highestIndex = Math.max(highestIndex, event.index());
    return null;
  }

  private ReorderBuffer taken() {
    ReorderBuffer arrivals = new ReorderBuffer(file, unnumberedLine);
    int[] place = new int[1];
    new History(builder)
        .forEachEvent(
            event -> arrivals.add(new SourceEvent(null, event, lines.get(place[0]++))),
            note -> arrivals.add(SourceEvent.of(note, lines.get(place[0]++))));
    return arrivals;
  }

  History history() {
    structs.requireClear();
    records.requireEnds(file);
    List<SourceEvent> ofRecords = records.events();
    ofRecords.forEach(this::take);
    if (waiting != null) {
      appendInOrder(waiting);
    }
    if (builder.operations() == 0) {
      throw new MalformedHistory(file, 0, "holds no operations of clients");
    }
    fields.requireIn(names, file);
    builder.timeTies = TimeTies.existIn(ofRecords.stream().map(SourceEvent::event).toList());
    History read = new History(builder).withLines(lines);
    if (!unknown.isEmpty()) {
      for (Call call : read.calls()) {
        labels.add(call.key() instanceof KeyCandidates label ? label : null);
      }
    }
    boolean integers = ValueTypes.areIntegers(read.calls());
    History history =
        CallNormalizer.named(integers ? read : Optionals.unwrapped(KeyCandidates.without(read)));
    unknown.requireNone(history, file);
    requireEchoes(history);
    if (!integers) {
      requireSameTypes(history);
    }
    return history;
  }

  /** Returns one variant of the history for each unknown field that may be the key. */
  List<Rekeyed> rekeyed(History history) {
    if (unknown.isEmpty()) {
      return List.of();
    }
    boolean inValues =
        labels.stream().anyMatch(label -> label != null && label.key() == null)
            && history.calls().stream().anyMatch(call -> call.key() != null);
    return inValues
        ? List.of()
        : KeyCandidates.rekeyed(history, labels, unknown.candidateKeys(history));
  }

  private void appendInOrder(ReorderBuffer arrivals) {
    List<SourceEvent> order = arrivals.inOrder();
    builder = new HistoryBuilder();
    builder.completionsAlone = arrivals.areCompletions();
    if (builder.completionsAlone) {
      order = CompletionsOnly.invoked(order, namesProcesses, file);
    }
    lines = new IntList();
    for (SourceEvent each : order) {
      String problem = append(each);
      if (problem != null) {
        throw new MalformedHistory(file, each.line(), problem);
      }
    }
  }

  private void requireEchoes(History history) {
    Call contradiction = EchoCheck.firstContradiction(history.calls(), answers.functions());
    if (contradiction != null) {
      int operation = history.firstOperation(contradiction);
      throw new MalformedHistory(
          file,
          lines.get(history.returnedAt(operation)),
          String.format(
              "process %d completes %s of %s, which it invoked with %s; an ok repeats the argument"
                  + " or says nil; if the system answers so, say by --answers %s=ok (invoked on line"
                  + " %d)",
              history.processOf(operation),
              contradiction.f(),
              Edn.print(contradiction.output()),
              Edn.print(contradiction.input()),
              contradiction.f(),
              lines.get(history.invokedAt(operation))));
    }
  }

  private void requireSameTypes(History history) {
    ValueTypes.Mismatch other = ValueTypes.firstMismatch(history.calls());
    if (other != null) {
      throw new MalformedHistory(
          file, history.lineOf(other.call()), other.problem() + "; write both alike");
    }
  }

  private EventType type(RawEvent raw) {
    EventType type = raw.type == null ? null : EventType.ofWord(Dialect.type(word(raw.type)));
    if (type == null) {
      String what = raw.type == null ? "no type" : "type " + Edn.print(raw.type);
      throw new MalformedHistory(
          file, raw.line, "an event with " + what + "; it must be invoke, ok, fail or info");
    }
    return type;
  }

  private String f(RawEvent raw, EventType type) {
    if (raw.f != null) {
      return Dialect.function(word(raw.f));
    }
    if (type != EventType.INVOKE && waiting == null && builder.isPending(process(raw))) {
      return builder.pendingF(process(raw));
    }
    boolean transaction =
        raw.value instanceof List<?> list && !list.isEmpty() && list.getFirst() instanceof List;
    if (transaction) {
      return "txn";
    }
    throw new MalformedHistory(
        file, raw.line, "an event with no f; name its function, such as read");
  }

  /**
   * Returns the name of a non-client process. Mistaking a client for one would drop its operations,
   * so numeric names and processes that complete with ok or fail are rejected.
   */
  private String annotator(Object process, EventType type, long line) {
    boolean named =
        process instanceof String || process instanceof Keyword || process instanceof Symbol;
    boolean number = process instanceof Number || NUMBER.matcher(word(process)).matches();
    boolean completed = type == EventType.OK || type == EventType.FAIL;
    if (!named || number || completed) {
      String what =
          process instanceof Number ? "not a whole number of 32 bits" : "not a whole number";
      String why = named && !number ? ", but completes with " + type.word() + " as clients do" : "";
      throw new MalformedHistory(
          file,
          line,
          "process " + Edn.print(process) + " is " + what + why + "; number the clients from 0");
    }
    return word(process);
  }

  int process(RawEvent raw) {
    long process = raw.process instanceof Long n ? n : 0;
    if (process != (int) process) {
      throw new MalformedHistory(
          file, raw.line, "process " + process + " does not fit 32 bits; number them anew");
    }
    return (int) process;
  }

  private long position(RawEvent raw) {
    long position = whole(raw.position, Event.NO_POSITION, "position", "places from 0", raw);
    if (raw.position != null && position < 0) {
      throw new MalformedHistory(
          file, raw.line, "position " + position + " is negative; places count from 0");
    }
    return position;
  }

  private long timeNs(RawEvent raw) {
    return (raw.timeNs instanceof Double || raw.timeNs instanceof BigDecimal)
        ? times.toNs((Number) raw.timeNs)
        : times.toNs(whole(raw.timeNs, Event.NO_TIME, "time", "nanoseconds", raw));
  }

  private void replaceTimes(LongUnaryOperator correction) {
    builder.replaceTimes(correction);
    if (waiting != null) {
      waiting.replaceTimes(correction);
    }
  }

  private long whole(
      @Nullable Object number, long absent, String field, String unit, RawEvent raw) {
    if (number == null) {
      return absent;
    }
    if (number instanceof Long n) {
      return n;
    }
    throw new MalformedHistory(
        file,
        raw.line,
        field + " " + Edn.print(number) + " is not a whole number; it counts " + unit);
  }

  static String word(Object name) {
    return switch (name) {
      case Keyword k -> k.name();
      case Symbol s -> s.name();
      case String s -> s;
      default -> Edn.print(name);
    };
  }
}
