package io.quorate.check.guess;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The fields of events, whose names are in {@link Vocabulary#FIELDS}. */
enum EventField {
  TYPE,
  PROCESS,
  F,
  KEY,
  VALUE,
  ERROR,
  TIME,
  INDEX,
  POSITION,
  /** This and the following fields are fallbacks for the standard fields above. */
  CLIENT,
  OPERATION,
  OBJECT,
  CONTENT,
  CAUSE,
  TIMESTAMP,
  ARGUMENT,
  ARGUMENTS,
  ANSWER,
  /** Either the return time or the returned value. */
  RETURNED,
  SUCCESS,
  FOUND,
  STATUS,
  BEGAN,
  ENDED;

  private static final Set<EventField> TIMES = EnumSet.of(TIME, TIMESTAMP, BEGAN, ENDED, RETURNED);

  /** Looks up a name, ignoring case and suffixes as in {@code start_ns} or {@code clientId}. */
  static @Nullable EventField named(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    EventField field = Vocabulary.FIELDS.get(lower);
    if (field != null) {
      return field;
    }
    EventField timed = Vocabulary.FIELDS.get(Spelling.withoutTimeSuffix(lower));
    if (timed != null && TIMES.contains(timed)) {
      return timed == RETURNED ? ENDED : timed;
    }
    EventField numbered = Vocabulary.FIELDS.get(Spelling.withoutIdSuffix(lower));
    return numbered == PROCESS || numbered == CLIENT ? numbered : null;
  }
}
