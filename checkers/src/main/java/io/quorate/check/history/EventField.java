package io.quorate.check.history;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The fields of events, with the names that programs give to them. */
enum EventField {
  TYPE("type"),
  PROCESS("process"),
  F("f"),
  KEY("key"),
  VALUE("value"),
  ERROR("error"),
  TIME("time"),
  INDEX("index"),
  POSITION("position"),
  /** This and the following fields are fallbacks for the standard fields above. */
  CLIENT("client", "thread", "worker", "session", "proc", "p"),
  OPERATION("op", "operation", "method", "function", "action", "command", "cmd"),
  OBJECT("k", "lock", "queue", "register", "object", "variable", "resource", "topic", "path"),
  CONTENT("val", "v", "data", "payload", "content", "amount", "by", "delta"),
  CAUSE("err", "exception"),
  TIMESTAMP("timestamp", "ts"),
  ARGUMENT("input", "arg", "argument"),
  ARGUMENTS("args", "arguments"),
  ANSWER("output", "result", "response", "reply", "answer"),
  /** Either the return time or the returned value. */
  RETURNED("return", "returned", "ret"),
  SUCCESS("success", "succeeded", "ok", "acquired", "granted", "applied", "swapped"),
  FOUND("found", "exists", "existed", "present", "hit"),
  STATUS("status", "outcome", "state"),
  BEGAN("start", "started", "begin", "began", "call", "called", "invoke", "invoked", "inv"),
  ENDED("end", "ended", "stop", "stopped", "finish", "finished", "complete", "completed");

  private static final Map<String, EventField> BY_NAME = byName();

  private static final Pattern OF_TIME =
      Pattern.compile("(.+?)[_-]?(ns|us|ms|ts|at|time|timestamp|nanos|micros|millis)");
  private static final Pattern OF_NUMBER = Pattern.compile("(.+?)[_-]?(id|no|number)");
  private static final Set<EventField> TIMES = EnumSet.of(TIME, TIMESTAMP, BEGAN, ENDED, RETURNED);

  @SuppressWarnings("ImmutableEnumChecker") // made by List.of
  private final List<String> names;

  EventField(String... names) {
    this.names = List.of(names);
  }

  private static Map<String, EventField> byName() {
    Map<String, EventField> byName = new HashMap<>();
    for (EventField field : values()) {
      field.names.forEach(name -> byName.put(name, field));
    }
    return byName;
  }

  /** Looks up a name, ignoring case and suffixes as in {@code start_ns} or {@code clientId}. */
  static @Nullable EventField named(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    EventField field = BY_NAME.get(lower);
    if (field != null) {
      return field;
    }
    Matcher time = OF_TIME.matcher(lower);
    EventField timed = time.matches() ? BY_NAME.get(time.group(1)) : null;
    if (timed != null && TIMES.contains(timed)) {
      return timed == RETURNED ? ENDED : timed;
    }
    Matcher id = OF_NUMBER.matcher(lower);
    EventField numbered = id.matches() ? BY_NAME.get(id.group(1)) : null;
    return numbered == PROCESS || numbered == CLIENT ? numbered : null;
  }

  List<String> names() {
    return names;
  }
}
