package io.quorate.operations.plan;

import static io.quorate.operations.plan.ReplayPatience.STALL_NS;
import static io.quorate.operations.plan.ReplayPatience.Situation.ANSWERING;
import static io.quorate.operations.plan.ReplayPatience.Situation.BLOCKED;
import static io.quorate.operations.plan.ReplayPatience.Situation.REPLAYING;
import static io.quorate.operations.plan.ReplayPatience.Situation.SHORT;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ReplayPatienceTest {

  private final ReplayPatience wait = new ReplayPatience(2 * STALL_NS, 0);

  @Test
  void serversThatStallAfterTheirReplayAreAwaitedAgain() {
    assertThat(wait.isOver(ANSWERING, 1)).isFalse();
    assertThat(wait.isOver(REPLAYING, 2)).isFalse();
    assertThat(wait.isOver(ANSWERING, 3)).isFalse();
    assertThat(wait.isOver(ANSWERING, 4)).isTrue();
  }

  @Test
  void soAreMembersThatDoNotReportForAMoment() {
    assertThat(wait.isOver(ANSWERING, 1)).isFalse();
    assertThat(wait.isOver(SHORT, 2)).isFalse();
    assertThat(wait.isOver(SHORT, 3)).isFalse();
  }

  @Test
  void whatNeedsTheOperatorEndsTheWaitAtOnce() {
    assertThat(wait.isOver(BLOCKED, 1)).isTrue();
  }

  @Test
  void aServerGetsItsTimeToStart() {
    assertThat(wait.isOver(REPLAYING, 2 * STALL_NS - 1)).isFalse();
    assertThat(wait.isOver(REPLAYING, 2 * STALL_NS)).isTrue();
  }

  @Test
  void onlyProgressBeyondTheFurthestPointProlongsTheWait() {
    wait.hasRead("h1", 10, 5);
    wait.hasRead("h1", 3, 9);
    wait.hasRead("h1", 10, 12);

    assertThat(wait.isOver(REPLAYING, STALL_NS + 4)).isFalse();
    assertThat(wait.isOver(REPLAYING, STALL_NS + 5)).isTrue();
  }
}
