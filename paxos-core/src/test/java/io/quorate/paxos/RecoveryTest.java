package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.paxos.cluster.Cluster;
import io.quorate.paxos.cluster.Packet;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.wire.EtherType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that keep nothing, and start again. */
final class RecoveryTest {

  private static final int REPEAT = 8;

  private static Cluster booted(int members) {
    Cluster cluster = new Cluster(Setup.of(members).durability(Durability.VOLATILE).machine(true));
    cluster.stabilize();
    return cluster;
  }

  /** Until somebody leads and nobody is without memory. */
  private static void settle(Cluster c) {
    for (int tick = 0; tick < 400; tick++) {
      c.tickAll();
      c.stabilize();
      boolean all =
          IntStream.rangeClosed(1, c.members()).noneMatch(node -> c.replica(node).isRecovering());
      if (all && c.leader() != 0) {
        return;
      }
    }
    throw new AssertionError("not settled");
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 7})
  void rollingRebootsUnderLoadLoseNothing(int members) {
    Cluster c = booted(members);
    int request = 0;
    for (int round = 0; round < 3; round++) {
      for (int node = 1; node <= members; node++) {
        c.propose(c.leader(), 7, ++request, "append log " + request);
        c.restart(node);
        c.stabilize();
        settle(c);
        c.propose(c.leader(), 7, ++request, "append log " + request);
        settle(c);
      }
    }
    for (int tick = 0; tick < 4 * REPEAT; tick++) {
      c.tickAll();
      c.stabilize();
    }

    for (int node = 1; node <= members; node++) {
      assertThat(c.replica(node).nextSlot()).isEqualTo(c.replica(1).nextSlot());
      assertThat(c.replica(node).stateDigest()).isEqualTo(c.replica(1).stateDigest());
      // A value asked for of a leader that forgets it at once may never have left it.
      for (int asked = 2; asked <= request; asked += 2) {
        assertThat(c.invariants().isExecuted(node, 7, asked)).as("request %s", asked).isTrue();
      }
    }
    assertThat(c.invariants().recoveries()).isEqualTo(3 * members);
  }

  @ParameterizedTest
  @CsvSource({"3, 1", "4, 1", "5, 2", "7, 3"})
  void soManyMayForgetAtOnceAndNotOneMore(int members, int spare) {
    Cluster c = booted(members);
    c.propose(1, 7, 1, "put k v");
    c.stabilize();
    for (int node = 2; node < 2 + spare; node++) {
      c.restart(node);
    }
    settle(c);
    c.propose(c.leader(), 7, 2, "put k w");
    c.stabilize();
    assertThat(c.invariants().chosen()).isEqualTo(2);

    for (int node = 1; node <= spare + 1; node++) {
      c.restart(node);
    }
    for (int tick = 0; tick < 4 * REPEAT; tick++) {
      c.stabilize();
      c.tickAll();
    }

    for (int node = 1; node <= spare + 1; node++) {
      assertThat(c.replica(node).isRecovering()).isTrue();
      assertThat(c.invariants().reportsLoss(node)).as("node %s", node).isTrue();
    }
    assertThat(c.leader()).as("those that remember are too few to lead").isZero();
  }

  @Test
  void anOldQuestionIsTakenForALossUntilItsAskerTurnsOutToRemember() {
    Cluster c = booted(3);
    c.restart(3);
    var question = c.matching("RECOVER 3->2").getFirst();
    c.inFlight().remove(question);
    c.stabilize();
    assertThat(c.replica(3).isRecovering()).isTrue();
    c.step(2, new Event.Received(question.envelope()));
    c.stabilize();
    assertThat(c.replica(3).isRecovering()).isFalse();

    c.restart(2);
    List<Effect> heard = c.step(2, new Event.Received(question.envelope()));
    assertThat(heard).containsExactly(new Effect.MemoryLost(List.of(2, 3)));

    c.deliver("RECOVER 2->3");
    assertThat(c.deliver(c.matching("RECOVERED 3->2").getFirst()))
        .contains(new Effect.MemoryLost(List.of()));
    c.stabilize();
    assertThat(c.replica(2).isRecovering()).isFalse();
  }

  @Test
  void anOldQuestionOfOneThatHasShownItsMemoryIsNoLoss() {
    Cluster c = booted(3);
    c.restart(3);
    var question = c.matching("RECOVER 3->2").getFirst();
    c.stabilize();
    c.restart(2);
    c.deliver("RECOVER 2->3");
    c.deliver("RECOVERED 3->2");

    assertThat(c.step(2, new Event.Received(question.envelope()))).isEmpty();
  }

  @Test
  void whoeverStartsAgainHasShownNothingYet() {
    Cluster c = booted(3);
    c.restart(2);
    c.deliver("RECOVER 2->3");
    c.deliver("RECOVERED 3->2");
    c.restart(3);

    assertThat(c.deliver(c.matching("RECOVER 3->2").getFirst()))
        .contains(new Effect.MemoryLost(List.of(2, 3)));
  }

  @Test
  void whatIsWonBackIsTheHighestPromiseOfAll() {
    Cluster c = booted(3);
    c.stand(2);
    c.drop("PREPARE");
    Ballot promised = c.replica(2).promised();
    assertThat(promised).isGreaterThan(c.replica(1).promised());

    c.restart(3);
    c.deliver("RECOVER");
    c.deliver("RECOVERED 2->3");
    c.deliver("RECOVERED 1->3");
    assertThat(c.replica(3).isRecovering()).isFalse();
    assertThat(c.replica(3).promised()).isEqualTo(promised);
  }

  @Test
  void whoeverIsWithoutMemoryRefusesClients() {
    Cluster c = booted(3);
    c.restart(3);

    assertThat(c.propose(3, 7, 1, "put k v"))
        .singleElement()
        .isInstanceOfSatisfying(
            Effect.Answer.class,
            answer ->
                assertThat(((Message.Refusal) answer.message()).reason())
                    .isEqualTo(Message.Refusal.Reason.NOT_LEADER));
    assertThat(c.step(3, new Event.Asked(Value.of(7, 2, new byte[] {'x'}))))
        .singleElement()
        .isInstanceOf(Effect.Answer.class);
  }

  /**
   * Four vote, and a fifth is to join them. Of the three promises that the leader needs for that,
   * one is of a member that has started again since.
   */
  @Test
  void aPromiseForTheNextConfigurationIsVoidOnceItsMemberHasStartedAgain() {
    Cluster c =
        new Cluster(Setup.of(5).beginners(4).windowSlots(4).durability(Durability.VOLATILE));
    c.stabilize();
    c.propose(1, 7, 1, "put k v");
    c.stabilize();
    c.tick(1, 5);
    c.stabilize();
    c.changeAndPropose(1, 1, c.replica(1).newestConfiguration().adding(5));
    c.deliver("ACCEPT slot=1");
    c.deliver("LEARN slot=1");
    c.deliver("TRUST");
    c.deliver("ACK");

    c.drop("PREPARE");
    c.stabilize();
    c.tick(1, 5);
    c.stabilize();
    for (int slot = 2; slot < 6; slot++) {
      c.propose(1, 8, slot, "put j " + slot);
      c.stabilize();
    }
    c.tick(1, REPEAT - 5);
    c.deliver("PREPARE 1->2");
    c.deliver("PROMISE 2->1");
    c.restart(2);
    c.deliver("RECOVER 2->1");
    c.deliver("PREPARE 1->3");
    c.deliver("PROMISE 3->1");
    assertThat(c.propose(1, 7, 2, "put k w"))
        .as("the promises of 1 and 3 are not enough for slot 6")
        .singleElement()
        .isInstanceOf(Effect.Answer.class);

    c.deliver("PREPARE 1->4");
    c.deliver("PROMISE 4->1");
    c.propose(1, 7, 2, "put k w");
    assertThat(c.matching("ACCEPT 1->4 slot=6")).hasSize(1);
    settle(c);
    assertThat(c.invariants().isExecuted(1, 7, 2)).isTrue();
  }

  /**
   * S4 replaces S3 from slot 6 on. S2 has forgotten, and is told by S1 and S4, who know nothing yet
   * of slots 2 to 5, in which S3 votes. The watermark comes to slot 6 before S2 does.
   */
  @Test
  void whoeverHasNotHeardAllVotersOfASlotWaitsUntilItHasDeliveredTheSlot() {
    Cluster c =
        new Cluster(
            Setup.of(4).beginners(3).windowSlots(4).machine(true).durability(Durability.VOLATILE));
    c.stabilize();
    c.propose(1, 7, 1, "put k v");
    c.stabilize();
    c.changeAndPropose(1, 1, c.replica(1).newestConfiguration().replacing(3, 4));
    while (c.replica(1).nextSlot() < 2) {
      c.deliver(c.inFlight().getFirst());
    }
    c.cut(2, 3);
    c.restart(2);
    c.deliver("RECOVER 2->1");
    c.deliver("RECOVERED 1->2");
    c.tick(2, REPEAT);
    c.deliver("RECOVER 2->4");
    c.deliver("RECOVERED 4->2");
    c.deliver("REPAIR");
    c.deliver("CHOSEN");
    assertThat(c.replica(2).nextSlot()).as("it knows of the change").isEqualTo(2);

    c.isolate(2);
    c.drop("*->2");
    for (int ticks = 0; c.replica(1).isNeeded(3) && ticks < 10 * REPEAT; ticks++) {
      c.tick(1);
      c.tick(4);
      c.stabilize();
    }
    c.heal();
    c.cut(2, 3);
    c.tick(1, 5);
    c.deliver("TRUST 1->2");
    assertThat(c.replica(2).isRecovering()).isTrue();
    c.stabilize();
    c.tick(2, REPEAT);
    c.stabilize();
    assertThat(c.replica(2).nextSlot()).isEqualTo(6);
    assertThat(c.replica(2).isRecovering()).isFalse();
  }

  /**
   * S4 and S5 take the places of S2 and S3, which vote in all slots that they are proposed and hear
   * of nothing chosen. If nobody needed them any more, S1 could choose a value with S4, forget it,
   * and be told by S2 and S3 all that they know: they do not know that others vote now.
   */
  @ParameterizedTest
  @CsvSource({"true, 1", "false, 4"})
  void noSlotOfTheNextConfigurationIsOpenBeforeEnoughFormerMembersKnowOfTheChange(
      boolean ranges, long lastProposal) {
    Setup setup = Setup.of(5).beginners(3).windowSlots(4).durability(Durability.VOLATILE);
    Cluster c = new Cluster(setup.ranges(ranges));
    c.stabilize();
    List<Integer> next = List.of(1, 4, 5);
    c.change(1, 1, new Configuration(1, next, next, Quorums.majority(3)));
    for (int ticks = 0; ticks < 10 * REPEAT; ticks++) {
      while (!c.inFlight().isEmpty()) {
        Packet each = c.inFlight().getFirst();
        boolean lost = (each.to() == 2 || each.to() == 3) && each.type() != EtherType.ACCEPT;
        if (lost) {
          c.inFlight().remove(each);
        } else {
          c.deliver(each);
        }
      }
      c.tick(1);
      c.tick(4);
      c.tick(5);
    }
    assertThat(c.replica(1).configuration().version()).isZero();
    assertThat(c.replica(4).nextSlot()).isEqualTo(lastProposal);
    c.inFlight().clear();
    c.isolate(2);
    c.isolate(3);
    c.propose(1, 7, 1, "put k v");
    c.stabilize();
    assertThat(c.chosen(1, 4)).as("the last slot of 1, 2 and 3").isEqualTo("unknown");

    c.heal();
    for (int ticks = 0; ticks < 10 * REPEAT; ticks++) {
      c.tickAll();
      c.stabilize();
    }
    assertThat(c.replica(c.leader()).configuration().version()).isEqualTo(1);
  }

  /** It may have promised there what nobody had to tell it, since the slot is long delivered. */
  @Test
  void whoeverHasForgottenItsVotesInASlotDoesNotVoteThereAgain() {
    Cluster c = booted(3);
    c.propose(1, 7, 1, "put k v");
    Packet late = c.matching("ACCEPT 1->2 slot=0").getFirst();
    c.stabilize();
    assertThat(c.repeat(late)).as("it tells its vote again").isNotEmpty();
    c.stabilize();
    c.restart(2);
    settle(c);
    assertThat(c.replica(2).nextSlot()).isEqualTo(1);

    assertThat(c.repeat(late)).isEmpty();
  }

  /** In a round trip more is ordered than is asked for at a time. */
  @Tag("long")
  @Test
  void oneWithoutMemoryKeepsUpWithWhatIsOrderedMeanwhile() {
    Cluster c = booted(3);
    int request = 0;
    for (int hop = 0; hop < 600; hop++) {
      if (hop == 20) {
        c.restart(3);
      }
      for (int i = 0; i < 24; i++) {
        c.propose(1, 7, ++request, "put k v");
      }
      List.copyOf(c.inFlight()).forEach(c::deliver);
      c.tickAll();
    }

    assertThat(c.replica(3).isRecovering()).isFalse();
  }

  /** A page holds but one of these values, and many more are voted for in a round trip. */
  @Test
  void oneWithoutMemoryRecoversWhereValuesAreLong() {
    Cluster c = booted(3);
    String value = "put k " + "v".repeat(1_000);
    for (int hop = 0; c.replica(3).isRecovering() || hop <= 20; hop++) {
      assertThat(hop).as("round trips, twice").isLessThan(300);
      if (hop == 20) {
        c.restart(3);
      }
      for (int i = 0; i < 4; i++) {
        c.propose(1, 7, 4 * hop + i + 1, value);
      }
      List.copyOf(c.inFlight()).forEach(c::deliver);
      c.tickAll();
    }
  }

  /**
   * An ACK that was on its way while the leader started again is for a round of its earlier self.
   */
  @Test
  void anAnswerToAnEarlierSelfConfirmsNoRead() {
    Cluster c = booted(3);
    c.restart(2);
    settle(c);
    c.stop(1);
    c.stand(2);
    c.stabilize();
    assertThat(c.replica(2).isLeader()).isTrue();
    c.step(2, new Event.Asked(Value.of(8, 1, "get k".getBytes(StandardCharsets.UTF_8))));
    Message.Trust asked = (Message.Trust) c.matching("TRUST 2->3").getLast().envelope().message();
    assertThat(asked.round()).isPositive();

    Ballot ballot = c.replica(2).promised();
    Message late = new Message.Ack(ballot, 0, asked.round(), false, Incarnations.FIRST);
    assertThat(c.step(2, new Event.Received(new Envelope(1, 3, 1, late)))).isEmpty();
    c.deliver("TRUST 2->3");
    assertThat(c.deliver(c.matching("ACK 3->2").getLast()))
        .hasAtLeastOneElementOfType(Effect.Answer.class);
  }

  /**
   * S4 to S6 have taken the places of S1 to S3, which are gone. Whoever starts again among them
   * knows only of those, and of the one that has answered it.
   */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewMemberWinsItsMemoryBackThoughThoseThatItBeganWithAreGone(boolean machine) {
    Cluster c =
        new Cluster(
            Setup.of(6)
                .beginners(3)
                .windowSlots(4)
                .durability(Durability.VOLATILE)
                .machine(machine));
    c.stabilize();
    List<Integer> next = List.of(4, 5, 6);
    c.change(1, 1, new Configuration(1, next, next, Quorums.majority(3)));
    for (int ticks = 0; ticks < 20 * REPEAT; ticks++) {
      c.stabilize();
      c.tickAll();
    }
    assertThat(c.leader()).isGreaterThan(3);
    c.stop(1);
    c.stop(2);
    c.stop(3);

    int other = c.leader() == 6 ? 5 : 6;
    c.restart(other);
    for (int ticks = 0; ticks < 50 * REPEAT; ticks++) {
      c.stabilize();
      c.tickAll();
    }
    assertThat(c.replica(other).isRecovering()).isFalse();
  }

  private static Envelope from2(int incarnation) {
    return new Envelope(1, 2, incarnation, new Message.Nack(new Ballot(0, 1)));
  }

  @Test
  void incarnationsAreComparedWithoutASignAndDoNotWrap() {
    Replica replica = new Replica(ReplicaConfig.of(1, 3), null, new SplittableRandom(1));
    replica.step(new Event.Booted());
    int[] rising = {1, 2, Integer.MAX_VALUE, Integer.MIN_VALUE, -2, -1};

    for (int incarnation : rising) {
      replica.step(new Event.Received(from2(incarnation)));
      assertThat(replica.incarnations().of(2)).isEqualTo(incarnation);
    }
    assertThat(replica.counters().outdated()).isZero();
    for (int incarnation : rising) {
      replica.step(new Event.Received(from2(incarnation)));
    }
    replica.step(new Event.Received(from2(0)));
    assertThat(replica.counters().outdated()).as("all but the last").isEqualTo(rising.length);
  }

  @Test
  void theLastIncarnationStartsAndThereIsNoneBehindIt() {
    ReplicaConfig config = ReplicaConfig.of(2, 3);
    Replica last = new Replica(config, -1, null, new SplittableRandom(1), Recovered.NOTHING);

    assertThat(last.step(new Event.Booted()))
        .anyMatch(each -> each instanceof Effect.Broadcast(Message.Recover _));
    assertThatThrownBy(
            () -> new Replica(config, 0, null, new SplittableRandom(1), Recovered.NOTHING))
        .hasMessageContaining("2^32 - 1 are used up");
  }
}
