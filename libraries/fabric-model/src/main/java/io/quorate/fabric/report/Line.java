package io.quorate.fabric.report;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One item of a {@link Report}, in both of its forms. Either form may be empty.
 *
 * @param label printed before each text; null if the texts stand alone, like the rows of a table
 * @param texts one for each line of output
 * @param fields what it adds to the JSON object: strings, numbers, lists and maps
 */
public record Line(@Nullable String label, List<String> texts, Map<String, Object> fields) {

  /** Adds nothing to a report. */
  public static final Line NONE = rows(List.of());

  public Line {
    texts = List.copyOf(texts);
    fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
  }

  public static Line of(Label label, String text) {
    return each(label, List.of(text));
  }

  /** Formats numbers in the same way in every locale. */
  @SuppressWarnings("AnnotateFormatMethod") // The annotation would be a dependency.
  public static Line format(Label label, String format, Object... arguments) {
    return of(label, String.format(Locale.ROOT, format, arguments));
  }

  /** A line of output for each text. */
  public static Line each(Label label, List<String> texts) {
    return new Line(label.word(), texts, object());
  }

  /** Texts that stand alone. */
  public static Line rows(List<String> texts) {
    return new Line(null, texts, object());
  }

  /** Appears only in JSON. */
  public static Line field(String key, @Nullable Object value) {
    return NONE.with(key, value);
  }

  /** Appears only in JSON. */
  public static Line fields(Map<String, ?> fields) {
    return new Line(null, List.of(), new LinkedHashMap<>(fields));
  }

  /** Adds a JSON field, unless the value is null. */
  public Line with(String key, @Nullable Object value) {
    Map<String, Object> more = new LinkedHashMap<>(fields);
    more.putAll(object(key, value));
    return new Line(label, texts, more);
  }

  /** This line if the condition holds; otherwise it appears in neither form. */
  public Line when(boolean condition) {
    return condition ? this : NONE;
  }

  /** A JSON object of alternating keys and values. A key whose value is null is left out. */
  public static Map<String, Object> object(@Nullable Object... keysAndValues) {
    assert keysAndValues.length % 2 == 0 : Arrays.toString(keysAndValues);
    Map<String, Object> object = new LinkedHashMap<>();
    for (int at = 0; at < keysAndValues.length; at += 2) {
      Object value = keysAndValues[at + 1];
      if (value != null) {
        object.put(String.valueOf(keysAndValues[at]), value);
      }
    }
    return object;
  }

  /** "1 packet", "2 packets". */
  public static String counted(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
