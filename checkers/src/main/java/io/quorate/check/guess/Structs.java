package io.quorate.check.guess;

import io.quorate.check.history.Edn;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.history.Outcome;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Flattens the input and output structs of Porcupine operations. Go serializes unused fields too,
 * with zero values.
 */
final class Structs {

  /** A success flag and the line where it was first false; 0 once it has been true. */
  private record Refusal(String flag, long line) {}

  /** What a reply may have beside the value that it leaves out. */
  private static final Set<EventField> BESIDE_VALUE =
      EnumSet.of(
          EventField.KEY,
          EventField.ERROR,
          EventField.CAUSE,
          EventField.SUCCESS,
          EventField.FOUND,
          EventField.STATUS);

  private final FieldRules mapping;
  private final String file;
  private final Map<String, Refusal> refusals = new LinkedHashMap<>();

  /** The members of each map that was written. A read that returns such a map returns a value. */
  private final Set<Set<?>> storedMembers = new HashSet<>();

  /** The first line of each kind of reply that reports success and has no value. */
  private final Map<Set<?>, Long> omissions = new LinkedHashMap<>();

  private boolean writesEmpty;
  private boolean readsEmpty;

  Structs(FieldRules mapping, String file) {
    this.mapping = mapping;
    this.file = file;
  }

  /** Copies struct members into the event's fields, before synonyms are resolved. */
  void unfold(RawEvent raw) {
    boolean isUnfolded = false;
    if (functionOf(raw) == null && raw.of(EventField.ARGUMENT) instanceof Map<?, ?> asked) {
      String function = nameOfFunction(asked);
      if (function != null) {
        isUnfolded = true;
        raw.put(EventField.ARGUMENT, null);
        asked.forEach((name, part) -> ask(raw, name(name), part, name(name).equals(function)));
      }
    }
    Object function = functionOf(raw);
    if (function != null) {
      String f = Dialect.function(EventSink.word(function));
      if (isUnfolded && !UnknownFields.takesValue(f) && isEmpty(raw.of(EventField.VALUE))) {
        raw.put(EventField.VALUE, null);
      }
      if (UnknownFields.takesValue(f)) {
        Stream.of(EventField.VALUE, EventField.CONTENT, EventField.ARGUMENT)
            .forEach(field -> written(raw.of(field)));
      }
      if (raw.of(EventField.ANSWER) instanceof Map<?, ?> returned) {
        answer(raw, f, returned);
      }
    }
  }

  private void written(@Nullable Object value) {
    writesEmpty |= value != null && isEmpty(value);
    if (value instanceof Map<?, ?> map) {
      storedMembers.add(map.keySet());
    }
  }

  private static @Nullable Object functionOf(RawEvent raw) {
    Object f = raw.of(EventField.F) == null ? raw.of(EventField.OPERATION) : raw.of(EventField.F);
    return f == null ? raw.of(EventField.TYPE) : f;
  }

  /** Whether the value is missing or one of Go's zero values. */
  static boolean isEmpty(@Nullable Object value) {
    return value == null || Vocabulary.ZERO_VALUES.contains(value);
  }

  private static String name(@Nullable Object name) {
    return name == null ? "" : ValueTypes.text(name);
  }

  private @Nullable String nameOfFunction(Map<?, ?> asked) {
    String other = null;
    for (Object each : asked.keySet()) {
      String name = name(each);
      EventField field = mapping.field(name);
      if (field == EventField.F || field == EventField.OPERATION) {
        return name;
      }
      other = Spelling.isFunctionMember(name) ? name : other;
    }
    return other;
  }

  private void ask(RawEvent raw, String name, @Nullable Object part, boolean isFunction) {
    if (!isFunction) {
      EventField field = mapping.field(name);
      if (field == null || !raw.has(field)) {
        raw.set(name, part);
      }
    } else if (part instanceof String || part instanceof Keyword) {
      raw.put(EventField.OPERATION, part);
    } else {
      throw new MalformedHistory(
          file,
          raw.line,
          String.format(
              "an operation with %s %s for its function, which is not a name; write a name, such"
                  + " as get, put or append",
              name, Edn.print(part)));
    }
  }

