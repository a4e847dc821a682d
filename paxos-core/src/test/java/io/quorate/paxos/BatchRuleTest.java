package io.quorate.paxos;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Peers;
import io.quorate.paxos.machine.KeyValueMachine;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a request waits for others to share its slot, and when it does not. */
class BatchRuleTest {

  private Peers peers = group(ReplicaConfig::withBatches);
  private long sessions;

  private static Peers group(UnaryOperator<ReplicaConfig> change) {
    Peers group =
        new Peers(
            IntStream.rangeClosed(1, 3)
                .mapToObj(node -> change.apply(ReplicaConfig.of(node, 3)))
                .map(config -> new Replica(config, new KeyValueMachine(), new SplittableRandom(1)))
                .toList());
    group.go(5);
    return group;
  }

  private void useLimits(Limits limits) {
    peers = group(config -> config.withLimits(limits));
  }

  private void propose(int commands, int bytes) {
    for (int i = 0; i < commands; i++) {
      peers.step(peers.leader(), new Event.Proposed(Value.of(++sessions, 1, new byte[bytes])));
    }
  }

  private void roundTrip() {
    peers.hop();
    peers.hop();
  }

  /** The number of commands in each slot that the leader has delivered. */
  private List<Integer> delivered() {
    Replica leader = peers.leader();
    return LongStream.range(0, leader.nextSlot())
        .mapToObj(slot -> requireNonNull(leader.chosen(slot)).parts().size())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 64, 700, 1400})
  void aBurstTakesAtMostTwoRoundTrips(int bytes) {
    propose(1_000, bytes);
    roundTrip();
    roundTrip();

    assertThat(delivered().stream().mapToInt(each -> each).sum()).isEqualTo(1_000);
  }

  @Test
  void aLargeWindowKeepsTheBatchesOfLongFramesShort() {
    Limits limits = Limits.DEFAULT.withMessageBytesMax(9_000).withPipeline(100, 1_024);
    useLimits(limits.withWindowSlots(1 << 16));

    propose(200, 64);
    roundTrip();

    assertThat(requireNonNull(peers.leader().chosen(2)).length()).isBetween(1_800, 2_048);
  }

  @Test
  void twoCommandsGoAtOnceAndLaterOnesShareASlot() {
    propose(7, 64);

    roundTrip();
    assertThat(delivered()).containsExactly(1, 1);
    roundTrip();
    assertThat(delivered()).containsExactly(1, 1, 5);
    assertThat(peers.leader().counters().fullBatches()).isZero();
  }

  @Test
  void aTickEndsTheWait() {
    propose(7, 64);
    peers.step(peers.leader(), new Event.Ticked());
    roundTrip();

    assertThat(delivered()).containsExactly(1, 1, 5);
  }

  @Test
  void aFullBatchDoesNotWait() {
    useLimits(Limits.DEFAULT.withPipeline(8, 3));
    propose(9, 64);
    roundTrip();

    assertThat(delivered()).containsExactly(1, 1, 3, 3);
    assertThat(peers.leader().counters().fullBatches()).isEqualTo(2);
  }

  @Test
  void neitherAFullBatchNorATickExceedsTheSlotsInFlight() {
    useLimits(Limits.DEFAULT.withPipeline(4, 3));
    propose(14, 64);
    peers.step(peers.leader(), new Event.Ticked());

    roundTrip();
    assertThat(delivered()).containsExactly(1, 1, 3, 3);
    roundTrip();
    assertThat(delivered()).containsExactly(1, 1, 3, 3, 3, 3);
  }

  @Test
  void nothingWaitsIfTheWholeWindowMayBeInFlight() {
    useLimits(Limits.DEFAULT.withPipeline(Limits.DEFAULT.windowSlots(), 3));
    propose(5, 64);
    roundTrip();

    assertThat(delivered()).containsExactly(1, 1, 1, 1, 1);
  }

  @Test
  void aSmallWindowHasBatchesToo() {
    peers = group(config -> config.withLimits(Limits.DEFAULT.withWindowSlots(4)).withBatches());
    propose(7, 64);
    roundTrip();
    roundTrip();

    assertThat(delivered()).containsExactly(1, 1, 5);
  }
}
