package io.quorate.operations.machine;

import io.quorate.operations.OperationFailure;

/** A request got no answer, because its machine is down or cut off. It may still have arrived. */
public final class SilentMachine extends OperationFailure {
  private static final long serialVersionUID = 1;

  SilentMachine(String machine, String reason) {
    super(machine + " does not answer (" + reason + ")");
  }
}
