package io.quorate.simulations.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.planted.Mutant;
import io.quorate.fabric.planted.PlantedBug;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The simulated store finds each of {@link EtcdBugs}. */
final class EtcdBugsTest {
  private static final int SEEDS_MAX = Integer.getInteger("seeds", 1_000);

  @Test
  void everyPatchFitsTheSourceAndIsOnThePage() throws IOException {
    String page = Files.readString(TestFabrics.root().resolve("docs/reference/planted-bugs.md"));

    for (EtcdBugs.Case each : EtcdBugs.ALL) {
      assertThat(Mutant.sources(each.bug())).isNotEmpty();
      assertThat(page).contains("| `%s` | %s |".formatted(each, each.bug().wrong()));
    }
  }

  @Tag("planted")
  @ParameterizedTest
  @FieldSource("io.quorate.simulations.store.EtcdBugs#ALL")
  void eachIsFoundInARunThatPassesWithoutIt(EtcdBugs.Case planted) {
    BiFunction<String, Long, List<String>> trial = plant(planted.bug()).make(StoreTrial.class);

    for (long seed = planted.seed(); seed < planted.seed() + SEEDS_MAX; seed++) {
      List<String> problems = trial.apply(planted.place(), seed);
      if (!problems.isEmpty()) {
        System.out.println(planted + ", seed " + seed + ", " + problems.getFirst());
        assertThat(new StoreTrial().apply(planted.place(), seed)).isEmpty();
        return;
      }
    }
    fail("%s was not found in %d seeds", planted, SEEDS_MAX);
  }

  /** A bug in the store shares the simulator with this test, and so finds it compiled. */
  private static Mutant plant(PlantedBug bug) {
    boolean isInStore = bug.edits().stream().allMatch(each -> each.file().startsWith("store/"));
    String anew = isInStore ? "io[.]quorate[.](simulations[.])?store[.].*" : "io[.]quorate[.].*";
    return Mutant.of(
        bug, name -> name.matches(anew) && !name.startsWith("io.quorate.store.proto."));
  }
}
