package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.verdict.Budget;
import io.quorate.sim.explore.Explorer;
import io.quorate.sim.explore.SearchScope;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ExploreVerbTest {

  @Tag("long")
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
  void aPassSaysWhereItBeganAndWhatItHasNotReached() {
    Invocation explore =
        Invocation.of("explore", "--scope", "snapshot", "--values", 0, "--timeouts", 1);

    assertThat(explore.exitCode()).as(explore.out() + explore.err()).isZero();
    assertThat(explore.field("scope")).contains("values 0", "timeouts 1", "window 1");
    assertThat(explore.field("opening")).isEqualTo("S3 has missed two writes");
    assertThat(explore.field("not reached")).as("only the opening delivers").contains("delivery,");
  }

  @Test
  void optionsThatDoNotFitAreOneLine() {
    assertRefused("--scope all", "'all' is not one of [durable, ");
    assertRefused("--scope reads --members 2", "--members must be from 3 to 9, not 2");
    assertRefused("--change-to 1,10", "--change-to must be from 1 to 9, not 10");
    assertRefused("--change-to S1", "'S1' is not a list of ids");
    assertRefused("--window 0", "--window must be from 1 to ");
    assertRefused("--volatile --rollbacks 1", "--rollbacks must be 0 with --volatile");
    assertRefused("--leases", "--timeouts must be 0 with --leases");
    assertRefused(
        "--scope replacement --values 31 --losses 31 --duplicates 31 --reorderings 31 --crashes 31 --reads 31",
        "more than 2^31 combinations");
  }

  private static void assertRefused(String options, String reason) {
    Object[] words = ("explore " + options).split(" ", -1);

    assertThat(Invocation.of(words).err()).hasLineCount(1).contains(reason);
  }

  @Test
  void whenTimeRunsOutItSaysHowFarItCame() {
    Invocation explore =
        Invocation.of("explore", "--crashes", 1, "--no-reductions", "--for", "0s", "--json");

    assertThat(explore.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(explore.out()).contains("\"out-of-time\"").containsPattern("\"depth\" : [1-9]");
  }

  private static final class Deaf implements OrderingProtocol {
    @Override
    public void start(ProtocolNode node, List<byte[]> saved) {
      node.send(1, new byte[7]);
    }

    @Override
    public void receive(int from, byte[] frame) {
      throw new IllegalStateException("deaf");
    }
  }

  @Test
  void aViolationCanBeTracedButNotReplayed(@TempDir Path temp) {
    Path run =
        Explorer.ofProtocol(new SearchScope(2, 0, 0, 0, 0, 0, 0), Deaf::new, List.of(), Map.of())
            .run(true, Budget.unlimitedTime(), _ -> {})
            .save(temp.resolve("run"));

    assertThat(Invocation.of("trace", run).out()).contains("VIOLATION");
    for (String verb : List.of("replay", "shrink")) {
      assertThat(Invocation.of(verb, run).err())
          .hasLineCount(1)
          .contains("is the run of an exploration, which has no seed");
    }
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
