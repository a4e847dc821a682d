package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Peers;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.paxos.message.Message.Refusal;
import io.quorate.paxos.message.Message.Refusal.Reason;
import io.quorate.paxos.message.MessageSizes;
import io.quorate.paxos.store.Recovered;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands and results of 2 MiB in a group whose messages are encoded. */
class LongValuesTest {

  private static final int LONGEST = 2 << 20;
  private static final String COMMAND = "0123456789abcdef".repeat(LONGEST / 16);

  private static final class Echo implements StateMachine {
    @Override
    public byte[] apply(byte[] command) {
      return command;
    }

    @Override
    public byte[] query(byte[] question) {
      return question;
    }

    @Override
    public long digest() {
      return 0;
    }

    @Override
    public byte[] snapshot() {
      return new byte[0];
    }

    @Override
    public void restore(byte[] snapshot) {}
  }

  private final Peers peers =
      new Peers(
          List.of(
              replica(1, Recovered.NOTHING),
              replica(2, Recovered.NOTHING),
              replica(3, Recovered.NOTHING)));

  private static Replica replica(int node, Recovered found) {
    Limits limits = Limits.DEFAULT.withValueBytesMax(LONGEST).withPipeline(1, 64);
    return new Replica(
        ReplicaConfig.durable(node, 3).withLimits(limits),
        found.incarnation() + 1,
        new Echo(),
        new SplittableRandom(node),
        found);
  }

  @BeforeEach
  void electALeader() {
    peers.go(5);
  }

  @ParameterizedTest
  @ValueSource(ints = {1402, 65_501, 65_502, 65_535, 65_536, MessageSizes.COMMAND_MAX})
  void theLimitIsExactlyTheOneAskedFor(int bytes) {
    assertThat(Limits.DEFAULT.withValueBytesMax(bytes).valueBytesMax()).isEqualTo(bytes);
  }

  @Test
  void theLongestCommandIsAnsweredAndALongerOneRefused() {
    assertThat(peers.ask(7, 1, COMMAND)).isEqualTo(COMMAND);
    assertThat(peers.leader().step(new Event.Proposed(Value.of(7, 2, new byte[LONGEST + 1]))))
        .containsExactly(new Effect.Answer(7, new Refusal(7, 2, Reason.TOO_LARGE, 1)));
  }

  @Test
  void aLongCommandTakesASlotAloneBetweenBatches() {
    int[] lengths = {1, 2, 3, 70_000, 30_000, 30_001, 30_002};
    for (int length : lengths) {
      peers.step(peers.leader(), new Event.Proposed(Value.of(length, 1, new byte[length])));
    }
    peers.go(1);

    assertThat(IntStream.range(0, 5).mapToObj(peers.replica(2)::chosen))
        .extracting(value -> value.parts().size())
        .containsExactly(1, 2, 1, 2, 1);
  }

  @Test
  void aLongVoteOfOneMemberSurvivesRestartsAndAnElection() {
    Value value = Value.of(7, 1, new byte[LONGEST]);
    peers.stop(2);
    peers.stop(3);
    peers.step(peers.leader(), new Event.Proposed(value));

    for (int node = 1; node <= 3; node++) {
      peers.start(replica(node, new Recovered(peers.stored(node))));
    }
    peers.go(300);

    assertThat(peers.all()).allMatch(each -> value.equals(each.chosen(0)));
  }

  @Test
  void longValuesLeaveMemoryBeforeTheWindowIsFull() {
    ReplicaConfig config =
        ReplicaConfig.of(1, 1).withLimits(Limits.DEFAULT.withValueBytesMax(LONGEST));
    Replica alone = new Replica(config, new Echo(), new SplittableRandom(1));
    Peers group = new Peers(List.of(alone));
    byte[] command = new byte[LONGEST];
    for (int sequence = 1; sequence <= 100; sequence++) {
      group.step(alone, new Event.Proposed(Value.of(7, sequence, command)));
      group.go(1);
    }

    assertThat(IntStream.range(0, 100).filter(slot -> alone.chosen(slot) != null).count())
        .isBetween(16L, 32L);
  }

  @Test
  void aHostWithALogOfItsOwnCanLimitTheValuesThatStay() {
    Replica alone = new Replica(ReplicaConfig.durable(1, 1), null, new SplittableRandom(1));
    alone.limitKeptValues(10_000);
    Peers group = new Peers(List.of(alone));
    group.go(5);
    for (int sequence = 1; sequence <= 100; sequence++) {
      group.step(alone, new Event.Proposed(Value.of(7, sequence, new byte[1_000])));
      group.go(1);
    }

    assertThat(alone.nextSlot()).isEqualTo(100);
    assertThat(IntStream.range(0, 100).filter(slot -> alone.chosen(slot) != null).count())
        .isBetween(10L, 20L);
  }

  @Test
  void aMemberThatLacksTrimmedValuesGetsASnapshot() {
    peers.stop(3);
    peers.ask(7, 1, COMMAND);
    peers.go(30);
    peers.all().forEach(Replica::trim);
    assertThat(peers.all()).allMatch(each -> each.chosen(0) == null);

    peers.start(replica(3, new Recovered(peers.stored(3))));
    peers.go(300);
    assertThat(peers.replica(3).counters().snapshotsInstalled()).isOne();
    assertThat(peers.replica(3).nextSlot()).isOne();
  }
}
