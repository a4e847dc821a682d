package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.sim.explore.NamedScope;
import io.quorate.sim.explore.Situation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The table of scopes in {@code docs/reference/scopes.md}. */
final class ExploredScopesTest {
  private static final Pattern ROW =
      Pattern.compile(
          "(?m)^\\| `\\./quorate explore --scope ([a-z-]+)` \\| .+ \\| (.+) \\| ([\\d,]+) \\| \\d+ s \\|$");

  record Row(String scope, List<String> situations, long states) {}

  static List<Row> rows() throws IOException {
    return ROW.matcher(Files.readString(Invocation.ROOT.resolve("docs/reference/scopes.md")))
        .results()
        .map(row -> new Row(row.group(1), List.of(row.group(2).split(", ")), number(row.group(3))))
        .toList();
  }

  private static long number(String text) {
    return Long.parseLong(text.replaceAll(",| .*", ""));
  }

  @Test
  void itHasEveryScopeAndEverySituation() throws IOException {
    assertThat(rows().stream().map(Row::scope))
        .isEqualTo(Stream.of(NamedScope.values()).map(NamedScope::toString).toList());
    assertThat(rows().stream().flatMap(row -> row.situations().stream()))
        .hasSameElementsAs(Stream.of(Situation.values()).map(Situation::words).toList());
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("rows")
  void aScopePassesAsItsRowSays(Row row, @TempDir Path temp) {
    Invocation explore =
        Invocation.of("explore", "--scope", row.scope(), "--out", temp.resolve("run"));

    assertThat(explore.exitCode())
        .as("./quorate explore --scope %s%n%s%s", row.scope(), explore.out(), explore.err())
        .isZero();
    assertThat(explore.field("reached").split(", ", -1)).containsAll(row.situations());
    assertThat(number(explore.field("states")))
        .as("the states of %s; renew its row, and its time", row.scope())
        .isCloseTo(row.states(), withinPercentage(10));
  }
}
