package io.quorate.fabric.planted;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.explore.Explorer;
import io.quorate.fabric.explore.SearchScope;
import io.quorate.fabric.explore.ShortestRun;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Explores the replica of a {@link Mutant} with two values, a loss, a time-out and a crash. It
 * takes options of {@code explore} that change that, and a limit in minutes. It gives the broken
 * invariant and the run's length, or nothing.
 */
public final class ExploringTrial implements BiFunction<String, Long, List<String>> {

  @Override
  public List<String> apply(String options, Long minutes) {
    List<String> words = List.of(options.split(" "));
    SearchScope scope =
        new SearchScope(
            3,
            count(words, "--values", 2),
            count(words, "--losses", 1),
            count(words, "--duplicates", 0),
            count(words, "--reorderings", 0),
            count(words, "--timeouts", 1),
            count(words, "--crashes", 1));
    ShortestRun found =
        Explorer.ofReplicas(scope, true)
            .run(
                !words.contains("--no-reductions"), Budget.of(Duration.ofMinutes(minutes)), _ -> {})
            .counterexample();
    return found == null
        ? List.of()
        : List.of(found.violation().invariant(), Integer.toString(found.steps()));
  }

  private static int count(List<String> words, String option, int usual) {
    int at = words.indexOf(option);
    return at < 0 ? usual : Integer.parseInt(words.get(at + 1));
  }
}
