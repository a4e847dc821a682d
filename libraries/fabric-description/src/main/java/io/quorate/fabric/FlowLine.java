package io.quorate.fabric;

/**
 * A flow entry as the user wrote it. Equality ignores the source location.
 *
 * @param text in {@code ovs-ofctl} syntax, or as a statement ({@code add-flow S1/S2 dl_type=…});
 *     one line, not blank
 * @param source its location, {@code file:line}, for messages
 */
public record FlowLine(String text, String source) {

  @Override
  public boolean equals(Object other) {
    return other instanceof FlowLine line && line.text.equals(text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }
}
