package io.quorate.fabric.planted;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.explore.Explorer;
import io.quorate.fabric.explore.SearchScope;
import io.quorate.fabric.explore.ShortestRun;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Explores the replica of a {@link Mutant} with a loss, a time-out and a crash. It takes whether to
 * reduce and the number of values, and gives the broken invariant and the run's length, or nothing.
 */
public final class ExploringTrial implements BiFunction<Boolean, Long, List<String>> {

  @Override
  public List<String> apply(Boolean reduces, Long values) {
    SearchScope scope = new SearchScope(3, values.intValue(), 1, 0, 0, 1, 1);
    ShortestRun found =
        Explorer.ofReplicas(scope, true)
            .run(reduces, Budget.of(Duration.ofMinutes(10)), _ -> {})
            .counterexample();
    return found == null
        ? List.of()
        : List.of(found.violation().invariant(), Integer.toString(found.steps()));
  }
}
