package io.quorate.check.guess;

import io.quorate.base.text.ShellWord;
import io.quorate.check.history.Edn;
import io.quorate.check.history.MalformedHistory;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The rules of {@code --field}, which override every guess about a field. */
public final class FieldRules {

  private static final String NOTHING = "none";

  private final Map<String, String> meanings;

  private FieldRules(Map<String, String> meanings) {
    this.meanings = meanings;
  }

  /** Parses one rule per field. Throws {@link IllegalArgumentException} for a bad rule. */
  public static FieldRules of(List<String> rules) {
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
        throw new IllegalArgumentException(name + " is given twice; give each field one meaning");
      }
    }
    return new FieldRules(Map.copyOf(meanings));
  }

  static String rule(String field, String meaning) {

    return ShellWord.of(field + "=" + meaning);
  }

  public boolean isEmpty() {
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
