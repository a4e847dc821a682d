package com.example.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.build.Rounds;
import io.quorate.testkit.Trial;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A trial with default settings finds each mistake, and passes the Raft that makes none. */
@Tag("slow")
final class RaftTest {
  private static final int RUNS = 200;

  @TempDir Path runs;

  private Trial trial(Supplier<Raft> members) {
    return Trial.protocol(members).runs(RUNS).named("raft").keptIn(runs);
  }

  @Test
  void theRightRaftPasses() {
    assertThat(trial(Raft::new).runs(Rounds.of(RUNS / 2)).check().answered()).isPositive();
  }

  @Tag("long")
  @ParameterizedTest
  @EnumSource
  void aMistakeIsFound(Mistake mistake) {
    assertThatThrownBy(trial(() -> new Raft(mistake)).shrinking(Duration.ZERO)::check)
        .hasMessageContainingAll("failed with seed", "Broken rule: ");
  }

  @Tag("long")
  @Test
  void aSavedFailureIsReplayed() {
    Trial trial = trial(() -> new Raft(Mistake.VOTE_NOT_SAVED)).shrinking(Duration.ZERO);

    assertThatThrownBy(trial::check).hasMessageContaining("failed with seed");
    assertThatThrownBy(trial::check).hasMessageContaining("still fails as in");
  }
}
