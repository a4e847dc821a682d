package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Cluster;
import io.quorate.paxos.cluster.Peers;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.Recovered;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Members whose disk is lost, or holds what it should not: nothing that was answered may be gone.
 */
final class LostDiskTest {

  private static final int WINDOW = 16;

  private static Cluster booted() {
    return booted(Setup.of(3));
  }

  private static Cluster booted(Setup setup) {
    Cluster c = new Cluster(setup.windowSlots(WINDOW).machine(true));
    c.stabilize();
    return c;
  }

  /** Has whoever leads order a value. */
  private static void put(Cluster c, int sequence) {
    go(c, 30);
    c.propose(c.leader(), 7, sequence, "put k" + sequence + " v");
    go(c, 10);
    assertThat(c.invariants().isExecuted(c.leader(), 7, sequence)).isTrue();
  }

  private static void go(Cluster c, int ticks) {
    for (int tick = 0; tick < ticks; tick++) {
      c.tickAll();
      c.stabilize();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void whoeverHasLostItsDiskFollowsAndDoesNotVote(int node) {
    Cluster c = booted();
    for (int request = 1; request <= 5; request++) {
      put(c, request);
    }
    c.loseDisk(node);
    c.restart(node);
    put(c, 6);

    assertThat(c.replica(node).trouble()).contains("lost its disk");
    assertThat(c.replica(node).isLeader()).isFalse();
    assertThat(c.replica(node).nextSlot()).isEqualTo(c.replica(2).nextSlot());
    c.stop(2);
    int other = node == 1 ? 3 : 1;
    go(c, 200);
    c.propose(other, 7, 7, "put k7 v");
    go(c, 200);
    assertThat(c.invariants().isExecuted(other, 7, 7)).as("its vote counts").isFalse();

    c.restart(2);
    put(c, 7);
    c.restart(node);
    put(c, 8);
    assertThat(c.replica(node).trouble()).as("a start changes nothing").isNotNull();
  }

  @Test
  void onceItsVoteIsTakenAwayItIsANewMember() {
    Cluster c = booted();
    put(c, 1);
    c.restart(3);
    c.loseDisk(3);
    c.restart(3);
    put(c, 2);
    change(c, 1, c.replica(c.leader()).newestConfiguration().removing(3));
    change(c, 2, c.replica(c.leader()).newestConfiguration().addingLearner(3));
    assertThat(c.replica(3).trouble()).isNull();
    change(c, 3, c.replica(c.leader()).newestConfiguration().adding(3));

    c.stop(c.leader() == 2 ? 1 : 2);
    put(c, 3);
  }

  @Test
  void oneThatLostItBeforeAnythingWasOrderedComesBackToo() {
    Cluster c = booted();
    go(c, 3);
    c.loseDisk(1);
    c.restart(1);
    go(c, 200);
    assertThat(c.replica(1).trouble()).contains("lost its disk");
    put(c, 1);
    change(c, 1, c.replica(c.leader()).newestConfiguration().removing(1));
    change(c, 2, c.replica(c.leader()).newestConfiguration().addingLearner(1));
    change(c, 3, c.replica(c.leader()).newestConfiguration().adding(1));
    assertThat(c.replica(1).trouble()).isNull();
  }

  private static void change(Cluster c, int sequence, Configuration next) {
    for (int tries = 0; tries < 20; tries++) {
      c.change(c.leader(), sequence, next);
      go(c, 20);
    }
    assertThat(c.replica(c.leader()).configuration()).isEqualTo(next);
  }

  /** All of a group was built anew under the same id, but for one member that was away. */
  @ParameterizedTest
  @ValueSource(ints = {2, 5})
  void oneOfAnEarlierGroupIsRecognised(int requests) {
    Cluster earlier = booted();
    for (int request = 11; request <= 13; request++) {
      put(earlier, request);
    }
    Cluster c = booted();
    for (int request = 1; request <= requests; request++) {
      put(c, request);
    }
    Peers peers = new Peers(List.of(again(c, 1, c.stored(1)), again(c, 2, c.stored(2))));
    peers.go(200);
    peers.start(again(c, 3, earlier.stored(3)));
    peers.go(30);

    Replica back = peers.replica(3);
    assertThat(back.trouble()).contains("belongs to another group");
    Message trust = new Message.Trust(new Ballot(9, 1), 9, 9, 0);
    assertThat(back.step(new Event.Received(new Envelope(1, 1, 1, trust)))).isEmpty();
    assertThat(back.quietTicks()).isPositive();
    assertThat(peers.ask(8, 1, "put k9 v")).isNotEqualTo("none");
  }

  private static Replica again(Cluster c, int node, Recovered stored) {
    ReplicaConfig config = c.replica(node).config();
    int start = stored.incarnation() + 1;
    return new Replica(config, start, new KeyValueMachine(), new SplittableRandom(node), stored);
  }

  /** After a power cut one has the disk of another group: it alone is wrong, and not the others. */
  @Test
  void aForeignDiskCondemnsNobodyElse() {
    Cluster earlier = booted();
    for (int request = 11; request <= 14; request++) {
      put(earlier, request);
    }
    Cluster c = booted();
    put(c, 1);
    put(c, 2);

    Peers peers =
        new Peers(
            List.of(
                again(c, 1, c.stored(1)),
                again(c, 2, c.stored(2)),
                again(c, 3, earlier.stored(3))));
    peers.go(300);

    assertThat(peers.replica(1).isDisowned()).isFalse();
    assertThat(peers.replica(2).isDisowned()).isFalse();
    assertThat(peers.replica(3).isDisowned()).isTrue();
    assertThat(peers.ask(8, 1, "put k9 v")).isNotEqualTo("none");
  }

  /** Members that start one after the other need not wait for anybody to repeat a question. */
  @Test
  void aGroupBeginsHoweverLateItsMembersStart() {
    Cluster c = new Cluster(Setup.of(3).timing(new Timing(5, 1_000, 2_000, 1_000_000)));
    c.inFlight().clear(); // Nobody was there to be asked.
    for (int late = 2; late <= 3; late++) {
      for (int tick = 0; tick < 5; tick++) {
        c.tickAll();
      }
      c.restart(late);
      c.stabilize();
    }

    assertThat(c.replica(1).isLeader()).isTrue();
    assertThat(c.replica(2).trusted()).isEqualTo(1);
  }

  /** The last thing that it did was to vote, and another member counts on it. */
  @Test
  void anOlderCopyThatLacksNoMoreThanAVoteIsRecognised() {
    Cluster c = booted();
    put(c, 1);
    c.keepCopy(3);
    c.propose(1, 7, 2, "put k2 v");
    c.deliver("ACCEPT 1->3");
    c.deliver("LEARN 3->2");
    c.inFlight().clear();
    c.restoreCopy(3);
    c.restart(3);
    c.stabilize();

    assertThat(c.replica(3).isDisowned()).isTrue();
    assertThat(c.replica(3).trouble()).contains("an older copy");
    put(c, 3);
  }

  @Test
  void anOlderCopyOfADiskIsRecognised() {
    Cluster c = booted();
    put(c, 1);
    c.keepCopy(3);
    put(c, 2);
    put(c, 3);
    c.restoreCopy(3);
    c.restart(3);
    put(c, 4);

    assertThat(c.replica(3).trouble()).contains("an older copy");
    c.loseDisk(3);
    c.restart(3);
    put(c, 5);
    assertThat(c.replica(3).trouble()).contains("lost its disk");
    assertThat(c.replica(3).nextSlot()).isEqualTo(c.replica(1).nextSlot());
  }

  /** Its disk was lost before, and all who hear it now have started again since. */
  @Test
  void anOlderCopyOfASecondDiskIsRecognised() {
    Cluster c = booted();
    put(c, 1);
    c.loseDisk(3);
    c.restart(3);
    go(c, 30);
    Configuration without = c.replica(1).configuration().removing(3);
    change(c, 1, without);
    change(c, 2, without.addingLearner(3));
    change(c, 3, without.addingLearner(3).adding(3));
    for (int node = 1; node <= 2; node++) {
      c.restart(node);
      go(c, 60);
    }

    c.keepCopy(3);
    put(c, 2);
    c.restoreCopy(3);
    c.restart(3);
    go(c, 10);

    assertThat(c.replica(3).isDisowned()).isTrue();
  }

  /**
   * A power cut, and one disk does not come back. The others have been started again, too, and
   * still know that it took part: so nobody takes its word that a slot is free for which it had
   * voted.
   */
  @Test
  void whoTookPartIsKnownAfterAPowerCut() {
    Cluster c = booted();
    put(c, 1);
    go(c, 30);
    long slot = c.replica(1).nextSlot();
    c.isolate(2);
    c.propose(1, 7, 2, "put k2 v");
    c.stabilize();
    Value chosen = c.replica(1).chosen(slot);
    c.stop(1);
    c.stop(2);
    c.loseDisk(3);
    c.inFlight().clear();
    c.heal();
    c.restart(2);
    c.restart(3);
    go(c, 200);
    assertThat(c.replica(3).trouble()).contains("lost its disk");
    assertThat(c.leader()).as("2 lacks what 1 and 3 have chosen").isZero();

    c.restart(1);
    put(c, 3);
    assertThat(chosen).isNotNull();
    assertThat(c.replica(2).chosen(slot)).isEqualTo(chosen);
  }

  /** The other two have lost their disks: they are not to begin the group anew. */
  @Test
  void twoEmptyDisksAreNoNewGroup() {
    Cluster c = booted(Setup.of(3).inferred());
    put(c, 1);
    go(c, 30);
    c.stop(3);
    c.loseDisk(1);
    c.loseDisk(2);
    c.restart(1);
    c.restart(2);
    go(c, 300);
    assertThat(c.leader()).isZero();
    assertThat(c.replica(1).trouble()).contains("waits for the state of more members", "[3]");

    c.restart(3);
    go(c, 300);
    assertThat(c.leader()).isZero();
    assertThat(c.replica(1).trouble()).contains("lost its disk");
    assertThat(c.replica(3).trouble()).isNull();
  }

  /** Member 3 has promised 2 a ballot; its disk is restored; the leader of old answers first. */
  @Test
  void anOlderCopyDoesNotVoteOnTheWordOfADeposedLeader() {
    Cluster c = booted();
    put(c, 1);
    go(c, 30);
    c.keepCopy(3);
    c.stand(2);
    c.deliver("PREPARE 2->3");
    c.deliver("PROMISE 3->2");
    assertThat(c.replica(2).isLeader()).isTrue();
    c.inFlight().clear();
    c.restoreCopy(3);
    c.restart(3);
    c.deliver("JOIN 3->1");
    c.deliver("* 1->3");
    c.propose(1, 7, 2, "put k2 v");
    c.deliver("ACCEPT 1->3");

    assertThat(c.inFlight()).noneMatch(each -> each.toString().startsWith("3->1 LEARN"));
    c.stabilize();
    assertThat(c.replica(3).isDisowned()).isTrue();
  }

  /** The copy was taken between two starts, and so was started under the same number again. */
  @Test
  void anOlderCopyWithTheSameNumberOfStartsIsRecognised() {
    Cluster c = booted();
    put(c, 1);
    go(c, 30);
    c.stop(3);
    Recovered copy = c.stored(3);
    Peers peers =
        new Peers(List.of(again(c, 1, c.stored(1)), again(c, 2, c.stored(2)), again(c, 3, copy)));
    peers.go(200);
    peers.ask(8, 1, "put k9 v");
    peers.go(5);

    peers.start(again(c, 3, copy));
    peers.go(30);

    assertThat(peers.replica(3).isDisowned()).isTrue();
  }

  /** It stood still while the others went on, and does not know yet that it leads no more. */
  @Test
  void aDeposedLeaderDisownsNobody() {
    Cluster c = booted();
    put(c, 1);
    c.isolate(1);
    for (int tick = 0; tick < 400; tick++) {
      c.tick(2);
      c.tick(3);
      c.stabilize();
    }
    int leader = c.replica(2).isLeader() ? 2 : 3;
    for (int request = 2; request < 6; request++) {
      c.propose(leader, 7, request, "put k v" + request);
      c.stabilize();
    }
    int other = 5 - leader;
    c.heal();
    c.restart(other);
    c.deliver("JOIN " + other + "->1");
    c.stabilize();
    go(c, 200);

    assertThat(c.replica(other).isDisowned()).isFalse();
    assertThat(c.replica(other).nextSlot()).isEqualTo(c.replica(leader).nextSlot());
  }

  /** Nobody had heard of what the first leader was about to order. */
  @Test
  void aFirstLeaderThatLosesItsDiskAtOnceOrdersNothingAgain() {
    Cluster c = booted();
    c.propose(1, 7, 1, "put k lost");
    c.loseDisk(1);
    c.restart(1);
    c.deliver("RECOVER *->*");
    assertThat(c.replica(1).trouble()).contains("lost its disk");
    assertThat(c.replica(1).isLeader()).isFalse();
    c.propose(1, 7, 2, "put k other");
    c.stabilize(); // The proposal of its earlier self arrives at last.
    put(c, 3);
  }

  /** The same, and its disk is put back to what it was before the first start. */
  @Test
  void aFirstLeaderWhoseDiskIsPutBackIsRecognised() {
    Cluster c = new Cluster(Setup.of(3).windowSlots(WINDOW).machine(true));
    c.keepCopy(1);
    c.stabilize();
    c.propose(1, 7, 1, "put k first");
    c.stabilize();
    c.restoreCopy(1);
    c.restart(1);
    go(c, 30);

    assertThat(c.replica(1).isDisowned()).isTrue();
    put(c, 2);
  }

  /** Nobody else is there who could have what the group had ordered. */
  @Test
  void aLoneMemberThatHasLostItsDiskDoesNotBeginAnew() {
    Cluster c = booted(Setup.of(1));
    put(c, 1);
    c.loseDisk(1);
    c.restart(1);
    go(c, 100);

    assertThat(c.leader()).isZero();
    assertThat(c.replica(1).trouble()).contains("lost its disk");
  }

  /** Of a group that began with one voter, which has lost its disk since. */
  @Test
  void whoeverBeganAloneDoesNotBeginAnew() {
    Cluster c = booted(Setup.of(3).beginners(1));
    put(c, 1);
    change(c, 1, c.replica(1).newestConfiguration().adding(2));
    change(c, 2, c.replica(1).newestConfiguration().adding(3));
    c.loseDisk(1);
    c.stop(2);
    c.stop(3);
    c.restart(1);
    go(c, 300);
    assertThat(c.leader()).isZero();

    c.restart(2);
    c.restart(3);
    put(c, 2);
    assertThat(c.leader()).isNotEqualTo(1);
  }

  /** All who are left have once been members, and have no disks any more. */
  @Test
  void emptyDisksOfFormerMembersBeginNoGroup() {
    Cluster c = booted(Setup.of(5).beginners(3));
    put(c, 1);
    int sequence = 1;
    for (int node = 1; node <= 2; node++) {
      change(c, sequence++, c.replica(c.leader()).newestConfiguration().adding(node + 3));
      change(c, sequence++, c.replica(c.leader()).newestConfiguration().removing(node));
    }
    for (int node = 3; node <= 5; node++) {
      c.stop(node);
    }
    for (int node = 1; node <= 2; node++) {
      c.loseDisk(node);
      c.restart(node);
    }
    go(c, 300);
    assertThat(c.leader()).isZero();
  }

  /** However long it only follows, its store does not grow without end. */
  @Tag("slow")
  @Test
  void whoeverHasLostItsDiskTakesCheckpointsToo() {
    Cluster c = booted();
    put(c, 1);
    go(c, 30);
    c.loseDisk(3);
    c.restart(3);
    go(c, 30);
    for (int request = 2; request < 1_000; request++) {
      put(c, request);
      go(c, 1);
    }

    assertThat(c.replica(3).trouble()).contains("lost its disk");
    assertThat(c.stored(3).records()).hasSizeLessThan(500);
  }

  @Test
  void aProposalThatItKeptBeforeARestartIsNotReplacedByAnOlderOne() {
    ReplicaConfig config = ReplicaConfig.durable(3, 3);
    Recovered empty = new Recovered(List.of(Bootstrap.hostedGroup(config, 7, false)));
    Replica first = Replica.hosted(config, 1, null, new SplittableRandom(1), empty);
    first.step(new Event.Booted());
    propose(first, new Ballot(1, 2));
    Effects effects = new Effects();
    first.checkpoint(effects);
    Recovered stored = new Recovered(List.of(((Effect.Store) effects.get(0)).record()));
    Replica second = Replica.hosted(config, 2, null, new SplittableRandom(1), stored);
    second.step(new Event.Booted());

    propose(second, new Ballot(0, 1));

    assertThat(second.member().acceptor().votedBallot(0)).isEqualTo(new Ballot(1, 2).packed());
  }

  private static void propose(Replica to, Ballot ballot) {
    Value value = Value.of(7, ballot.node(), new byte[1]);
    for (Message message :
        List.of(new Message.Trust(ballot, 0, 0, 0, 0), new Message.Accept(ballot, 0, value))) {
      to.step(new Event.Received(new Envelope(1, 7, ballot.node(), 1, message)));
    }
  }
}
