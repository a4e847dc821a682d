package io.quorate.check.guess;

import io.quorate.check.guess.ReorderBuffer.SourceEvent;
import io.quorate.check.history.Call;
import io.quorate.check.history.Edn;
import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.History;
import io.quorate.check.history.Keying;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.history.Rekeyed;
import io.quorate.check.history.Symbol;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Takes events from a parser and interprets their fields. Errors name the source line. */
public final class EventSink {
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?[0-9]++(?:[./][0-9]*+)?(?:[eE][+-]?[0-9]++)?[MN]?");

  /** The name of the whole history, and that of the file which is being parsed. */
  private final String name;

  private String file;
  private final AnswerRules answers;
  private final FieldRules fields;
  private final Set<String> names = new HashSet<>();

  private final OperationRecords records = new OperationRecords();
  private final Structs structs;
  private final List<@Nullable KeyCandidates> labels = new ArrayList<>();
  private final UnknownFields unknown = new UnknownFields();

  private boolean namesProcesses;

  /** The clients as the file names them. */
  private final Set<Object> clients = new HashSet<>();

  private final JoinedLogs logs = new JoinedLogs();
  private EventSequence events;
  private final Times times;
  private final DeclaredFields declared;

  public EventSink(String file, AnswerRules answers, FieldRules fields) {
    this.name = file;
    this.file = file;
    this.answers = answers;
    this.fields = fields;
    this.structs = new Structs(fields, file);
    this.events = new EventSequence(file);
    this.declared = new DeclaredFields(file);
    this.times = new Times(this::replaceTimes);
  }

  private void replaceTimes(LongUnaryOperator correction) {
    if (logs.isEmpty()) {
      events.replaceTimes(correction);
    } else {
      logs.replaceTimes(correction);
    }
  }

  /** Begins one of several logs whose events are to be merged by their times. */
  public void beginLog(String log) {
    file = log;
    events = logs.begin(log);
  }

  /** Ends the last of these logs. */
  public void endLogs() {
    file = name;
    events = new EventSequence(name);
    if (!declared.isEmpty()) {
      throw new MalformedHistory(name, 0, "the history of a run is complete; check it alone");
    }
  }

  /** The numbers and names of the clients; empty if the file gives none. */
  public Set<Object> clients() {
    return clients;
  }

  public RawEvent newRawEvent() {
    return new RawEvent(fields);
  }

  /**
   * Whether no field is renamed and no process renumbered, so that a parser may pass complete
   * events.
   */
  public boolean hasUsualFields() {
    return fields.isEmpty() && logs.isEmpty();
  }

  public String file() {
    return file;
  }

  AnswerRules answers() {
    return answers;
  }

  /** Takes the fields of {@code [process type f value error]}. */
  public void acceptVector(RawEvent raw) {
    if (raw.has(EventField.ERROR)) {
      String type = String.valueOf(raw.of(EventField.TYPE));
      TrailingText.requireNoValue(type, Edn.print(raw.of(EventField.ERROR)), file, raw.line);
    }
    accept(raw);
  }

  /** Takes the fields of a log line, whose error is any text after the value. */
  public void acceptLogLine(RawEvent raw, String type) {
    Object rest = raw.of(EventField.ERROR);
    if (rest != null) {
      TrailingText.requireNoValue(type, rest.toString(), file, raw.line);
    }
    accept(raw);
  }

  /** Takes an event, or a record of a whole operation, with named fields. */
  public void accept(RawEvent raw) {
    if (raw.has(EventField.BEGAN)) {
      structs.unfold(raw);
    }
    names.addAll(raw.names);
    raw.settle();
    declared.take(raw);
    raw.process = Dialect.process(raw.process);
    raw.timeNs = Dialect.time(raw.timeNs);
    if (raw.process != null && (raw.process instanceof Long || raw.began != null)) {
      clients.add(raw.process);
    }
    boolean isAlone =
        events.isInOrder() && !(raw.process instanceof Long && events.isPending(process(raw)));
    if (raw.isWhole() || (isAlone && raw.endsWhole())) {
      String f = Dialect.function(word(Objects.requireNonNull(raw.f)));
      raw.gather(f);
      unknown.take(raw, f, true, raw.ended != null);
      raw.key = unknown.keyOf(raw);
      records.add(raw, f, this);
    } else {
      acceptEvent(raw);
    }
  }

