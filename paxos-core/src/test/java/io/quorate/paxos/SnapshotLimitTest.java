package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Peers;
import io.quorate.paxos.cluster.WrappedStore;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.machine.PiecewiseStateMachine.Loading;
import io.quorate.paxos.machine.SnapshotReader;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.paxos.store.Recovered;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member lags by more than a window, and cannot use the snapshot that the others send. */
final class SnapshotLimitTest {

  private final Peers peers = new Peers(List.of());

  /** An older version of the machine, which does not know the others' format. */
  private static final class Outdated extends WrappedStore implements Loading {

    @Override
    public Loading load() {
      return this;
    }

    @Override
    public boolean load(SnapshotReader in) {
      throw new IllegalArgumentException("format 2 is unknown");
    }

    @Override
    public void become() {
      throw new AssertionError("nothing was loaded");
    }
  }

  private Replica start(int node, int snapshotBytesMax) {
    return start(node, snapshotBytesMax, new KeyValueMachine());
  }

  private Replica start(int node, int snapshotBytesMax, StateMachine machine) {
    ReplicaConfig config =
        ReplicaConfig.durable(node, 3)
            .withLimits(Limits.DEFAULT.withWindowSlots(8).withSnapshotBytesMax(snapshotBytesMax));
    if (peers.stored(node).isEmpty()) {
      peers.stored(node).add(Bootstrap.newGroup(config, 77));
    }
    Recovered found = new Recovered(peers.stored(node));
    peers.start(
        new Replica(config, found.incarnation() + 1, machine, new SplittableRandom(node), found));
    return peers.replica(node);
  }

  @BeforeEach
  void twoMembersGoAhead() {
    start(1, 1 << 20);
    start(2, 1 << 20);
    peers.go(300);
    for (int key = 1; key <= 40; key++) {
      assertThat(peers.ask(7, key, "put k" + key + " " + "v".repeat(200))).isEqualTo("ok");
    }
  }

  @Test
  void theMemberSaysWhyItStaysBehindAndCatchesUpWithAHigherLimit() {
    Replica limited = start(3, 4_000);
    peers.go(100);

    assertThat(limited.trouble()).contains("stays behind", "limit of 4000");
    assertThat(limited.counters().snapshotsTooLarge()).isPositive();

    Replica corrected = start(3, 1 << 20);
    peers.go(100);

    assertThat(corrected.trouble()).isNull();
    assertThat(corrected.stateDigest()).isEqualTo(peers.leader().stateDigest());
  }

  @Test
  void theMemberSaysThatItsMachineRefusesTheSnapshot() {
    Replica outdated = start(3, 1 << 20, new Outdated());
    peers.go(100);

    assertThat(outdated.trouble()).contains("stays behind", "format 2 is unknown");
  }
}
