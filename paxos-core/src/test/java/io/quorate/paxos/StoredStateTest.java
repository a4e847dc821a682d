package io.quorate.paxos;

import static io.quorate.paxos.cluster.Solo.FIRST_BALLOT;
import static io.quorate.paxos.cluster.Solo.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.cluster.Solo;
import io.quorate.paxos.message.Message.Chosen;
import io.quorate.paxos.message.Message.Repair;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a member gets back from its store, and which stores it refuses. */
final class StoredStateTest {

  private static final ReplicaConfig CONFIG = Setup.of(3).config(3);
  private static final Ballot OF_2 = new Ballot(1, 2);

  static Stream<List<StoreRecord>> inconsistentStores() {
    StoreRecord promise = new StoreRecord.Promised(OF_2);
    StoreRecord vote = new StoreRecord.Voted(FIRST_BALLOT, 0, put(1));
    return Stream.of(
        List.of(promise, new StoreRecord.Promised(FIRST_BALLOT)),
        List.of(vote, promise, vote),
        List.of(promise, new StoreRecord.Delivered(0, null)),
        List.of(promise, new StoreRecord.Delivered(1, put(1))));
  }

  @ParameterizedTest
  @MethodSource("inconsistentStores")
  void aStoreThatNoMemberCanHaveWrittenIsRefused(List<StoreRecord> records) {
    Solo node = new Solo(Setup.of(3), 3);

    assertThatThrownBy(() -> node.startsAnew(records.toArray(StoreRecord[]::new)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("the store is inconsistent");
  }

  @Test
  void aStartMustHaveAHigherIncarnationThanTheStore() {
    Recovered store = new Recovered(List.of(new StoreRecord.Started(2)));

    assertThatThrownBy(() -> new Replica(CONFIG, 2, null, new SplittableRandom(1), store))
        .hasMessageContaining("must be higher");
  }

  @Test
  void aVoteThatWasAdoptedBelowThePromiseComesBack() {
    Solo node = new Solo(Setup.of(3), 3);

    node.startsAnew(new StoreRecord.Promised(OF_2), new StoreRecord.Voted(FIRST_BALLOT, 0, put(1)));

    assertThat(node.replica().promised()).isEqualTo(OF_2);
    assertThat(node.replica().votedBallot(0)).isEqualTo(FIRST_BALLOT.packed());
  }

  @Test
  void whatWasDeliveredWhileACheckpointWasWrittenComesBack() {
    Solo node = new Solo(Setup.of(3).machine(true).stepBytes(1), 3);
    for (int request = 1; request <= 200; request++) {
      node.learns(put(request));
    }
    node.waits(1_000);
    long digest = node.replica().stateDigest();

    node.restarts();

    assertThat(node.replica().nextSlot()).isEqualTo(200);
    assertThat(node.replica().stateDigest()).isEqualTo(digest);
  }

  /** A snapshot would make the asker's service hosts miss these packets. */
  @Test
  void withoutAMachineACheckpointKeepsTheValuesThatOthersMayLack() {
    Solo node = new Solo(Setup.of(3), 3);
    node.learns(put(1), put(2), put(3));
    node.takesCheckpoint();

    node.restarts();

    assertThat(node.hears(2, new Repair(0, 1))).containsExactly(new Chosen(0, put(1)));
  }

  @Test
  void aStoreOfAnOlderVersionSoonHoldsTheSettings() {
    Solo node = new Solo(Setup.of(3), 3);
    node.startsAnew(new StoreRecord.Promised(OF_2));
    node.waits(1);
    ReplicaConfig other = CONFIG.withLimits(CONFIG.limits().withSessionsMax(5));

    assertThatThrownBy(() -> node.restartsWith(other)).hasMessageContaining("different settings");
  }
}
