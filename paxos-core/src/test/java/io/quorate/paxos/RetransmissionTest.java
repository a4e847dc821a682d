package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Cluster;
import io.quorate.paxos.cluster.Packet;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.message.Message;
import java.util.List;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader with a hundred open slots repeats the lost proposals, and few of the late ones. */
final class RetransmissionTest {

  private static final int SLOTS = 100;
  private static final int INTERVAL = 8;

  private final Cluster cluster =
      new Cluster(Setup.of(3).timing(new Timing(5, 100, 100, INTERVAL)));
  private long requests;

  @BeforeEach
  void propose() {
    cluster.stabilize();
    for (int slot = 0; slot < SLOTS; slot++) {
      cluster.propose(1, 7, ++requests, "x");
    }
  }

  private long repeated() {
    return cluster.replica(1).counters().acceptsRepeated();
  }

  /** Delivers the proposals and votes of these slots. */
  private void pass(LongPredicate slots) {
    for (int delay = 0; delay < 2; delay++) {
      for (Packet each : List.copyOf(cluster.inFlight())) {
        Message message = each.envelope().message();
        if ((message instanceof Message.Accept accept && slots.test(accept.slot()))
            || (message instanceof Message.Learn learn && slots.test(learn.slot()))) {
          cluster.deliver(each);
        }
      }
    }
  }

  @Test
  void nothingIsRepeatedWhileSlotsAreDelivered() {
    for (int tick = 0; tick < 3 * INTERVAL; tick++) {
      long next = tick;
      pass(slot -> slot == next);
      cluster.tick(1);
    }

    assertThat(cluster.replica(1).nextSlot()).isEqualTo(3L * INTERVAL);
    assertThat(repeated()).isZero();
  }

  @Test
  void lateProposalsCostOnlyAProbe() {
    cluster.tick(1, 2 * INTERVAL);
    cluster.stabilize();

    assertThat(cluster.replica(1).nextSlot()).isEqualTo(SLOTS);
    assertThat(repeated()).isEqualTo(4);
  }

  @Test
  void theIntervalIsLongerAfterANeedlessProbeUntilItHasBeenCalm() {
    cluster.tick(1, 2 * INTERVAL);
    propose();

    cluster.tick(1, 2 * INTERVAL);
    assertThat(repeated()).isEqualTo(4);
    cluster.tick(1, INTERVAL);
    assertThat(repeated()).isEqualTo(8);

    for (int tick = 0; tick < 40 * INTERVAL; tick++) {
      cluster.stabilize();
      cluster.tick(1);
    }
    propose();
    cluster.tick(1, 2 * INTERVAL);
    assertThat(repeated()).isEqualTo(12);
  }

  @Test
  void overtakenProposalsAreRepeated() {
    pass(slot -> slot % 10 != 0);
    cluster.drop("*");

    cluster.tick(1, 2 * INTERVAL);
    cluster.stabilize();

    assertThat(cluster.replica(1).nextSlot()).isEqualTo(SLOTS);
    assertThat(repeated()).isEqualTo(SLOTS / 10);
  }
}
