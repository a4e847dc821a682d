package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Peers;
import io.quorate.paxos.cluster.WrappedStore;
import io.quorate.paxos.machine.SnapshotWriter;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A state that no array can hold has no checkpoint, so the log must stay. */
final class VastStateTest {

  private final Peers peers = new Peers(List.of());
  private final ReplicaConfig config = ReplicaConfig.durable(1, 1);
  private boolean isVast = true;
  private int saves;
  private int writes;

  private final class Growing extends WrappedStore {
    @Override
    public Saving save() {
      saves++;
      return isVast ? _ -> overflow() : super.save();
    }

    /** Fails as a writer does that already holds 2 GiB. */
    private static boolean overflow() {
      new SnapshotWriter(new byte[0], Integer.MAX_VALUE).writeInt(0);
      return true;
    }
  }

  VastStateTest() {
    peers.stored(1).add(Bootstrap.newGroup(config, 77));
    start();
  }

  private void start() {
    Recovered found = new Recovered(peers.stored(1));
    peers.start(
        new Replica(
            config, found.incarnation() + 1, new Growing(), new SplittableRandom(1), found));
    peers.go(300);
  }

  private void write(int count) {
    for (int left = count; left > 0; left--) {
      writes++;
      assertThat(peers.ask(7, writes, "put k" + writes + " " + "v".repeat(200))).isEqualTo("ok");
      peers.go(1);
    }
  }

  /** The first record is the empty group's checkpoint. */
  private boolean hasCheckpoint() {
    return peers.stored(1).stream().skip(1).anyMatch(StoreRecord.Checkpoint.class::isInstance);
  }

  @Test
  void theMemberGoesOnAndRestartsFromItsLog() {
    write(200);
    assertThat(hasCheckpoint()).isFalse();
    assertThat(saves).as("it tries again when the log has doubled").isBetween(2, 5);

    start();

    assertThat(peers.ask(8, 1, "get k1")).startsWith("ok v");
  }

  @Test
  void aStateThatHasShrunkGetsACheckpointAgain() {
    write(50);

    isVast = false;
    write(100);

    assertThat(hasCheckpoint()).isTrue();
  }
}