  /** Flattens the output struct, unless it has unknown members. */
  private void answer(RawEvent raw, String f, Map<?, ?> returned) {
    Map<EventField, @Nullable Object> parts = new EnumMap<>(EventField.class);
    String flag = null;
    for (Map.Entry<?, ?> part : returned.entrySet()) {
      String name = name(part.getKey());
      EventField field = mapping.field(name);
      raw.names.add(name);
      if (field == EventField.CONTENT || field == EventField.ANSWER) {
        field = EventField.VALUE;
      }
      if (field != null) {
        parts.put(field, part.getValue());
        flag = field == EventField.SUCCESS && !mapping.defines(name) ? name : flag;
      } else if (StatusFields.isErrorFlag(name, part.getValue())) {
        raw.set(name, part.getValue());
      } else if (!Spelling.isReplyMetadata(name) && !mapping.defines(name)) {
        return;
      }
    }
    if (Functions.returnsValue(f) && !parts.containsKey(EventField.VALUE)) {
      if (!BESIDE_VALUE.containsAll(parts.keySet()) || storedMembers.contains(returned.keySet())) {
        return;
      }
      if (reportsSuccess(parts)) {
        omissions.putIfAbsent(returned.keySet(), raw.line);
      }
    }
    Object value = parts.remove(EventField.VALUE);
    boolean empty = isEmpty(value);
    readsEmpty |= empty && value != null && Functions.returnsValue(f);
    if (flag != null && empty) {
      flagged(raw, f, flag, ReplyKind.denies(parts.get(EventField.SUCCESS)));
    }
    boolean returnsValue = Functions.returnsValue(f) || f.equals("contains");
    raw.put(EventField.ANSWER, empty && !returnsValue ? null : value);
    parts.forEach((field, part) -> {
      if (!raw.has(field)) {
        raw.put(field, part);
      }
    });
  }

  private static boolean reportsSuccess(Map<EventField, @Nullable Object> parts) {
    return !Boolean.FALSE.equals(parts.get(EventField.FOUND))
        && StatusFields.isNone(parts.get(EventField.ERROR))
        && StatusFields.ofStatus(parts.get(EventField.STATUS)) == Outcome.OK;
  }

  /** A false flag in an empty struct may mean failure, not found, or an unused field. */
  private void flagged(RawEvent raw, String f, String flag, boolean denies) {
    if (Functions.returnsValue(f) && denies) {
      throw new MalformedHistory(
          file,
          raw.line,
          String.format(
              "%s returned %s false, which may mean that it failed or that it found nothing; pass"
                  + " --field %s=success or --field %s=found",
              f, flag, flag, flag));
    }
    if (Vocabulary.WRITES.contains(f) || Vocabulary.INSERTS.contains(f)) {
      Refusal refusal = refusals.get(f);
      if (!denies) {
        refusals.put(f, new Refusal(flag, 0));
      } else if (refusal == null) {
        refusals.put(f, new Refusal(flag, raw.line));
      }
    }
  }

  /**
   * Rejects a flag that is false for every update of one function: it may just be unused. Also
   * rejects a reply without a value if it may stand for a written value, since Go's {@code
   * omitempty} leaves out 0 and "" too.
   */
  void requireClear() {
    omissions.forEach((members, line) -> {
      if ((writesEmpty && !readsEmpty) || storedMembers.contains(members)) {
        throw new MalformedHistory(
            file,
            line,
            "a reply without a value may mean nil or a value that was written, such as 0 or \"\";"
                + " give each reply to a read a value, or null");
      }
    });
    refusals.forEach((f, refusal) -> {
      if (refusal.line() > 0) {
        throw new MalformedHistory(
            file,
            refusal.line(),
            String.format(
                "each %s returned %s false, which may mean that it failed or that the field"
                    + " is unused; pass --field %s=success or --field %s=none",
                f, refusal.flag(), refusal.flag(), refusal.flag()));
      }
    });
  }
}
