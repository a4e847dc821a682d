package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Cluster;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.message.Message.Canvass;
import io.quorate.paxos.message.Message.Support;
import org.junit.jupiter.api.Test;

/** A leader that steps down by itself does not win the next election, unless nobody else can. */
final class FailedLeaderTest {

  private static final int TIMEOUT_TICKS = 20;

  /** Node 1's clock runs so fast that every answer comes too late for it. */
  @Test
  void aLeaderWhoseClockRunsTooFastIsReplaced() {
    Cluster c = new Cluster(Setup.of(3));
    c.stabilize();

    for (int tick = 0; tick < TIMEOUT_TICKS; tick++) {
      c.tick(1, 100);
      c.stabilize();
      c.tick(2);
      c.tick(3);
    }

    // The others have timed out, and node 1's request reaches them before their own.
    c.tick(1, 100);
    c.deliver("CANVASS 1->*");
    assertThat(c.inFlight()).noneMatch(each -> each.envelope().message() instanceof Support);

    c.stabilize();
    assertThat(c.leader()).isIn(2, 3);
  }

  @Test
  void itIsSupportedAgainIfNobodyElseWins() {
    Cluster c = new Cluster(Setup.of(3));
    c.stabilize();
    c.stop(3);
    c.tick(1, 3 * TIMEOUT_TICKS);
    c.stabilize();
    assertThat(c.leader()).isZero();

    for (int tick = 0; tick < 3 * TIMEOUT_TICKS; tick++) {
      c.tickAll();
      c.inFlight().removeIf(each -> each.to() == 1 && each.envelope().message() instanceof Canvass);
      c.stabilize();
    }

    assertThat(c.leader()).isEqualTo(1);
  }
}
