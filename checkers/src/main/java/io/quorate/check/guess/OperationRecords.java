package io.quorate.check.guess;

import io.quorate.check.guess.ReorderBuffer.SourceEvent;
import io.quorate.check.history.Call;
import io.quorate.check.history.Edn;
import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts records that each describe a whole operation into events, ordered by time. */
final class OperationRecords {
  /** An operation with its raw times; it crashed if it has no end. */
  private record Entry(
      int process,
      Call call,
      @Nullable Object error,
      Number began,
      @Nullable Number ended,
      long line) {

    boolean isCrashed() {
      return ended == null || call.outcome() == Outcome.INFO;
    }

    /** Whether this is either an instant call at time 0 or a crash with 0 for its end. */
    boolean mayHavePlaceholder() {
      return ended != null
          && ended.doubleValue() == 0
          && began.doubleValue() == 0
          && Structs.isEmpty(call.output());
    }

    Entry withoutEnd() {
      return new Entry(process, call, error, began, null, line);
    }

    Entry by(int other) {
      return new Entry(other, call, error, began, ended, line);
    }

    Event event(EventType type, @Nullable Object value, long timeNs) {
      Object why = type == EventType.INVOKE ? null : error;
      return new Event(type, process, call.f(), call.key(), value, why, timeNs, Event.NO_INDEX);
    }
  }

  /** The first process numbers for named clients and for clients that continue after a crash. */
  private static final int NAMED_FROM = 1_000_000;

  private static final int RESTARTED_FROM = 2_000_000;

  private final List<Entry> all = new ArrayList<>();
  private final Map<Object, Integer> names = new HashMap<>();

  /** Sees every time once before any result is used, so nothing needs correcting. */
  private final Times times = new Times(_ -> {});

  private boolean hasEnds;

  /** Whether a record that began later ended at 0, which shows that 0 stands for no end. */
  private boolean zeroIsPlaceholder;

  /** Adds a record. A record without a client gets a process of its own. */
  void add(RawEvent raw, String f, EventSink sink) {
    int process = process(raw, sink);
    boolean reads = Functions.returnsValue(f);
    findStatus(raw, reads);
    Object asked = raw.argument != null ? raw.argument : reads ? null : raw.value;
    Object reply = raw.answer != null ? raw.answer : reads ? raw.value : null;
    Number began = time(raw.began, raw.line, sink);
    Number ended = ended(raw, reply, began, sink);
    boolean nothing = reads && StatusFields.isNotFound(raw);
    boolean otherwise = StatusFields.isMismatch(raw, f);
    Call call =
        nothing || otherwise
            ? new Call(f, raw.key, asked, otherwise ? (Object) false : null, Outcome.OK)
            : new Call(f, raw.key, asked, reply, outcome(raw, ended, sink));
    hasEnds |= raw.ended != null;
    times.toNs(began);
    if (ended != null) {
      times.toNs(ended);
    }
    all.add(new Entry(process, call, raw.error, began, ended, raw.line));
  }

  private static Outcome outcome(RawEvent raw, @Nullable Number ended, EventSink sink) {
    return ended == null ? Outcome.INFO : StatusFields.of(raw, sink.file());
  }

  /** If a record has a value, a field such as {@code result} may hold its status. */
  private static void findStatus(RawEvent raw, boolean reads) {
    boolean hasValue = raw.has(EventField.VALUE) || raw.has(EventField.CONTENT);
    boolean isWord =
        raw.answer instanceof Keyword || (raw.answer instanceof String s && !s.isBlank());
    Outcome outcome = hasValue && isWord ? StatusFields.ofStatus(raw.answer) : null;
    if (raw.status == null && (outcome == Outcome.INFO || (outcome != null && reads))) {
      raw.status = raw.answer;
      raw.answer = null;
    }
  }

  /**
   * Returns null for a missing end or a placeholder: the largest long, zero or less. The reply
   * beside a placeholder is missing, or the zero value of its type.
   */
  private @Nullable Number ended(
      RawEvent raw, @Nullable Object reply, Number began, EventSink sink) {
    if (raw.ended == null) {
      return null;
    }
    Number ended = time(raw.ended, raw.line, sink);
    double at = ended.doubleValue();
    boolean before = at < began.doubleValue();
    if ((at >= Long.MAX_VALUE || (before && at <= 0)) && Structs.isEmpty(reply)) {
      zeroIsPlaceholder |= at == 0;
      return null;
    }
    if (before) {
      throw new MalformedHistory(
          sink.file(),
          raw.line,
          String.format(
              "an operation that began at %s and ended at %s; fix its times", began, ended));
    }
    return ended;
  }

  private int process(RawEvent raw, EventSink sink) {
    return switch (raw.process) {
      case null -> all.size();
      case Long _ -> sink.process(raw);
      default -> names.computeIfAbsent(raw.process, _ -> NAMED_FROM + names.size());
    };
  }

  private Number time(@Nullable Object time, long line, EventSink sink) {
    if (Dialect.time(time) instanceof Number number && !Double.isNaN(number.doubleValue())) {
      return number;
    }
    throw new MalformedHistory(
        sink.file(),
        line,
        "an operation with " + Edn.print(time) + " for a time; write a number or a date and time");
  }

  /** Rejects a history without any end time, which may be in an unknown field. */
  void requireEnds(String file) {
    if (!all.isEmpty() && !hasEnds) {
      throw new MalformedHistory(
          file,
          all.getFirst().line(),
          "no operation has an end time; call that field end, or name it with --field, such as"
              + " --field until=end");
    }
  }

  List<SourceEvent> events() {
    if (zeroIsPlaceholder) {
      all.replaceAll(whole -> whole.mayHavePlaceholder() ? whole.withoutEnd() : whole);
    }
    all.sort(
        Comparator.<Entry>comparingLong(whole -> ns(whole.began()))
            .thenComparingLong(
                whole -> whole.ended() == null ? Long.MAX_VALUE : ns(whole.ended())));
    List<SourceEvent> events = new ArrayList<>();
    Map<Integer, Integer> renumbered = new HashMap<>();
    int crashed = 0;
    for (Entry written : all) {
      Entry whole = written.by(renumbered.getOrDefault(written.process(), written.process()));
      if (whole.isCrashed()) {
        renumbered.put(written.process(), RESTARTED_FROM + crashed++);
      }
      Call call = whole.call();
      Event invocation = whole.event(EventType.INVOKE, call.input(), ns(whole.began()));
      events.add(new SourceEvent(null, invocation, whole.line()));
      if (whole.ended() != null) {
        Event completion =
            whole.event(call.outcome().eventType(), call.output(), ns(whole.ended()));
        events.add(new SourceEvent(null, completion, whole.line()));
      }
    }
    long[] timesNs = events.stream().mapToLong(each -> each.event().timeNs()).toArray();
    return TimeSort.places(events.stream().map(SourceEvent::event).toList(), timesNs).stream()
        .map(events::get)
        .toList();
  }

  private long ns(Number time) {
    return times.toNs(time);
  }
}
