package io.quorate.base.unit;

import io.quorate.base.text.Printable;

/**
 * A text that is not a valid time, size, rate or number. The message is {@code problem; remedy}.
 */
public final class BadQuantity extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  private final String problem;
  private final String remedy;

  private BadQuantity(String problem, String remedy) {
    super(problem + "; " + remedy);
    this.problem = problem;
    this.remedy = remedy;
  }

  /** Quotes the text as the subject of a predicate such as {@code "has no unit"}. */
  static BadQuantity of(String text, String predicate, String remedy) {
    return new BadQuantity(Printable.quoted(text) + " " + predicate, remedy);
  }

  static BadQuantity unknownUnit(String unit, String remedy) {
    return new BadQuantity("unknown unit " + Printable.quoted(unit), remedy);
  }

  public String problem() {
    return problem;
  }

  public String remedy() {
    return remedy;
  }
}
