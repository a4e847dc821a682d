package io.quorate.openflow.ovsdb;

/** A request to the database or the switch failed. The message is one line. */
public final class OvsdbException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public OvsdbException(String message) {
    super(message);
  }

  public OvsdbException(String message, Throwable cause) {
    super(message, cause);
  }
}
