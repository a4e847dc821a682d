package io.quorate.check.guess;

import io.quorate.check.history.Tagged;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Normalizes field values that programming languages print in different ways. */
final class Dialect {
  private static final Pattern CONSTANT = Pattern.compile("[A-Z]{2,}(_[A-Z]+)*");
  private static final Pattern WHOLE = Pattern.compile("\\s*[0-9]{1,18}\\s*");

  /** Timestamps as Go, Java and Python print them. */
  private static final Pattern MOMENT =
      Pattern.compile(
          "\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d([.,]\\d{1,9})?( ?[zZ]| ?[+-]\\d\\d:?\\d\\d)?");

  private static final long NS_PER_S = 1_000_000_000;

  private Dialect() {}

  /** Accepts a process number written as a string. */
  static @Nullable Object process(@Nullable Object process) {
    return process instanceof String text && WHOLE.matcher(text).matches()
        ? (Object) Long.parseLong(text.strip())
        : process;
  }

  /** Ignores case and accepts synonyms such as Porcupine's call and return. */
  static String type(String word) {
    String lower = word.strip().toLowerCase(Locale.ROOT);
    String type = lower.startsWith(":") ? lower.substring(1) : lower;
    if (Vocabulary.INVOKE_TYPES.contains(type)) {
      return "invoke";
    }
    return Vocabulary.RETURN_TYPES.contains(type) ? "ok" : type;
  }

  /** Lower-cases known functions and enum constants; leaves other names unchanged. */
  static String function(String word) {
    String lower = word.toLowerCase(Locale.ROOT).replace('_', '-');
    return Functions.isKnown(lower) || CONSTANT.matcher(word).matches() ? lower : word;
  }

  /** Converts a date and time to nanoseconds since 1970; returns other values unchanged. */
  static @Nullable Object time(@Nullable Object time) {
    Object written = time instanceof Tagged tagged ? tagged.value() : time;
    if (!(written instanceof String text) || !MOMENT.matcher(text.strip()).matches()) {
      return time;
    }
    String iso = text.strip().replace(',', '.').replaceFirst(" ", "T").replace(" ", "");
    try {
      Instant moment =
          iso.matches(".*(?:[zZ]|[+-]\\d\\d:?\\d\\d)")
              ? OffsetDateTime.parse(iso.replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2")).toInstant()
              : LocalDateTime.parse(iso).toInstant(ZoneOffset.UTC);
      return Math.addExact(Math.multiplyExact(moment.getEpochSecond(), NS_PER_S), moment.getNano());
    } catch (DateTimeException | ArithmeticException e) {
      return time;
    }
  }
}
