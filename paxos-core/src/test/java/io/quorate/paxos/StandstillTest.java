package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Cluster;
import io.quorate.paxos.cluster.Hosts;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.message.Message.Refusal;
import io.quorate.paxos.message.Message.Refusal.Reason;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A change that would leave nobody to go on, or to undo it, is not proposed. */
final class StandstillTest {

  private static final long OPERATOR = 9;

  private static List<Effect> change(Cluster c, int sequence, Configuration next) {
    Value change = Value.change(OPERATOR, sequence, ConfigurationFormat.of(next));
    return c.step(c.leader(), new Event.Proposed(change));
  }

  private static void assertBusy(List<Effect> effects) {
    assertRefused(effects, Reason.BUSY);
  }

  private static void assertRefused(List<Effect> effects, Reason reason) {
    assertThat(effects)
        .singleElement()
        .isInstanceOfSatisfying(
            Effect.Answer.class,
            answer -> assertThat(((Refusal) answer.message()).reason()).isEqualTo(reason));
  }

  /** Three members, of whom the last is dead for longer than anybody is patient. */
  private static Cluster withADeadMember() {
    Cluster c = new Cluster(Setup.of(4).beginners(3).windowSlots(8));
    c.stabilize();
    c.stop(3);
    go(c);
    return c;
  }

  private static void go(Cluster c) {
    for (int tick = 0; tick < 40; tick++) {
      c.stabilize();
      c.tickAll();
    }
  }

  @Test
  void withOneOfThreeDeadNoOtherIsTakenOut() {
    Cluster c = withADeadMember();
    Configuration now = c.replica(1).newestConfiguration();

    assertBusy(change(c, 1, now.removing(2)));

    change(c, 2, now.removing(3));
    go(c);
    assertThat(c.replica(1).configuration().acceptors()).containsExactly(1, 2);
  }

  /** Member 3 answers every heartbeat, but the values that it lacks never reach it. */
  @Test
  void aMemberThatAnswersButCannotCatchUpDoesNotCount() {
    Hosts hosts = new Hosts(Setup.of(3).windowSlots(8));
    hosts.lose("ACCEPT *->3", "CHOSEN", "PIECE");
    for (int write = 0; write < 20; write++) {
      hosts.ask("put k v");
    }
    hosts.lose("CHOSEN", "PIECE");

    assertThat(hosts.change(now -> now.removing(2))).isFalse();

    assertThat(hosts.ask("get k")).isEqualTo("ok v");
  }

  /** Nobody can know yet that it is dead: it has not been silent for longer than messages take. */
  @Test
  void whoeverHasJustDiedDoesNotCount() {
    Cluster c = new Cluster(Setup.of(3).windowSlots(8).machine(true));
    c.stabilize();
    c.tick(1, 5);
    c.stabilize();
    c.stop(3);

    assertThat(change(c, 1, c.replica(1).newestConfiguration().removing(2)))
        .noneMatch(each -> each instanceof Effect.Answer);
    go(c);

    assertThat(c.replica(1).newestConfiguration().version()).isZero();
    c.propose(1, 7, 1, "put k v");
    c.stabilize();
    assertThat(c.invariants().isExecuted(1, 7, 1)).isTrue();
  }

  /** As above, of one that had answered while it caught up. */
  @Test
  void whoeverDiesWhenItHasCaughtUpGetsNoVote() {
    Cluster c = new Cluster(Setup.of(4).beginners(3).windowSlots(8));
    c.stabilize();
    c.stop(3);
    change(c, 1, c.replica(1).newestConfiguration().adding(4));
    c.stabilize();
    c.stop(4);
    go(c);

    assertThat(c.replica(1).newestConfiguration().version()).isZero();
    assertThat(c.leader()).isEqualTo(1);
  }

  /** Heartbeats are lost, and answers come late: one is as good as another of the same round. */
  @Test
  void oneRoundOfHeartbeatsIsEnoughHoweverOftenItIsSent() {
    Cluster c = new Cluster(Setup.of(3).windowSlots(8));
    c.stabilize();
    change(c, 1, c.replica(1).newestConfiguration().removing(3));
    c.drop("TRUST");
    c.tick(1, 5);
    c.stabilize();

    assertThat(c.replica(1).newestConfiguration().version()).isOne();
  }

  /** Two who run the group ask at the same time, again and again: the first has its way. */
  @Test
  void aChangeThatIsAboutToBeProposedIsNotWithdrawnForAnother() {
    Cluster c = new Cluster(Setup.of(3).windowSlots(8));
    c.stabilize();
    change(c, 1, c.replica(1).newestConfiguration().removing(3));

    assertRefused(change(c, 2, c.replica(1).newestConfiguration().removing(2)), Reason.CHANGING);
    go(c);
    assertThat(c.replica(1).configuration().acceptors()).containsExactly(1, 2);
  }

  /** Every slot that becomes free is asked for at once. */
  @Test
  void aChangeGetsASlotWhereClientsNeverPause() {
    Cluster c = new Cluster(Setup.of(3).windowSlots(64).pipeline(2, 1));
    c.stabilize();
    int clients = 100;
    while (clients < 110) {
      c.propose(1, ++clients, 1, "x");
    }
    change(c, 1, c.replica(1).newestConfiguration().removing(3));
    while (c.replica(1).newestConfiguration().version() == 0 && clients < 1_000) {
      if (c.inFlight().isEmpty()) {
        c.tickAll();
      } else {
        c.deliver(c.inFlight().getFirst());
      }
      c.propose(1, ++clients, 1, "x");
    }

    assertThat(c.replica(1).newestConfiguration().version()).isOne();
  }

  @Test
  void aLeaderThatIsNewDoesNotTakeADeadMemberForOneThatIsThere() {
    Cluster c = withADeadMember();
    c.step(1, new Event.HandOver(2));
    c.stabilize();
    assertThat(c.leader()).isEqualTo(2);

    assertBusy(change(c, 1, c.replica(2).newestConfiguration().removing(1)));
  }

  @Test
  void aDeadMemberIsStillDeadAfterAChange() {
    Cluster c = withADeadMember();
    change(c, 1, c.replica(1).newestConfiguration().addingLearner(4));
    while (c.replica(1).configuration().version() == 0) {
      c.stabilize();
      c.tickAll();
    }

    assertBusy(change(c, 2, c.replica(1).newestConfiguration().removing(2)));
  }
}
