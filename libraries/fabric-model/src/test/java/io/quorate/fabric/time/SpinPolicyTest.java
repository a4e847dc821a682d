package io.quorate.fabric.time;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SpinPolicyTest {

  private final SpinPolicy policy = new SpinPolicy();

  private int spins(int idleTimes, boolean workComes) {
    int spins = 0;
    for (int i = 0; i < idleTimes; i++) {
      if (policy.shouldSpin()) {
        spins++;
        policy.spun(workComes);
      }
    }
    return spins;
  }

  @Test
  void aLoopThatSpinsInVainDoesSoBeforeOneSleepInAHundredAtMost() {
    assertThat(spins(10_000, false)).isBetween(1, 100);
  }

  @Test
  void itSpinsEveryTimeAgainOnceThatPays() {
    spins(10_000, false);
    spins(200, true);

    assertThat(spins(100, true)).isEqualTo(100);
  }
}
