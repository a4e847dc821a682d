package io.quorate.check.history;

import io.quorate.check.guess.FieldRules;
import java.util.List;

/**
 * The user's mapping of event fields: {@code cell=key} makes {@code cell} the key, and {@code
 * region=none} ignores {@code region}. Other fields are recognised by name or ignored.
 */
public final class FieldNames {
  /** No rules: fields are recognised by their names alone. */
  public static final FieldNames NONE = of(List.of());

  private final FieldRules rules;

  private FieldNames(FieldRules rules) {
    this.rules = rules;
  }

  /** Parses one rule per field. Throws {@link IllegalArgumentException} for a bad rule. */
  public static FieldNames of(List<String> rules) {
    return new FieldNames(FieldRules.of(rules));
  }

  FieldRules rules() {
    return rules;
  }
}
