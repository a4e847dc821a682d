package com.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.fixture.Rounds;
import io.quorate.spi.Feature;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import io.quorate.testkit.Exploration;
import io.quorate.testkit.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A trial with default settings finds each mistake, and passes the Raft that makes none. */
final class RaftTest {
  private static final List<Long> STARTS =
      LongStream.of(0, 100_000, 200_000)
          .mapToObj(each -> Long.getLong("planted.from", 1) + each)
          .toList();
  private static final Pattern FAILURE = Pattern.compile("failed with seed (\\d+):\\s+([^:]+):");
  private static final Path PAGE =
      Path.of(System.getProperty("quorate.root", "..")).resolve("docs/reference/planted-bugs.md");

  @TempDir Path runs;

  private Trial trial(Supplier<OrderingProtocol> members) {
    return Trial.protocol(members).named("raft").keptIn(runs);
  }

  @Tag("long")
  @Test
  void theRightRaftPasses() {
    assertThat(trial(Raft::new).runs(Rounds.of(100)).check().answered()).isPositive();
  }

  @Tag("slow")
  @Test
  void theManualsInvariantHoldsUnlessAVoteIsForgotten() {
    String title = "one leader in a term";
    Trial right = trial(Raft::new).invariant(title, Raft::ledTerm, Raft::haveOneLeaderEach);
    Trial wrong =
        trial(() -> new Raft(Mistake.VOTE_NOT_SAVED))
            .invariant(title, Raft::ledTerm, Raft::haveOneLeaderEach);

    assertThat(right.runs(2).check().answered()).isPositive();
    assertThatThrownBy(wrong.shrinking(Duration.ZERO)::check).hasMessageContaining(title);
  }

  @Tag("long")
  @Test
  void aScheduleFindsEachOfRaftsLeaders() {
    Path schedule = Path.of(System.getProperty("quorate.root", ".."), "faults/fail-over.yaml");
    assertThat(trial(Raft::new).faults(schedule).runs(3).check().faults()).isEqualTo(9);
  }

  @Tag("long")
  @Test
  void theRightRaftPassesWithAllFeatures() {
    Trial trial = trial(() -> new Raft(Set.of(Feature.values())));

    assertThat(trial.runs(Rounds.of(20)).check().answered()).isPositive();
  }

  @Tag("long")
  @Test
  void aTrialInWhichNoSnapshotIsRestoredIsInconclusive() {
    Trial trial = trial(() -> new Raft(Set.of(Feature.SNAPSHOTS))).runs(20);

    assertThatThrownBy(trial.longestRun(Duration.ofMillis(5)).requests(List.of("one"))::check)
        .hasMessageContaining("inconclusive: no snapshot was restored");
  }

  @Tag("long")
  @ParameterizedTest
  @EnumSource
  void aMistakeIsFound(Mistake mistake) {
    assertThatThrownBy(trial(() -> new Raft(mistake)).shrinking(Duration.ZERO)::check)
        .hasMessageContainingAll("failed with seed", "Broken rule: ");
  }

  /** Takes an acknowledgment of an earlier term for one of the latest. */
  private static final class Credulous implements OrderingProtocol {
    private final Raft raft = new Raft();
    private int term;

    @Override
    public void start(ProtocolNode node, List<byte[]> saved) {
      raft.start(node, saved);
    }

    @Override
    public void tick() {
      raft.tick();
    }

    @Override
    public void receive(int from, byte[] frame) {
      if (from == ProtocolNode.CLIENT) {
        raft.receive(from, frame);
        return;
      }
      Rpc rpc = Rpc.decode(frame);
      term = Math.max(term, rpc.term());
      raft.receive(
          from,
          rpc instanceof Rpc.Appended(_, boolean matches, int index) && matches
              ? Rpc.encode(new Rpc.Appended(term, true, index))
              : frame);
    }
  }

  /** Among three members, this does harm only after five elections with the right winners. */
  @Tag("long")
  @Test
  void anAcknowledgmentOfAnEarlierTermIsFound() {
    assertThatThrownBy(trial(Credulous::new).shrinking(Duration.ZERO)::check)
        .hasMessageContaining("Broken rule: agreement");
  }

  /** Rewrites the mistake's row, which ends in the figures of the hunt. */
  @Tag("planted")
  @ParameterizedTest
  @EnumSource
  @EnabledIfSystemProperty(named = "planted", matches = "all|raft")
  void aMistakeIsFoundFromSeveralStarts(Mistake mistake) throws IOException {
    List<Catch> catches = STARTS.stream().map(start -> hunt(mistake, start)).toList();
    long median = catches.stream().map(Catch::runs).sorted().toList().get(catches.size() / 2);
    String rules = catches.stream().map(Catch::rule).distinct().collect(Collectors.joining("; "));
    String fabric =
        mistake.features().contains(Feature.CHANGES) ? "wan-three-standby" : "wan-three";
    String row =
        "%s%d | %s | %s | %d |"
            .formatted(rowStart(mistake), median, rules, fabric, catches.getFirst().seed());

    System.out.println(mistake + ": " + catches.stream().map(Catch::runs).toList());
    Files.write(
        PAGE,
        Files.readAllLines(PAGE).stream()
            .map(line -> line.startsWith(rowStart(mistake)) ? row : line)
            .toList());
  }

  private record Catch(long seed, long runs, String rule) {}

  private Catch hunt(Mistake mistake, long start) {
    Trial trial = trial(() -> new Raft(mistake)).named("from" + start).seed(start);
    Throwable failure = catchThrowable(trial.shrinking(Duration.ZERO)::check);
    assertThat(failure).as("%s from seed %d", mistake, start).isNotNull();
    MatchResult found =
        FAILURE.matcher(String.valueOf(failure.getMessage())).results().findFirst().orElseThrow();
    long seed = Long.parseLong(found.group(1));
    return new Catch(seed, seed - start + 1, found.group(2));
  }

  private static String rowStart(Mistake mistake) {
    String name = mistake.name().toLowerCase(Locale.ROOT).replace('_', '-');
    return "| `raft-%s` | %s [Source](%s) | "
        .formatted(name, mistake.description(), mistake.source());
  }

  @ParameterizedTest
  @EnumSource
  void thePageHasARowForTheMistake(Mistake mistake) throws IOException {
    assertThat(Files.readString(PAGE)).contains(rowStart(mistake));
  }

  @Tag("long")
  @Test
  void aSavedFailureIsReplayed() {
    Trial trial = trial(() -> new Raft(Mistake.VOTE_NOT_SAVED)).shrinking(Duration.ZERO);

    assertThatThrownBy(trial::check).hasMessageContaining("failed with seed");
    assertThatThrownBy(trial::check).hasMessageContaining("still fails as in");
  }

  @Tag("slow")
  @Test
  void theManualsExplorationPasses() throws IOException {
    Exploration.of(Raft::new).values(1).crashes(1).check();

    assertThat(
            Files.readString(Path.of(System.getProperty("quorate.root"), "docs/test/explore.md")))
        .contains("Exploration.of(Raft::new).values(1).crashes(1).check();");
  }
}
