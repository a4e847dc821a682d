package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ExploreVerbTest {

  @Test
  void aSmallScopeEndsWithItsNumberOfStates() {
    Invocation explore = Invocation.of("explore", "--losses", "any", "--reorderings", "any");

    assertThat(explore.exitCode()).as(explore.out() + explore.err()).isZero();
    assertThat(explore.field("scope"))
        .isEqualTo(
            "members 3, values 1, losses any, duplicates 0, reorderings any, timeouts 1, crashes 0");
    assertThat(explore.field("states")).matches("[\\d,]{3,} of the group, .*");
    assertThat(explore.field("verdict")).isEqualTo("no violation in any run of this scope");
  }

  @Test
  void whenTimeRunsOutItSaysHowFarItCame() {
    Invocation explore =
        Invocation.of("explore", "--crashes", 1, "--no-reductions", "--for", "0s", "--json");

    assertThat(explore.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(explore.out()).contains("\"out-of-time\"").containsPattern("\"depth\" : [1-9]");
  }

  @Test
  void aCountOutOfRangeIsOneLine() {
    assertThat(Invocation.of("explore", "--members", 0).err())
        .hasLineCount(1)
        .contains("--members must be from 1 to 9, not 0");
    assertThat(Invocation.of("explore", "--losses", "few").err())
        .hasLineCount(1)
        .contains("'few' is neither a count nor any");
  }
}
