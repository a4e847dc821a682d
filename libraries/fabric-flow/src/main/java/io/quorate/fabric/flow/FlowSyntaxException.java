package io.quorate.fabric.flow;

/**
 * A flow, group or statement that cannot be read. The message is one line: what is wrong, the
 * offending words in quotes, and how to fix it. The caller adds the text's location.
 */
public final class FlowSyntaxException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Takes one line with what is wrong, the offending word, and how to fix it. */
  public FlowSyntaxException(String message) {
    super(message);
  }
}
