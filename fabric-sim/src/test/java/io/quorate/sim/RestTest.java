package io.quorate.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An idle group slows its clocks, and keeps its leader meanwhile. */
class RestTest {

  private final RunningFabric fabric = RunningFabric.shipped("wan-three");

  @BeforeEach
  void fallIdle() {
    fabric.runMs(100);
    fabric.notes.clear();
    fabric.runMs(3_500);
  }

  private List<Integer> ticksIn400Ms() {
    fabric.ticks.clear();
    fabric.runMs(400);
    return List.copyOf(fabric.ticks.values());
  }

  @Test
  void anIdleGroupTicksAQuarterAsOftenAndKeepsItsLeader() {
    assertThat(ticksIn400Ms()).hasSize(3).allMatch(ticks -> ticks >= 85 && ticks <= 115);
    assertThat(fabric.notes).isEmpty();
  }

  @Test
  void aRequestIsAnsweredAtOnceAndEndsTheRest() {
    fabric.ask("c1", "hello");
    fabric.runMs(20);

    assertThat(fabric.answers).containsExactly("re: hello");
    assertThat(ticksIn400Ms()).hasSize(3).allMatch(ticks -> ticks >= 385);
    assertThat(fabric.notes).isEmpty();
  }

  @Test
  void aFollowerThatWakesAloneKeepsTrustingTheRestingLeader() {
    fabric.at("S2").handOver("S3");
    fabric.ticks.clear();
    fabric.runMs(1_000);

    assertThat(fabric.ticks.get("S2")).isGreaterThan(900);
    assertThat(fabric.ticks.get("S1")).isLessThan(300);
    assertThat(fabric.notes).isEmpty();
  }

  @Test
  void aLeaderThatHangsIsReplacedWithinFourElectionTimeouts() {
    fabric.fault("pause: S1");
    fabric.runMs(4 * 120 + 20);

    assertThat(fabric.leader()).isIn("S2", "S3");
  }
}
