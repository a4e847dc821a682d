package io.quorate.simulations.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.planted.Mutant;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The simulated controller finds each of {@link ControllerBugs}, by the check that is meant to. */
final class ControllerBugsTest {
  private static final int SEEDS_MAX = Integer.getInteger("seeds", 300);

  /** Several bugs show in one seed, which needs to pass without them only once. */
  private static final Map<Long, List<String>> SOUND = new TreeMap<>();

  @Test
  void everyPatchFitsTheSourceAndIsOnThePage() throws IOException {
    String page = Files.readString(TestFabrics.root().resolve("docs/reference/planted-bugs.md"));
    for (ControllerBugs.Case each : ControllerBugs.ALL) {
      assertThat(Mutant.sources(each.bug())).isNotEmpty();
      assertThat(page)
          .contains("| `%s` | %s | %s |".formatted(each, each.bug().wrong(), each.check().name()));
    }
  }

  @Tag("planted")
  @ParameterizedTest
  @FieldSource("io.quorate.simulations.control.ControllerBugs#ALL")
  void eachIsFoundInARunThatPassesWithoutIt(ControllerBugs.Case planted) {
    BiFunction<String, Long, List<String>> trial =
        Mutant.of(
                planted.bug(), name -> name.matches("io[.]quorate[.](simulations[.])?control[.].*"))
            .make(ControllerTrial.class);
    for (long seed = planted.seed(); seed < planted.seed() + SEEDS_MAX; seed++) {
      List<String> problems = trial.apply(ControllerTrial.NAME, seed);
      System.out.println(planted + ", seed " + seed + ": " + problems);
      if (problems.stream().anyMatch(line -> line.startsWith(planted.check().name()))) {
        assertThat(
                SOUND.computeIfAbsent(
                    seed, it -> new ControllerTrial().apply(ControllerTrial.NAME, it)))
            .isEmpty();
        return;
      }
    }
    fail("%s was not found in %d seeds", planted, SEEDS_MAX);
  }
}
