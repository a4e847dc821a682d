package io.quorate.check.history;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The user's mapping of event fields: {@code cell=key} makes {@code cell} the key, and {@code
 * region=none} ignores {@code region}. Other fields are recognised by name or ignored.
 */
public final class FieldNames {
  public static final FieldNames NONE = new FieldNames(Map.of());

  private static final String NOTHING = "none";

  private final Map<String, String> meanings;

  private FieldNames(Map<String, String> meanings) {
    this.meanings = meanings;
  }

  /** Parses one rule per field. Throws {@link IllegalArgumentException} for a bad rule. */
  public static FieldNames of(List<String> rules) {
    Map<String, String> meanings = new HashMap<>();
    for (String each : rules) {
      int equals = each.lastIndexOf('=');
      String name = equals < 0 ? "" : each.substring(0, equals).strip();
      if (name.isEmpty()) {
        throw new IllegalArgumentException(
            "'" + each + "' names no field; write FIELD=MEANING, such as cell=key");
      }
      String meaning = each.substring(equals + 1).strip().toLowerCase(Locale.ROOT);
      if (!meaning.equals(NOTHING) && EventField.named(meaning) == null) {
        throw new IllegalArgumentException(
            "'"
                + each.substring(equals + 1)
                + "' is not a field meaning; write key, value, process, f, type, time, index"
                + " or none");
      }
      if (meanings.put(name, meaning) != null) {
        throw new IllegalArgumentException(name + " is there twice; a field holds one thing");
      }
    }
    return new FieldNames(Map.copyOf(meanings));
  }

  static String rule(String field, String meaning) {
    String rule = field + "=" + meaning;
    return rule.matches("[\\w=:.+-]*") ? rule : "'" + rule.replace("'", "'\\''") + "'";
  }

  boolean isEmpty() {
    return meanings.isEmpty();
  }

  @Nullable EventField field(String name) {
    return EventField.named(meanings.getOrDefault(name, name));
  }

  void requireIn(Collection<String> there, String file) {
    for (String name : new TreeSet<>(meanings.keySet())) {
      if (!there.contains(name)) {
        throw new MalformedHistory(
            file,
            0,
            String.format(
                "has no field %s, which --field names; it has %s",
                Edn.print(name), String.join(", ", new TreeSet<>(there))));
      }
    }
  }

  boolean defines(String name) {
    return meanings.containsKey(name);
  }
}
