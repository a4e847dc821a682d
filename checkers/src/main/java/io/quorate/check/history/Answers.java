package io.quorate.check.history;

import io.quorate.check.guess.AnswerRules;
import java.util.List;
import java.util.Set;

/**
 * The user's definition of what replies mean. {@code cas=ok:1,no:0} says that a cas returns 1 on
 * success and 0 on a mismatch; {@code increment=new} says that an increment returns the new count.
 * The meanings are those of {@link Meaning}, in lower case.
 */
public final class Answers {
  /** No rules: only unambiguous replies are interpreted. */
  public static final Answers NONE = of(List.of());

  private final AnswerRules rules;

  private Answers(AnswerRules rules) {
    this.rules = rules;
  }

  /** Parses one rule per function. Throws {@link IllegalArgumentException} for a bad rule. */
  public static Answers of(List<String> spec) {
    return new Answers(AnswerRules.of(spec));
  }

  /** The functions that have a rule. */
  public Set<String> functions() {
    return rules.functions();
  }

  AnswerRules rules() {
    return rules;
  }
}
