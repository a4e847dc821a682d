package io.quorate.fabric.planted;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.explore.ViewTrial;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The planted bugs in the tables of {@code docs/reference/planted-bugs.md}: a few, or with
 * -Dexplored=all each.
 */
@Tag("planted")
final class ExploredBugsTest {

  private static final long MINUTES_MAX = 10;
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `([a-z][a-z-]+)` \\|(?: `(.+?)`)? \\| ([a-z ]+) \\|");
  private static final List<String> FEW =
      List.of("promise-not-stored", "no-op-over-votes", "votes-counted-twice");

  static Stream<Arguments> rows() throws IOException {
    boolean isAll = "all".equals(System.getProperty("explored"));
    return ROW.matcher(
            Files.readString(TestFabrics.root().resolve("docs/reference/planted-bugs.md")))
        .results()
        .filter(row -> isAll || FEW.contains(row.group(1)))
        .map(row -> Arguments.of(row.group(1), Objects.toString(row.group(2), ""), row.group(3)));
  }

  private static BiFunction<String, Long, List<String>> withBug(String name) {
    PlantedBug bug =
        Catalogue.ALL.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
    return Mutant.of(bug).make(ExploringTrial.class);
  }

  @ParameterizedTest
  @MethodSource("rows")
  void isFound(String bug, String options, String invariant) {
    assertThat(withBug(bug).apply(options, MINUTES_MAX)).startsWith(invariant);
  }

  @ParameterizedTest
  @FieldSource("io.quorate.fabric.planted.ViewBugs#ALL")
  void aBugOfViewsGivesClientsTwoHistories(PlantedBug bug) {
    List<String> run = Mutant.of(bug).make(ViewTrial.class).apply("write seal alone all read", 0L);

    assertThat(run).last().asString().startsWith("clients get");
  }

  @Test
  void theRunIsAsShortWithoutReductions() {
    BiFunction<String, Long, List<String>> exploration = withBug("restarted-leader-leads-on");

    assertThat(exploration.apply("", MINUTES_MAX))
        .isNotEmpty()
        .isEqualTo(exploration.apply("--no-reductions", MINUTES_MAX));
  }
}
