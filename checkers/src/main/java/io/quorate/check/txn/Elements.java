package io.quorate.check.txn;

import io.quorate.check.history.Call;
import io.quorate.check.history.History;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Parses the calls of the two set workloads. */
final class Elements {
  private Elements() {}

  static boolean isAdd(History history, int op, Workload workload) {
    Call call = history.call(op);
    return switch (call.f()) {
      case "add", "broadcast" -> true;
      case "read" -> false;
      default -> throw mismatch(history, op, workload);
    };
  }

  static Collection<? extends @Nullable Object> seen(History history, int op, Workload workload) {
    Call call = history.call(op);
    if (call.output() instanceof Collection<?> elements) {
      return elements;
    }
    throw mismatch(history, op, workload);
  }

  private static WorkloadMismatch mismatch(History history, int op, Workload workload) {
    return new WorkloadMismatch(
        workload, history.operation(op), "add e, read with a result [e ...]");
  }
}
