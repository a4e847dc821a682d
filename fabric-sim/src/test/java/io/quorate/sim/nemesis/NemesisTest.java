package io.quorate.sim.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.MemberStep;
import io.quorate.fabric.run.Rehearsal;
import io.quorate.fabric.run.Scenario;
import io.quorate.fixture.Seeds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class NemesisTest {
  private static final long SECOND = 1_000_000_000;
  private static final Fabric FABRIC = TestFabrics.shipped("wan-three-kv");
  private static final Workload FEW = Workload.parse("kv:clients=1,think=8ms");

  private static Scenario calm(long seed) {
    return new Scenario(FABRIC, FEW, FaultSchedule.NONE, seed, SECOND);
  }

  private static List<String> steps(Rehearsal rehearsal, Consumer<MemberStep> onStep) {
    List<String> steps = new ArrayList<>();
    long endNs = SECOND / 4;
    for (MemberStep step = rehearsal.next(endNs); step != null; step = rehearsal.next(endNs)) {
      steps.add(rehearsal.nowNs() + " " + step);
      onStep.accept(step);
    }
    return steps;
  }

  @Test
  void aRunTakesTheCourseOfItsRehearsal() {
    Rehearsal rehearsal = new Rehearsal(calm(1));
    SeededRandom random = new SeededRandom(1);
    ArrayDeque<TimedFault> holds = new ArrayDeque<>();
    Fault hold =
        new Fault.Messages(
            FrameHarm.HOLD, 3, new Fault.Partition(List.of("S1"), List.of("S2", "S3"), false));
    List<String> rehearsed =
        steps(
            rehearsal,
            step -> {
              if (step.saves() && random.nextInt(40) == 0) {
                rehearsal.begin(new Fault.Reboot("S" + step.member()));
              } else if (random.nextInt(50) == 0) {
                Optional.ofNullable(holds.poll()).ifPresent(rehearsal::end);
                holds.add(rehearsal.begin(hold));
              }
            });
    Scenario result = rehearsal.result();

    assertThat(result.faults().faults())
        .extracting(each -> each.fault().kind())
        .contains("reboot", "messages");
    assertThat(steps(new Rehearsal(result), _ -> {})).isEqualTo(rehearsed);
  }

  private static StagedRun staged(long seed) {
    return new StagedRun(calm(seed), new SeededRandom(1), new Coverage());
  }

  /**
   * A heartbeat that has waited for a sync looks like a bid, so some calm runs seem to have one.
   */
  @Test
  void rolesAreToldFromTheShapesOfSteps() {
    StagedRun stage =
        staged(
            Seeds.first(
                "no heartbeat is taken for a bid",
                seed -> staged(seed).await(Sighting::bids, SECOND / 4) == null));
    assertThat(stage.await(Sighting::bids, SECOND / 4)).isNull();

    stage.isolate(FrameHarm.DROP, List.of(1));
    Sighting won = Objects.requireNonNull(stage.elect(List.of(2, 3)));

    assertThat(stage.roles.leader()).isEqualTo(won.member()).isNotEqualTo(1);
  }

  @Test
  void noDiskIsExchangedWhileTheLastWinnerHasSteppedDown() {
    StagedRun stage =
        new StagedRun(
            new Scenario(FABRIC, FEW, FaultSchedule.NONE, 1, 9 * SECOND),
            new SeededRandom(1),
            new Coverage());
    stage.pass(SECOND / 10);
    assertThat(stage.isLedBy(1)).isTrue();
    stage.isolate(FrameHarm.DROP, List.of(1));
    stage.isolate(FrameHarm.DROP, List.of(2));
    stage.pass(SECOND / 2);
    stage.heal();

    assertThat(stage.roles.leader()).isOne();
    assertThat(new PaxosTactics(stage).exchangeADisk()).isFalse();
  }

  @Test
  void aPreVoteIsTheFirstOfTwoBids() {
    RoleTracker roles = new RoleTracker(3, 1);
    List<Integer> all = List.of(1, 3);
    int same = MemberStep.UNCHANGED;

    List<Sighting> seen =
        Stream.of(
                new MemberStep(
                    2, MemberStep.Cause.START, "", false, false, List.of(), false, 1, Set.of()),
                new MemberStep(
                    3, MemberStep.Cause.MESSAGE, "", false, false, List.of(), false, 3, Set.of()),
                new MemberStep(
                    2, MemberStep.Cause.TIMER, "", false, false, all, false, same, Set.of()),
                new MemberStep(
                    2, MemberStep.Cause.MESSAGE, "", true, false, all, false, same, Set.of()),
                new MemberStep(
                    2, MemberStep.Cause.MESSAGE, "", false, true, List.of(), false, 2, Set.of()),
                new MemberStep(
                    2, MemberStep.Cause.TIMER, "", false, false, all, false, same, Set.of()))
            .map(roles::see)
            .toList();

    assertThat(seen).extracting(Sighting::bid).containsExactly(0, 0, 1, 2, 0, 0);
    assertThat(seen)
        .extracting(Sighting::wins)
        .containsExactly(false, true, false, false, true, false);
    assertThat(roles.bidsToWin()).isEqualTo(2);
  }

  @Test
  void aPreVoteIsNoWinWhereNobodyNamesALeader() {
    RoleTracker roles = new RoleTracker(3, 1);
    List<Integer> all = List.of(1, 3);
    int same = MemberStep.UNCHANGED;
    MemberStep timeout =
        new MemberStep(2, MemberStep.Cause.TIMER, "", false, false, all, false, same, Set.of());
    MemberStep answer =
        new MemberStep(2, MemberStep.Cause.MESSAGE, "", true, false, all, false, same, Set.of());

    List<Sighting> seen = Stream.of(timeout, answer, answer, timeout).map(roles::see).toList();

    assertThat(seen).extracting(Sighting::bid).containsExactly(1, 2, 0, 0);
    assertThat(seen).extracting(Sighting::wins).containsExactly(false, false, true, false);
  }

  @Test
  void movesGoWhereCoverageIsThin() {
    Coverage coverage = new Coverage();
    SeededRandom random = new SeededRandom(1);
    int[] made = new int[2];
    for (int i = 0; i < 2_000; i++) {
      int rare = i % 10 == 0 ? 1 : 0;
      Situation situation =
          new Situation(
              Sighting.Role.LEADER, MemberStep.Cause.TIMER, "", false, false, 1, false, rare);
      made[rare] += coverage.takes(Coverage.Move.CUT, situation, 0.1, random) ? 1 : 0;
    }

    assertThat(made[0]).as("of a situation that is 9 times as common").isLessThan(3 * made[1]);
  }
}
