package io.quorate.operations;

import io.quorate.ovs.topology.TopologyException;

/**
 * An operation on a fabric or its servers was refused, or has failed. The message is one line for a
 * person. Whoever catches the bridge's errors gets this one too.
 */
public class OperationFailure extends TopologyException {
  private static final long serialVersionUID = 1L;

  public OperationFailure(String message) {
    super(message);
  }

  public OperationFailure(String message, Throwable cause) {
    super(message, cause);
  }
}
