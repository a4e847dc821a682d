package io.quorate.operations.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class RestartRoomTest {
  private static final long MIB = 1 << 20;

  /** Three members and hosts on a disk of 8 GiB, whose margin is 256 MiB. */
  private static long ballastMib(long files, long log, long held, long free) {
    return new RestartRoom(files * MIB, 3, 3, log * MIB, held * MIB, free * MIB, 8_192 * MIB)
            .ballastBytes()
        / MIB;
  }

  @Test
  void theBallastHoldsAllCopiesTheBacklogAndTheMargin() {
    assertThat(ballastMib(100, 0, 0, 7_000)).isEqualTo(1_000);
  }

  @Test
  void itStaysWhileTheLogFillsTheRest() {
    assertThat(ballastMib(100, 6_000, 1_000, 100)).isEqualTo(1_000);
  }

  @Test
  void itGrowsOnlyIntoRoomThatTheLogCanSpare() {
    assertThat(ballastMib(100, 6_000, 0, 556)).isEqualTo(300);
    assertThat(ballastMib(100, 6_000, 0, 100)).isZero();
  }

  @Test
  void itTakesAtMostHalfOfTheRoomForLogs() {
    assertThat(ballastMib(100, 100, 0, 1_700)).isEqualTo(900);
  }

  @Test
  void theFormerFilesGiveWayBeforeTheNextRestartLacksRoom() {
    RestartRoom room = new RestartRoom(100 * MIB, 3, 3, 0, 1_000 * MIB, 300 * MIB, 8_192 * MIB);

    assertThat(room.canSpare(44 * MIB)).isTrue();
    assertThat(room.canSpare(45 * MIB)).isFalse();
  }

  @Test
  void itGivesWayToDataThatIsTooLargeForARestart() {
    assertThat(ballastMib(1_000, 100, 1_000, 4_000)).isZero();
  }
}
