package io.quorate.operations.plan;

import static io.quorate.operations.plan.RescueWait.Situation.REPLAYING;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.operations.plan.RescueWait.Situation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RescueWaitTest {
  private final RescueWait wait = new RescueWait(10, 30, 0);

  @ParameterizedTest
  @CsvSource({
    "FAILED_START, 0",
    "SERVING, 0",
    "HALTED, 0",
    "HOPELESS, 0",
    "BLOCKED, 11",
    "HALTING, 11",
    "REPLAYING, 31"
  })
  void onlyWhatMayPassIsAwaited(Situation situation, long overNs) {
    assertThat(wait.isOver(situation, overNs)).isTrue();
    assertThat(wait.isOver(situation, overNs - 1)).isEqualTo(overNs == 0);
  }

  @Test
  void aReplayIsNeverGivenUpWhileItAdvances() {
    for (long step = 1; step <= 100; step++) {
      wait.hasRead("h1", step, 30 * step);
      assertThat(wait.isOver(REPLAYING, 30 * step + 30)).isFalse();
    }
  }

  @Test
  void aReplayThatBeginsAgainAndAgainIsGivenUp() {
    wait.hasRead("h1", 5, 0);
    wait.hasRead("h1", 1, 10);
    wait.hasRead("h1", 5, 20);
    assertThat(wait.isOver(REPLAYING, 31)).isTrue();

    wait.hasRead("h2", 1, 31);
    assertThat(wait.isOver(REPLAYING, 31)).as("another host advances").isFalse();
  }
}
