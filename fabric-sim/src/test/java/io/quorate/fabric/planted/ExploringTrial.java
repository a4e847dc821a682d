package io.quorate.fabric.planted;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.cause.CauseText;
import io.quorate.sim.explore.Allowance;
import io.quorate.sim.explore.Explored;
import io.quorate.sim.explore.Explorer;
import io.quorate.sim.explore.NamedScope;
import io.quorate.sim.explore.SearchScope;
import io.quorate.sim.explore.ShortestRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

/**
 * Explores the replica of a {@link Mutant}. It takes {@code --scope}, {@code --out}, {@code
 * --no-reductions} and the counts of {@code explore}, and a limit of states. It gives the broken
 * invariant, the run's length and the run's story, or else the summary.
 */
public final class ExploringTrial implements BiFunction<List<String>, Long, List<String>> {

  @Override
  public List<String> apply(List<String> words, Long statesMax) {
    int[] states = {0};
    Budget budget = Budget.unlimitedTime().withCancellation(() -> states[0] > statesMax);
    Explored explored =
        Explorer.ofReplicas(scope(words))
            .run(!words.contains("--no-reductions"), budget, extent -> states[0] = extent.states());
    ShortestRun found = explored.counterexample();
    if (found == null) {
      return List.of(explored.report().text());
    }
    Path run = explored.save(Path.of(value(words, "--out")));
    return List.of(
        found.violation().invariant(),
        Integer.toString(found.steps()),
        String.join("\n", CauseText.of(run).story()));
  }

  private static SearchScope scope(List<String> words) {
    String name = value(words, "--scope").toUpperCase(Locale.ROOT).replace('-', '_');
    SearchScope scope = NamedScope.valueOf(name).scope();
    for (Allowance allowance : Allowance.values()) {
      if (words.contains("--" + allowance.word())) {
        scope = scope.with(allowance, Integer.parseInt(value(words, "--" + allowance.word())));
      }
    }
    return scope;
  }

  private static String value(List<String> words, String option) {
    return words.get(words.indexOf(option) + 1);
  }
}
