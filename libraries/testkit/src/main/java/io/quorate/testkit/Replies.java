package io.quorate.testkit;

import io.quorate.check.history.Call;
import io.quorate.check.history.Outcome;
import io.quorate.fabric.run.RunResult;
import java.util.List;
import java.util.stream.Stream;

/** Tells whether the replies of a run that has passed say anything about the service. */
final class Replies {
  private Replies() {}

  /** True if the service gave at least two different replies during the run. */
  static boolean differ(RunResult run) {
    return answered(run).map(Call::output).distinct().count() > 1;
  }

  /** True if some request got two different replies. A request that is refused never does. */
  static boolean showState(RunResult run) {
    return answered(run)
            .map(call -> List.of("" + call.input(), "" + call.output()))
            .distinct()
            .count()
        > answered(run).map(Call::input).distinct().count();
  }

  private static Stream<Call> answered(RunResult run) {
    return run.history().calls().stream().filter(call -> call.outcome() == Outcome.OK);
  }
}
