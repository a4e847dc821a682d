package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.RandomSchedule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Random faults keep all invariants in groups that are trimmed, or open. {@code -Dschedules=N} runs
 * more.
 */
@Tag("slow")
class TrimmedSchedulesTest {

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"DURABLE, false", "VOLATILE, false", "DURABLE, true"})
  void invariantsHoldAndTheGroupHeals(Durability durability, boolean hosted) {
    int first = Integer.getInteger("seed", 0);
    int chosen = 0;
    for (int seed = first; seed < first + Integer.getInteger("schedules", Rounds.of(30)); seed++) {
      try {
        chosen += RandomSchedule.runTrimmed(3 + seed % 3, durability, hosted, seed).chosen();
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError(
            "replay: mvn -q -pl paxos-core test -Dtest=TrimmedSchedulesTest -Dschedules=1 -Dseed="
                + seed,
            e);
      }
    }
    assertThat(chosen).isPositive();
  }
}
