package io.quorate.paxos.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.FreshMember;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Timing;
import io.quorate.paxos.Value;
import org.junit.jupiter.api.Test;

/** What a leader counts, ticks and slots; it begins at slot 10. */
final class LeaderTest {

  private static final Timing TIMING = new Timing(5, 20, 30, 8);

  private final Learner learner = FreshMember.of(ReplicaConfig.of(1, 3)).learner();
  private final Leader leader =
      new Leader(
          new Ballot(1, 1),
          10,
          TIMING,
          new Followers(3, 0, 30),
          new Rounds(3, 0),
          new Retransmission(TIMING, learner, 10));

  private int ticksUntilStuck(long delivered, boolean blocked) {
    for (int tick = 1; tick <= 1_000; tick++) {
      if (leader.isStuck(delivered, blocked, 0)) {
        return tick;
      }
    }
    return Integer.MAX_VALUE;
  }

  @Test
  void aLeaderIsStuckWhenNothingIsDeliveredForTheLongestPatience() {
    leader.takeSlots(Value.NOOP);

    // In the first tick it looks where it is.
    assertThat(ticksUntilStuck(10, false)).isEqualTo(1 + TIMING.electionTicksMax());
  }

  @Test
  void eachDeliveryBeginsThatTimeAnew() {
    leader.takeSlots(Value.NOOP);
    leader.takeSlots(Value.NOOP);
    for (int tick = 0; tick < TIMING.electionTicksMax(); tick++) {
      assertThat(leader.isStuck(10, false, 0)).isFalse();
    }

    assertThat(ticksUntilStuck(11, false)).isEqualTo(1 + TIMING.electionTicksMax());
  }

  @Test
  void aLeaderWithNothingToDoIsNotStuck() {
    assertThat(ticksUntilStuck(10, false)).isEqualTo(Integer.MAX_VALUE);
    assertThat(ticksUntilStuck(10, true))
        .as("unless it may give no slot out")
        .isEqualTo(TIMING.electionTicksMax());
  }

  @Test
  void aLeaseIsReleasedForGood() {
    assertThat(leader.isLeaseReleased()).isFalse();
    leader.releaseLease();
    assertThat(leader.isLeaseReleased()).isTrue();
  }
}
