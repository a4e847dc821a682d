package io.quorate.check.guess;

import io.quorate.check.collect.Pair;
import io.quorate.check.history.EventType;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The unvalidated fields of the event being parsed. One instance is reused for all events. */
public final class RawEvent {
  record Unknown(String name, @Nullable Object content) {}

  long line;

  @Nullable Object type;
  @Nullable Object process;
  @Nullable Object f;
  @Nullable Object key;
  @Nullable Object value;
  @Nullable Object error;
  @Nullable Object timeNs;
  @Nullable Object index;
  @Nullable Object position;
  @Nullable Object argument;
  @Nullable Object answer;
  @Nullable Object success;
  @Nullable Object status;

  /** Start and end times, if the record describes a whole operation. */
  @Nullable Object began;

  @Nullable Object ended;
  final List<Unknown> unknown = new ArrayList<>();
  private final Map<EventField, @Nullable Object> contents = new EnumMap<>(EventField.class);
  private final FieldRules mapping;

  /** Caches field lookups by name. */
  private final Map<String, @Nullable EventField> fields = new HashMap<>();

  /** Fields assigned by the user, which override those recognised by name. */
  private final Set<EventField> overridden = EnumSet.noneOf(EventField.class);

  /** The key field named by the user; it is combined with {@code key} if both are present. */
  private @Nullable Object userKey;

  final Set<String> names = new HashSet<>();

  RawEvent(FieldRules mapping) {
    this.mapping = mapping;
  }

  public void clear(long atLine) {
    line = atLine;
    unknown.clear();
    contents.clear();
    overridden.clear();
    userKey = null;
    names.clear();
  }

  /** Sets a field; returns false if it duplicates one of Jepsen's standard fields. */
  public boolean set(String name, @Nullable Object content) {
    if (!mapping.isEmpty()) {
      names.add(name);
    }
    EventField field = field(name);
    if (field == EventField.FOUND && !(content instanceof Boolean)) {
      field = null;
    }
    if (mapping.defines(name)) {
      if (field == EventField.KEY && !name.equals("key")) {
        userKey = content;
      } else if (field != null) {
        contents.put(field, content);
        overridden.add(field);
      }
      return true;
    }
    if (field == null) {
      unknown.add(new Unknown(name, content));
      return true;
    }
    if (overridden.contains(field)) {
      return true;
    }
    boolean again = contents.containsKey(field);
    contents.put(field, content);
    return !again || field.compareTo(EventField.POSITION) > 0;
  }

  private @Nullable EventField field(String name) {
    EventField field = fields.get(name);
    if (field == null && !fields.containsKey(name)) {
      field = mapping.field(name);
      fields.put(name, field);
    }
    return field;
  }

  boolean has(EventField field) {
    return contents.containsKey(field);
  }

  /** Resolves synonyms once all fields are set. */
  void settle() {
    type = of(EventField.TYPE);
    process = first(EventField.PROCESS, EventField.CLIENT);
    f = first(EventField.F, EventField.OPERATION);
    key = first(EventField.KEY, EventField.OBJECT);
    if (userKey != null) {
      key = of(EventField.KEY) == null ? userKey : new Pair(userKey, of(EventField.KEY));
    }
    value = first(EventField.VALUE, EventField.CONTENT);
    error = first(EventField.ERROR, EventField.CAUSE);
    takeErrorFlags();
    timeNs = first(EventField.TIME, EventField.TIMESTAMP);
    index = of(EventField.INDEX);
    position = of(EventField.POSITION);
    argument = of(EventField.ARGUMENT);
    if (argument == null) {
      argument =
          of(EventField.ARGUMENTS) instanceof List<?> all && all.size() < 2
              ? only(all)
              : of(EventField.ARGUMENTS);
    }
    answer = of(EventField.ANSWER);
    success = of(EventField.SUCCESS);
    status = of(EventField.STATUS);
    began = of(EventField.BEGAN);
    ended = of(EventField.ENDED);
    if (began != null && EventType.ofWord(Dialect.type(String.valueOf(type))) == null) {
      if (f == null) {
        f = type;
      } else if (status == null && StatusFields.ofStatus(type) != null) {
        status = type;
      }
      type = null;
      ended = first(EventField.ENDED, EventField.RETURNED);
    }
    if (began == null || of(EventField.ENDED) != null || type != null) {
      answer = first(EventField.ANSWER, EventField.RETURNED);
    }
  }

  /** A flag such as {@code "timeout": true} counts as an error of that name. */
  private void takeErrorFlags() {
    for (Unknown flag : unknown) {
      boolean isSet = Boolean.TRUE.equals(flag.content()) && StatusFields.isFailure(flag.name());
      if (isSet && (StatusFields.isNone(error) || StatusFields.isOpenError(flag.name(), true))) {
        error = flag.name();
      }
    }
  }

  @Nullable Object of(EventField field) {
    return contents.get(field);
  }

  void put(EventField field, @Nullable Object content) {
    if (content == null) {
      contents.remove(field);
    } else {
      contents.put(field, content);
    }
  }

  boolean foundNothing() {
    return Boolean.FALSE.equals(of(EventField.FOUND));
  }

  private @Nullable Object first(EventField field, EventField other) {
    return of(field) == null ? of(other) : of(field);
  }

  private static @Nullable Object only(List<?> arguments) {
    return arguments.isEmpty() ? null : arguments.getFirst();
  }

  /** Combines the argument fields that the completion of a cas repeats instead of a value. */
  void gatherEcho(String f) {
    if (value == null && answer == null && CallNormalizer.isCas(f)) {
      gather(f);
      value = value instanceof Pair pair && pair.getLast() != null ? pair : null;
    }
  }

  /** Combines the separate argument fields of a cas or transfer into one value. */
  void gather(String f) {
    if (unknown.isEmpty()) {
      return;
    }
    Map<Object, @Nullable Object> parts = new HashMap<>();
    unknown.forEach(field -> parts.put(field.name().toLowerCase(Locale.ROOT), field.content()));
    if (f.equals("transfer") && parts.containsKey("from") && parts.containsKey("to")) {
      parts.keySet().retainAll(Set.of("from", "to"));
      parts.put("amount", value);
      value = parts;
    } else if (CallNormalizer.isCas(f)) {
      parts.put("value", value);
      Object casPair = CallNormalizer.casPair(parts);
      value = casPair == null ? value : casPair;
    }
  }

  /** If a whole operation has a completion type, turns it into the status and returns true. */
  boolean endsWhole() {
    boolean ends = of(EventField.ENDED) != null && began != null && f != null && type != null;
    EventType how = ends ? EventType.ofWord(Dialect.type(String.valueOf(type))) : null;
    if (how == null || how == EventType.INVOKE) {
      return false;
    }
    status = type;
    type = null;
    return true;
  }

  boolean isWhole() {
    return began != null && type == null && f != null;
  }
}
