package io.quorate.sim;

import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.StepTaker;
import io.quorate.hosts.stream.Segment;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Feeds log entries to a simulated server, and replaces the server's process at each restart. The
 * new process keeps the data, but loses all connections.
 */
public final class RestartingTaker {
  private final Supplier<StepTaker> processes;
  private StepTaker present;
  private @Nullable Step last;

  /**
   * Starts the server's first process. All processes that the supplier creates must share the same
   * application state.
   */
  public RestartingTaker(Supplier<StepTaker> processes) {
    this.processes = processes;
    this.present = processes.get();
  }

  /**
   * Executes the next log entry on the server. A START entry in the middle of the log is a restart,
   * and goes to a new server process.
   */
  public List<StepReport> take(Step step) {
    if (step.kind() == Step.Kind.START && last != null) {
      if (step.port() != 0) {
        var _ = present.take(cutAfter(last));
      }
      present = processes.get();
    }
    last = step;
    return present.take(step);
  }

  private static Step cutAfter(Step last) {
    return new Step(
        Step.Kind.REQUEST,
        last.host(),
        last.number() + 1,
        last.timeNs(),
        last.seed(),
        0,
        0,
        Segment.PORT,
        Segment.cut(1).encode());
  }

  StepTaker present() {
    return present;
  }
}
