package io.quorate.check.txn;

import io.quorate.check.history.Operation;

/** An operation does not belong to the workload. The message is one line for users. */
public final class WorkloadMismatch extends RuntimeException {
  private static final long serialVersionUID = 1L;

  WorkloadMismatch(Workload workload, Operation operation, String expected) {
    super(
        String.format(
            "%s, does not belong in a %s history (%s); choose the model that fits the history",
            operation.introduction(), workload.word(), expected));
  }
}
