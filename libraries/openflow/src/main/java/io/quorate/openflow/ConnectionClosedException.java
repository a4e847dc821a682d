package io.quorate.openflow;

/** The switch has ended the connection without a reason. */
final class ConnectionClosedException extends OpenFlowException {
  private static final long serialVersionUID = 1L;

  ConnectionClosedException() {
    super("the switch closed the connection");
  }
}
