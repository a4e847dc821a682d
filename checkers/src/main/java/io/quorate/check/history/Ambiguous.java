package io.quorate.check.history;

/** An ambiguous reply. Models treat it as success; {@link Interpretations} tries other meanings. */
public record Ambiguous(Object answer) {
  @Override
  public String toString() {
    return Edn.print(answer);
  }
}