  private void acceptEvent(RawEvent raw) {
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
    events.take(new SourceEvent(annotator, event, raw.line));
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
    if (raw.type != null && Spelling.isOk(word(raw.type))) {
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
              "an event with %s beside its value, which is %s; put what was %s in the value field",
              Edn.print(elsewhere),
              Edn.print(raw.value),
              type == EventType.OK ? "returned" : "passed"));
    }
  }

  /** Takes an event that has only standard fields and needs no interpretation. */
  public void accept(Event event, long line) {
    namesProcesses = true;
    clients.add((long) event.process());
    events.take(new SourceEvent(null, Copies.withTime(event, times.toNs(event.timeNs())), line));
  }

  /**
   * Returns the parsed history if the file has the extra fields that Quorate's own runs write, such
   * as the model's name. Returns null for any other file.
   */
  @Nullable History declaredHistory(Keying keying) {
    if (declared.isEmpty()) {
      return null;
    }
    records.events().forEach(events::take);
    fields.requireIn(names, file);
    return declared.finish(events.history(namesProcesses, false), keying);
  }

  History history() {
    structs.requireClear();
    records.requireEnds(file);
    List<SourceEvent> byTime = logs.isEmpty() ? records.events() : logs.byTime(records.events());
    byTime.forEach(events::take);
    boolean timeTies = TimeTies.existIn(byTime.stream().map(SourceEvent::event).toList());
    History read = events.history(namesProcesses, timeTies);
    fields.requireIn(names, file);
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

  private void requireEchoes(History history) {
    Call contradiction = EchoCheck.firstContradiction(history.calls(), answers.functions());
    if (contradiction != null) {
      int operation = history.firstOperation(contradiction);
      throw new MalformedHistory(
          file,
          history.lineOf(contradiction),
          String.format(
              "process %s completes %s of %s, which it invoked with %s; an ok must repeat the"
                  + " argument or be nil; if the system replies this way, pass --answers %s=ok"
                  + " (invoked on line %s)",
              history.processOf(operation),
              contradiction.f(),
              Edn.print(contradiction.output()),
              Edn.print(contradiction.input()),
              contradiction.f(),
              history.lineOfInvocation(contradiction)));
    }
  }

  private void requireSameTypes(History history) {
    ValueTypes.Mismatch other = ValueTypes.firstMismatch(history.calls());
    if (other != null) {
      throw new MalformedHistory(
          file, history.lineOf(other.call()), other.problem() + "; use the same type for both");
    }
  }

  private EventType type(RawEvent raw) {
    if (raw.type == null && raw.began != null) {
      throw new MalformedHistory(
          file,
          raw.line,
          "an operation with no op; name its function in that field, such as read, or name the"
              + " field with --field, such as --field verb=f");
    }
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
    if (type != EventType.INVOKE && events.isInOrder() && events.isPending(process(raw))) {
      return events.pendingF(process(raw));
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
          file, raw.line, "process " + process + " does not fit 32 bits; renumber the processes");
    }
    return logs.isEmpty() ? (int) process : logs.process((int) process);
  }

  private long position(RawEvent raw) {
    long position = whole(raw.position, Event.NO_POSITION, "position", "positions from 0", raw);
    if (raw.position != null && position < 0) {
      throw new MalformedHistory(
          file, raw.line, "position " + position + " is negative; positions count from 0");
    }
    return position;
  }

  private long timeNs(RawEvent raw) {
    return (raw.timeNs instanceof Double || raw.timeNs instanceof BigDecimal)
        ? times.toNs((Number) raw.timeNs)
        : times.toNs(whole(raw.timeNs, Event.NO_TIME, "time", "nanoseconds", raw));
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
