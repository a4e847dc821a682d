package io.quorate.openflow;

/** A request to a switch failed. The message is one line. */
public class OpenFlowException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public OpenFlowException(String message) {
    super(message);
  }

  public OpenFlowException(String message, Throwable cause) {
    super(message, cause);
  }
}
