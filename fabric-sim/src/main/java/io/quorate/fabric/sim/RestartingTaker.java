package io.quorate.fabric.sim;

import io.quorate.fabric.hosts.step.Step;
import io.quorate.fabric.hosts.step.StepReport;
import io.quorate.fabric.hosts.step.StepTaker;
import io.quorate.fabric.stream.Segment;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A server's processes one after the other. Each has the data of the one before, but none of its
 * connections.
 */
public final class RestartingTaker {
  private final Supplier<StepTaker> processes;
  private StepTaker present;
  private @Nullable Step last;

  /** All {@code processes} share one service. */
  public RestartingTaker(Supplier<StepTaker> processes) {
    this.processes = processes;
    this.present = processes.get();
  }

  /** Takes the next step. A start after other steps begins a new process. */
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
