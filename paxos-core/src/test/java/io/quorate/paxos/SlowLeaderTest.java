package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Cluster;
import io.quorate.paxos.cluster.Setup;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader whose clock stands still, and whose proposals keep the others from timing out. */
final class SlowLeaderTest {

  private static final int TIMEOUT_TICKS = 20;

  @ParameterizedTest
  @ValueSource(strings = {"ACCEPT *->*", "LEARN *->*", "LEARN *->1", "LEARN *->4"})
  void everyMemberGetsPastASlotWhoseMessagesWereLost(String lost) {
    Cluster c = new Cluster(Setup.of(5));
    c.stabilize();
    c.propose(1, 7, 1, "first");
    if (lost.startsWith("LEARN")) {
      c.deliver("ACCEPT *->*");
    }
    assertThat(c.drop(lost)).isPositive();

    for (int tick = 0; tick < 4 * TIMEOUT_TICKS; tick++) {
      c.propose(1, 7, 2 + tick, "more");
      c.stabilize();
      IntStream.rangeClosed(2, 5).forEach(c::tick);
    }

    assertThat(c.leader()).isEqualTo(1);
    assertThat(IntStream.rangeClosed(1, 5)).allMatch(node -> c.replica(node).nextSlot() > 1);
  }
}
