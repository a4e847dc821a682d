package io.quorate.fabric.planted;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.TestFabrics;
import io.quorate.sim.explore.NamedScope;
import io.quorate.sim.explore.VoteTrial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The planted bugs that {@code docs/reference/planted-bugs.md} lists as found by exploration: the
 * first of each scope, or with -Dexplored=all each.
 */
@Tag("planted")
final class ExploredBugsTest {

  private static final long STATES_MAX = 50_000_000;
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `([a-z0-9-]+)` \\| `(--scope ([a-z-]+).*?)` \\| (.+) \\|$");

  /** Bugs that campaigns do not hunt. */
  static final List<PlantedBug> ONLY_EXPLORED =
      List.of(
          PlantedBug.named(
                  "second-slot-executed", "A request that is in two slots is executed in both.")
              .in(
                  "paxos/machine/Execution",
                  "case REPEATED -> Outcome.REPEATED;",
                  "case REPEATED -> Outcome.EXECUTED;"),
          PlantedBug.named(
                  "range-outvoted-by-itself",
                  "A new leader takes a range's own vote for a later one, and drops the range.")
              .in(
                  "paxos/message/HighestVotes",
                  "vote.ballot().compareTo(range.ballot()) > 0",
                  "vote.ballot().compareTo(range.ballot()) >= 0"),
          PlantedBug.named(
                  "first-ballot-used-again",
                  "The first leader leads again with a copy of its disk from before its first start.")
              .in(
                  "paxos/restart/PeerHistory",
                  "return incarnation == 1 && !isRepeated;",
                  "return incarnation == 1;"),
          PlantedBug.named(
                  "forgotten-ballot-goes-on",
                  "A restored leader accepts the answer of a member that can still vote for the leader's forgotten proposal.")
              .in(
                  "paxos/restart/RecoveryAnswer",
                  "return lowestPromise < ballot.packed();",
                  "return false;"));

  @TempDir private Path temp;

  private static List<MatchResult> table() throws IOException {
    Path page = TestFabrics.root().resolve("docs/reference/planted-bugs.md");
    return ROW.matcher(Files.readString(page)).results().toList();
  }

  static Stream<Arguments> rows() throws IOException {
    boolean isAll = "all".equals(System.getProperty("explored"));
    Set<String> scopes = new LinkedHashSet<>();
    return table().stream()
        .filter(row -> isAll || scopes.add(row.group(3)))
        .map(row -> Arguments.of(row.group(1), row.group(2), row.group(4)));
  }

  private List<String> explore(String name, String options) {
    PlantedBug bug =
        Stream.concat(Catalogue.ALL.stream(), ONLY_EXPLORED.stream())
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow();
    List<String> words = new ArrayList<>(List.of(options.split(" ")));
    words.addAll(List.of("--out", temp.resolve(name).toString()));
    return Mutant.of(bug).make(ExploringTrial.class).apply(words, STATES_MAX);
  }

  @Test
  void everyScopeFindsABugWithoutFurtherOptions() throws IOException {
    assertThat(table())
        .extracting(row -> row.group(2))
        .containsAll(Stream.of(NamedScope.values()).map(each -> "--scope " + each).toList());
  }

  @ParameterizedTest
  @MethodSource("rows")
  void isFoundAndExplained(String bug, String options, String invariant) {
    List<String> found = explore(bug, options);

    assertThat(found).startsWith(invariant);
    assertThat(found.getLast()).containsPattern("S\\d receives ");
  }

  @ParameterizedTest
  @FieldSource("io.quorate.fabric.planted.VoteBugs#ALL")
  void aBugOfTheVoteGivesClientsTwoHistories(PlantedBug bug) {
    List<String> run = Mutant.of(bug).make(VoteTrial.class).apply("write read", 0L);

    assertThat(run).last().asString().startsWith("clients get");
  }

  @Test
  void theRunIsAsShortWithoutReductions() {
    String options = "--scope durable --values 2";
    List<String> reduced = explore("restarted-leader-leads-on", options);

    assertThat(explore("restarted-leader-leads-on", options + " --no-reductions"))
        .startsWith("one value a ballot", reduced.get(1));
  }
}
