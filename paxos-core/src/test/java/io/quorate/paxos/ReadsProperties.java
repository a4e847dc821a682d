package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.ClockedSchedule;
import io.quorate.paxos.cluster.ClockedSchedule.Summary;
import io.quorate.paxos.cluster.PartedSchedule;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AfterContainer;

@Label("reads without a slot")
final class ReadsProperties {

  private static final Lease LEASE = new Lease(16, 100_000);

  private static int answered;
  private static int byLease;
  private static int abandoned;
  private static int elections;
  private static int answeredParted;
  private static int byLeaseParted;
  private static int abandonedParted;
  private static int heldParted;
  private static int electionsParted;

  private static void count(Summary summary) {
    assertThat(summary.stale()).as("stale reads").isZero();
    answered += summary.answered();
    byLease += summary.byLease();
    abandoned += summary.abandoned();
    elections += summary.won();
  }

  @AfterContainer
  static void somethingHappened() {
    assertThat(answered).isGreaterThan(Rounds.least(50_000));
    assertThat(byLease).isGreaterThan(Rounds.least(10_000));
    assertThat(abandoned).isGreaterThan(Rounds.least(30));
    assertThat(elections).isGreaterThan(Rounds.least(200));
    assertThat(answeredParted).isGreaterThan(Rounds.least(100_000));
    assertThat(byLeaseParted).isGreaterThan(Rounds.least(50_000));
    assertThat(abandonedParted).isGreaterThan(Rounds.least(5_000));
    assertThat(heldParted).isGreaterThan(Rounds.least(1_000));
    assertThat(electionsParted).isGreaterThan(Rounds.least(5_000));
  }

  @Property(tries = 150, seed = "1", shrinking = ShrinkingMode.OFF)
  void withLeasesAreFreshWhileClocksKeepToTheBound(
      @ForAll long seed, @ForAll @IntRange(min = 2, max = 5) int members) {
    count(ClockedSchedule.run(members, seed, LEASE, 0.9, 1.1));
  }

  @Property(tries = 100, seed = "1", shrinking = ShrinkingMode.OFF)
  void thatAskFirstAreFreshWhateverClocksDo(
      @ForAll long seed, @ForAll @IntRange(min = 1, max = 5) int members) {
    count(ClockedSchedule.run(members, seed, Lease.NONE, 0.1, 4));
  }

  /** One in some hundred schedules has what it takes to be misled. */
  @Property(tries = 10_000, seed = "1", shrinking = ShrinkingMode.OFF)
  void areFreshWhenMembersPartWhileTheGroupChanges(@ForAll long seed, @ForAll boolean leased) {
    PartedSchedule.Summary summary =
        PartedSchedule.run(seed, leased ? new Lease(16, 0) : Lease.NONE);
    answeredParted += summary.answered();
    byLeaseParted += summary.byLease();
    abandonedParted += summary.abandoned();
    heldParted += summary.held();
    electionsParted += summary.elections();
  }

  /** The check can fail, and the bound is needed: the same leases, with clocks that ignore it. */
  @Example
  void withLeasesAndClocksBeyondTheBoundSomeAreStale() {
    int stale = 0;
    for (long seed = 1; seed <= 100; seed++) {
      stale += ClockedSchedule.run(3, seed, LEASE, 0.1, 4).stale();
    }
    assertThat(stale).isPositive();
  }

  @Example
  void aLeaseIsWorthLessToTheLeaderThanToItsFollowers() {
    assertThat(new Lease(40, 50_000).leaderTicks()).isEqualTo(34);
    assertThat(new Lease(40, 0).leaderTicks()).as("counting is not exact").isEqualTo(38);
    assertThat(Lease.worth(2, 50_000)).isNegative();
  }
}
