package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.Rounds;
import io.quorate.testkit.example.ChainReplication;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ChainReplicationTest {

  @TempDir Path runs;

  /** Passes on what it has not saved. */
  static final class Forgetful extends ChainReplication {
    @Override
    protected void save(byte[] request) {}
  }

  @Tag("long")
  @Test
  void chain_replication_agrees() {
    TrialReport report =
        Trial.protocol(ChainReplication::new)
            .on("wan-three")
            .runs(Rounds.of(50))
            .keptIn(runs)
            .check();

    assertThat(report.answered()).isGreaterThan(1_000);
  }

  @Tag("long")
  @Test
  void a_member_that_does_not_save_is_found() {
    Trial trial =
        Trial.protocol(Forgetful::new)
            .on("wan-three")
            .runs(50)
            .keptIn(runs)
            .shrinking(Duration.ZERO);

    assertThatThrownBy(trial::check)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(" on wan-three failed with seed ");
  }
}
