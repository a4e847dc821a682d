package io.quorate.testkit;

import io.quorate.check.Checker;
import io.quorate.check.history.Call;
import io.quorate.check.history.Outcome;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.server.RequestModel;
import java.util.List;
import java.util.stream.Stream;

/** Tells whether the replies of a run that has passed say anything about the service. */
final class Replies {
  private Replies() {}

  /** False if the model answered null to every request, and so accepted any reply. */
  static boolean wereJudged(RunResult run, Application application, Budget budget) {
    if (!(application.model() instanceof RequestModel<?> model)) {
      return true;
    }
    var _ = Checker.check(run.history(), model, budget);
    return model.hasJudged();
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
