package io.quorate.fabric.switchcontrol;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.TestFabrics;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class TickClockTest {

  private static final long TICK_NS = 1_000_000;

  private final TickClock clock = new TickClock(TestFabrics.shipped("wan-three").group());

  @BeforeEach
  void start() {
    clock.start(0);
  }

  @Test
  void withoutQuietTicksEachIsDueInItsTurn() {
    assertThat(clock.dueInNs(0)).isEqualTo(TICK_NS);
    assertThat(clock.due(TICK_NS - 1)).isZero();
    assertThat(clock.due(TICK_NS)).isEqualTo(1);
    assertThat(clock.dueInNs(TICK_NS)).isEqualTo(TICK_NS);
  }

  @Test
  void quietTicksAreSleptThroughAndGivenWithTheNext() {
    clock.expectQuiet(9);

    assertThat(clock.dueInNs(0)).isEqualTo(10 * TICK_NS);
    assertThat(clock.due(10 * TICK_NS)).isEqualTo(10);
    assertThat(clock.missed()).isZero();
  }

  @Test
  void whoeverIsWokenEarlierGetsThoseThatHavePassed() {
    clock.expectQuiet(9);

    assertThat(clock.slept(4 * TICK_NS)).isEqualTo(4);
    assertThat(clock.slept(4 * TICK_NS)).isZero();
    assertThat(clock.due(4 * TICK_NS)).isZero();
    assertThat(clock.due(5 * TICK_NS)).isEqualTo(1);
  }

  /** What may have been sent to it meanwhile is heard before patience runs out. */
  @Test
  void whoeverStoodStillGetsOnlyQuietTicksBeforeWhatWokeIt() {
    clock.expectQuiet(9);

    assertThat(clock.slept(5_000 * TICK_NS)).isEqualTo(9);
    assertThat(clock.due(5_000 * TICK_NS)).isEqualTo(1);
    assertThat(clock.missed()).isEqualTo(4_990);
  }

  @Test
  void aClockThatFellBehindSkipsQuietTicksToo() {
    clock.fallBehind(3);
    clock.expectQuiet(9);

    assertThat(clock.slept(5 * TICK_NS)).isEqualTo(2);
  }

  @Test
  void aClockThatIsSetBackLosesThatManyTicks() {
    clock.fallBehind(2);

    assertThat(clock.due(TICK_NS)).isZero();
    assertThat(clock.due(2 * TICK_NS)).isZero();
    assertThat(clock.due(3 * TICK_NS)).isEqualTo(1);
  }

  @Test
  void aNewRateBeginsAfterTheNextTickAndIsLimited() {
    clock.setRate(4);
    assertThat(clock.due(TICK_NS)).isEqualTo(1);
    assertThat(clock.dueInNs(TICK_NS)).isEqualTo(TICK_NS / 4);

    clock.setRate(1e9);
    assertThat(clock.due(TICK_NS + TICK_NS / 4)).isEqualTo(1);
    assertThat(clock.dueInNs(TICK_NS + TICK_NS / 4)).isEqualTo(TICK_NS / 100);
  }

  @Test
  void discardedTicksAreNotOwed() {
    clock.discard(10 * TICK_NS);

    assertThat(clock.due(10 * TICK_NS)).isZero();
    assertThat(clock.dueInNs(10 * TICK_NS)).isEqualTo(TICK_NS);
  }

  @Test
  void aSetbackDoesNotShortenWhatALongPauseOwesToLeases() {
    PaxosGroup leases = TestFabrics.shipped("wan-three-kv-leases").group();
    TickClock paused = new TickClock(leases);
    paused.start(0);
    paused.fallBehind(1_000);

    assertThat(paused.slept(10_000 * leases.tickNs())).isEqualTo(leases.reads().lease().ticks());
  }

  @Test
  void withLeasesTheTicksOfAPauseComeBeforeAnyEvent() {
    PaxosGroup leases = TestFabrics.shipped("wan-three-kv-leases").group();
    TickClock paused = new TickClock(leases);
    paused.start(0);

    assertThat(paused.slept(10_000 * leases.tickNs())).isEqualTo(leases.reads().lease().ticks());
    assertThat(paused.due(10_000 * leases.tickNs())).isZero();
  }
}
