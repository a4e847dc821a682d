package io.quorate.check.history;

/** How an operation ended. */
public enum Outcome {
  /** It took effect before it returned. */
  OK,
  /** It was refused: it changed nothing. */
  FAIL,
  /** It crashed or never completed: it may take effect any time after its invocation, or never. */
  INFO;

  /** The type of the event that completes an operation in this way. */
  public EventType eventType() {
    return switch (this) {
      case OK -> EventType.OK;
      case FAIL -> EventType.FAIL;
      case INFO -> EventType.INFO;
    };
  }
}
