package io.quorate.openflow;

/** Bytes that are not an OpenFlow message: truncated, or with a length that does not fit. */
public final class MalformedMessageException extends OpenFlowException {
  private static final long serialVersionUID = 1L;

  public MalformedMessageException(String message) {
    super(message);
  }
}
