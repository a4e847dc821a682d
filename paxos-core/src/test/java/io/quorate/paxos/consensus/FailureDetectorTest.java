package io.quorate.paxos.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.Durability;
import io.quorate.paxos.Limits;
import io.quorate.paxos.Quorums;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Succession;
import io.quorate.paxos.Timing;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class FailureDetectorTest {

  private final FailureDetector detector =
      new FailureDetector(new Timing(5, 20, 20, 8), new SplittableRandom(1));

  private int patience() {
    int ticks = 1;
    while (!detector.tick()) {
      ticks++;
    }
    return ticks;
  }

  private void silence(int ticks) {
    for (int tick = 0; tick < ticks; tick++) {
      detector.tick();
    }
    detector.heard();
  }

  @Test
  void aHeartbeatAsOftenAsItShouldComeChangesNothing() {
    for (int beats = 0; beats < 10; beats++) {
      silence(5);
    }

    assertThat(detector.quietTicks()).isEqualTo(19);
    assertThat(patience()).isEqualTo(20);
  }

  @Test
  void silencesThatLeadersBreakMakePatientForAWhile() {
    silence(18);

    assertThat(detector.quietTicks()).isEqualTo(53);
    assertThat(patience()).isEqualTo(54);
    detector.heard();
    assertThat(patience()).as("no more than four times the usual").isEqualTo(80);
    detector.heard();
    for (int beats = 0; beats < 20_000; beats++) {
      silence(5);
    }
    assertThat(patience()).isEqualTo(20);
  }

  /** The shortest and the longest timeout that a member of a group of four draws. */
  private static List<Integer> timeouts(int node, Succession succession, int electionTicksMax) {
    Timing timing = new Timing(10, 60, electionTicksMax, 15);
    ReplicaConfig config =
        new ReplicaConfig(
            1,
            node,
            List.of(1, 2, 3, 4),
            1,
            Quorums.majority(4),
            timing,
            Limits.DEFAULT,
            Durability.VOLATILE);
    FailureDetector timer =
        FailureDetector.of(config.withSuccession(succession), new SplittableRandom(1));
    TreeSet<Integer> drawn = new TreeSet<>();
    for (int draw = 0; draw < 2_000; draw++) {
      timer.rearm();
      drawn.add(timer.quietTicks() + 1);
    }
    return List.of(drawn.first(), drawn.last());
  }

  @Test
  void theBackupTimesOutBeforeAllOthers() {
    Succession succession = new Succession(1, 4, 200);
    assertThat(timeouts(4, succession, 120)).containsExactly(60, 60);
    assertThat(timeouts(2, succession, 120)).containsExactly(90, 120);
  }

  @Test
  void theOtherTimeoutsStayWithinTheirRange() {
    assertThat(timeouts(2, new Succession(1, 4, 0), 70)).containsExactly(70, 70);
  }

  @Test
  void withoutABackupAllAreAlike() {
    assertThat(timeouts(2, Succession.NONE, 120)).containsExactly(60, 120);
    assertThat(timeouts(1, new Succession(1, 0, 50), 120)).containsExactly(60, 120);
  }
}
