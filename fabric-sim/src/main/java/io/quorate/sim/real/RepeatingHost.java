package io.quorate.sim.real;

import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.StepTaker;
import io.quorate.hosts.step.SteppedServer;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A simulated host's server, which repeats the reports of the real copies. */
public final class RepeatingHost implements Supplier<StepTaker> {
  private final RealCopies copies;

  /** Null while the server is not started, or waits to be loaded. */
  private @Nullable ServerState state;

  public RepeatingHost(RealCopies copies) {
    this.copies = copies;
  }

  @Override
  public StepTaker get() {
    return new Taker();
  }

  private static StepReport bare(StepReport.State kind, long number) {
    return new StepReport(kind, 0, 0, number, SteppedServer.NEVER, null);
  }

  private final class Taker implements StepTaker {
    private Step.@Nullable Seed seed;
    private StepReport last = bare(StepReport.State.NOT_STARTED, 0);

    @Override
    public boolean isNext(Step step) {
      return step.kind() != Step.Kind.START
          && step.seed().equals(seed)
          && step.number() == last.number() + 1;
    }

    @Override
    public List<StepReport> take(Step step) {
      if (seed == null && step.kind() == Step.Kind.START) {
        seed = step.seed();
        state = step.number() == 0 ? copies.after(null, step) : null;
      } else if (isNext(step)) {
        state =
            copies.after(Objects.requireNonNull(state, "a host is fed before it is loaded"), step);
      } else {
        return List.of(
            seed == null || seed.equals(step.seed()) ? last : bare(StepReport.State.FOREIGN, 0));
      }
      List<StepReport> reports =
          state == null ? List.of(bare(StepReport.State.AT_REST, step.number())) : state.reports;
      last = reports.getLast();
      return reports;
    }
  }
}
