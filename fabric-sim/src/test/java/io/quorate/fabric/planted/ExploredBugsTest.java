package io.quorate.fabric.planted;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.TestFabrics;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The planted bugs in the table of {@code docs/explore.md}: a few, or with -Dexplored=all each. */
@Tag("planted")
final class ExploredBugsTest {

  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `([a-z][a-z-]+)` \\| (\\d) \\| ([a-z ]+) \\|$");
  private static final List<String> FEW = List.of("promise-not-stored", "no-op-over-votes");

  static Stream<Arguments> rows() throws IOException {
    boolean isAll = "all".equals(System.getProperty("explored"));
    return ROW.matcher(Files.readString(TestFabrics.root().resolve("docs/explore.md")))
        .results()
        .filter(row -> isAll || FEW.contains(row.group(1)))
        .map(row -> Arguments.of(row.group(1), Long.parseLong(row.group(2)), row.group(3)));
  }

  private static BiFunction<Boolean, Long, List<String>> withBug(String name) {
    PlantedBug bug =
        Catalogue.ALL.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
    return Mutant.of(bug).make(ExploringTrial.class);
  }

  @ParameterizedTest
  @MethodSource("rows")
  void isFound(String bug, long values, String invariant) {
    assertThat(withBug(bug).apply(true, values)).startsWith(invariant);
  }

  @Test
  void theRunIsAsShortWithoutReductions() {
    BiFunction<Boolean, Long, List<String>> exploration = withBug("restarted-leader-leads-on");

    assertThat(exploration.apply(true, 2L)).isNotEmpty().isEqualTo(exploration.apply(false, 2L));
  }
}
