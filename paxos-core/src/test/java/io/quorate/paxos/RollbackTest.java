package io.quorate.paxos;

import static io.quorate.paxos.cluster.Hosts.UNANSWERED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Cluster;
import io.quorate.paxos.cluster.Hosts;
import io.quorate.paxos.cluster.Packet;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.state.Records;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A member starts with an older copy of its disk, or an empty one, and something else fails too.
 */
final class RollbackTest {

  private static Hosts group(Setup setup) {
    Hosts hosts =
        new Hosts(setup.windowSlots(16).timing(new Timing(5, 20, 40, 8)).clusterId(2).framed(true));
    assertThat(hosts.ask("put k old")).isEqualTo("ok");
    hosts.run(20);
    return hosts;
  }

  private static void write(Hosts hosts) {
    assertThat(hosts.ask("put k new")).isEqualTo("ok");
  }

  /** Without the witnesses the group may stand still; it never answers with the old value. */
  private static void assertWriteSurvivesWithout(Hosts hosts, int... witnesses) {
    hosts.stop(witnesses);
    hosts.lose();
    hosts.delay();
    assertThat(hosts.ask("get k")).isIn("ok new", UNANSWERED);
    hosts.restart(witnesses);
    assertThat(hosts.ask("get k")).isEqualTo("ok new");
    for (int node : witnesses) {
      assertThat(hosts.replica(node).trouble()).isNull();
    }
  }

  @Test
  void aCopyFromBeforeAMoveIsCheckedByTheNewMembers() {
    Hosts hosts = group(Setup.of(5).beginners(3));
    Recovered copy = hosts.copy(3);
    hosts.stop(2);
    assertThat(hosts.change(now -> now.next(List.of(3, 4, 5), List.of(3, 4, 5)))).isTrue();
    hosts.stop(1);
    write(hosts);

    hosts.startWith(3, copy);
    hosts.restart(2);
    hosts.run(10);

    assertWriteSurvivesWithout(hosts, 4, 5);
  }

  /** Three of the four others answer at once; the only one that remembers misses the question. */
  @Test
  void aQuorumOfAnswersDoesNotEndTheWait() {
    Hosts hosts = group(Setup.of(5));
    Recovered copy = hosts.copy(3);
    hosts.lose("*->4", "*->5");
    write(hosts);
    hosts.restart(2);

    hosts.startWith(3, copy);
    hosts.lose("3->1", "1->4", "1->5", "CHOSEN");
    hosts.run(3);
    hosts.lose("1->4", "1->5", "CHOSEN");
    hosts.run(10);

    assertWriteSurvivesWithout(hosts, 1, 2);
  }

  /** Nobody remembers what member 3 had said, so only the merge can save the write. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCopyIsRepairedFromWitnessesThatHaveRestarted(boolean restartsAgain) {
    Hosts hosts = group(Setup.of(5));
    Recovered copy = hosts.copy(3);
    hosts.lose("*->4", "*->5");
    write(hosts);

    hosts.stop(1);
    hosts.restart(2);
    hosts.startWith(3, copy);
    hosts.lose("2->4", "2->5", "CANVASS");
    hosts.run(30);
    hosts.stop(2);
    if (restartsAgain) {
      hosts.restart(3);
    }
    hosts.lose("CANVASS 3->*");

    assertThat(hosts.ask("get k")).isEqualTo("ok new");
    assertWriteSurvivesWithout(hosts, 1, 2);
  }

  /** Only the leader knew that the value was chosen, and it is gone. */
  @Test
  void aVoteThatAnotherMemberHoldsIsAdoptedAndStored() {
    Hosts hosts = group(Setup.of(5));
    Recovered copy = hosts.copy(3);
    hosts.lose("*->4", "*->5", "LEARN *->2");
    write(hosts);

    hosts.stop(1);
    hosts.startWith(3, copy);
    hosts.run(1);
    hosts.restart(3);

    assertWriteSurvivesWithout(hosts, 1, 2);
  }

  @Test
  void aCopyThatLacksAVoteBelowItsHighestLosesNothing() {
    Hosts hosts = group(Setup.of(3));
    hosts.lose("*->2", "ACK");
    hosts.delay("ACCEPT slot=1");
    hosts.submit("put k new");
    hosts.submit("put other value");
    Recovered copy = hosts.copy(3);
    hosts.delay();
    hosts.deliver();
    assertThat(hosts.replica(1).nextSlot()).isEqualTo(3);

    hosts.startWith(3, copy);
    hosts.lose("1->2", "CANVASS");
    hosts.run(15);
    hosts.stop(1);
    hosts.lose("CANVASS 3->*");

    assertThat(hosts.ask("get k")).isEqualTo("ok new");
  }

  /** Members 2 and 3 have never heard from 4 and 5, and so do not remember them. */
  @Test
  void membersThatLostTheirDisksDoNotVouchForEachOther() {
    Hosts hosts = new Hosts(Setup.of(5).beginners(3).windowSlots(16).clusterId(2));
    hosts.lose("4->2", "5->2", "4->3", "5->3");
    hosts.run(30);
    write(hosts);
    List<Integer> all = List.of(1, 2, 3, 4, 5);
    assertThat(hosts.change(now -> now.next(all, all))).isTrue();
    assertThat(hosts.ask("put k old")).isEqualTo("ok");
    hosts.run(20);
    hosts.lose("*->2", "*->3");
    write(hosts);

    hosts.startEmpty(4);
    hosts.startEmpty(5);
    hosts.lose("RECOVER", "CHOSEN", "PIECE", "*->2", "*->3");
    hosts.run(6); // They hear the leader once, and so know the cluster id.

    assertWriteSurvivesWithout(hosts, 1);
    assertThat(hosts.replica(4).trouble()).contains("lost its disk");
  }

  /** The documented way back for one member; returns its first questions. */
  private static List<Packet> replaceDisk(Hosts hosts, int node) {
    hosts.startEmpty(node);
    List<Packet> questions = List.copyOf(hosts.inFlight());
    assertThat(hosts.change(now -> now.removing(node))).isTrue();
    assertThat(hosts.change(now -> now.addingLearner(node))).isTrue();
    assertThat(hosts.change(now -> now.adding(node))).isTrue();
    return questions;
  }

  @Test
  void aLateRecoverErasesNothing() {
    Hosts hosts = group(Setup.of(3));
    List<Packet> late = replaceDisk(hosts, 3);
    Recovered copy = hosts.copy(3);
    hosts.lose("*->2");
    write(hosts);

    hosts.inFlight().addAll(late);
    hosts.startWith(3, copy);
    hosts.deliver();

    assertWriteSurvivesWithout(hosts, 1);
  }

  @Test
  void answersToAnEarlierStartWithTheSameNumberDoNotCount() {
    Hosts hosts = group(Setup.of(3));
    Recovered copy = hosts.copy(3);
    hosts.restart(3);
    hosts.delay("RECOVERED");
    hosts.deliver();
    List<Packet> answers = List.copyOf(hosts.inFlight());
    hosts.delay();
    hosts.lose("1->2", "LEARN *->2");
    hosts.deliver();
    write(hosts);

    hosts.startWith(3, copy);
    hosts.inFlight().clear(); // Its first question is lost.
    hosts.inFlight().addAll(answers);
    hosts.lose("1->2", "CHOSEN");
    hosts.run(12);

    assertWriteSurvivesWithout(hosts, 1);
  }

  @Test
  void anOrdinaryRestartWhileAMemberIsDownKeepsTheGroupAvailable() {
    Hosts hosts = group(Setup.of(3));
    write(hosts);

    hosts.stop(1);
    hosts.restart(2, 3);

    assertThat(hosts.ask("get k")).isEqualTo("ok new");
  }

  /** The documented limit: to 2 and 3 this looks exactly like an ordinary restart. */
  private static Hosts rolledBackWhileTheWitnessIsAway() {
    Hosts hosts = group(Setup.of(3));
    Recovered copy = hosts.copy(3);
    hosts.lose("*->2");
    write(hosts);
    hosts.allowDisagreement();
    hosts.lose("1->*", "*->1");
    hosts.startWith(3, copy);
    assertThat(hosts.ask("get k")).isEqualTo("ok old");
    return hosts;
  }

  @Test
  void beyondTheLimitAWitnessThatWasCutOffRaisesTheAlarm() {
    Hosts hosts = rolledBackWhileTheWitnessIsAway();

    hosts.lose();
    hosts.run(200);

    assertThat(hosts.replica(3).trouble()).contains("before member 1", "writes may be lost");
    assertThat(hosts.replica(1).isDisowned()).isFalse();
  }

  @Test
  void beyondTheLimitAWitnessThatRestartsRaisesTheAlarmAndIsNotDisowned() {
    Hosts hosts = rolledBackWhileTheWitnessIsAway();
    long digest = hosts.replica(1).stateDigest();

    hosts.lose();
    hosts.restart(1);
    hosts.ask("put k later");
    hosts.run(200);

    assertThat(hosts.replica(1).isDisowned()).isFalse();
    assertThat(hosts.replica(1).stateDigest()).as("it keeps the lost write").isEqualTo(digest);
    for (int node = 1; node <= 3; node++) {
      assertThat(hosts.replica(node).trouble()).contains("lost writes", "keep all stores");
    }
  }

  /** A live switch counts its starts in a file of its own, and knows nothing of the jump. */
  @Test
  void aHostThatCountsStartsItselfCanRestartAMemberWhoseDiskWasReplaced() {
    Hosts hosts = group(Setup.of(3));
    assertThat(replaceDisk(hosts, 3)).isNotEmpty();

    Replica third =
        new Replica(
            hosts.config(3), 3, new KeyValueMachine(), new SplittableRandom(1), hosts.copy(3));

    assertThat(third.incarnation()).isEqualTo(hosts.replica(3).incarnation() + 1);
  }

  /**
   * Nodes 1 and 2 would be a recovery quorum of the first configuration, in which 4 has no vote.
   */
  @Test
  void anUnmergedCopyDoesNotVouchForAnEmptyDisk() {
    Hosts hosts = group(Setup.of(5).beginners(3));
    Recovered copy = hosts.copy(1);
    hosts.stop(2);
    assertThat(hosts.change(now -> now.next(List.of(3, 4, 5), List.of(3, 4, 5)))).isTrue();
    hosts.run(40);
    hosts.stop(5);
    write(hosts);

    hosts.restart(3, 5, 2);
    hosts.startWith(1, copy);
    hosts.startEmpty(4);
    hosts.lose("3->5", "5->3");
    hosts.delay("RECOVERED 3->*", "RECOVERED 5->*");
    hosts.run(9);
    hosts.delay();
    hosts.deliver();
    hosts.lose("3->5", "5->3", "3->4", "4->3");
    hosts.run(9);

    assertWriteSurvivesWithout(hosts, 1, 2, 3);
  }

  @Test
  void aSlowFirstSyncDoesNotUseUpTheWait() {
    Cluster c = new Cluster(Setup.of(3).clusterId(7));
    c.stabilize();
    c.keepCopy(3);
    c.isolate(1);
    c.stand(2);
    c.stabilize();
    c.propose(2, 7, 1, "new");
    c.stabilize();
    c.heal();
    c.cut(1, 2);

    c.restoreCopy(3);
    c.syncLater();
    c.restart(3);
    c.tick(3, 20);
    c.tick(1, 5);
    c.propose(1, 8, 1, "other");
    c.sync(1);
    c.stabilize();
    c.syncAtOnce();
    c.stabilize();

    assertThat(c.chosen(1, 0)).doesNotContain("other");
    assertThat(c.replica(3).isDisowned()).isTrue();
  }

  @Test
  void theRightDisksCanReturnAfterAStartWithoutThem() {
    Hosts hosts = group(Setup.of(3));
    Recovered second = hosts.copy(2);
    Recovered third = hosts.copy(3);
    hosts.startEmpty(2);
    hosts.startEmpty(3);
    hosts.run(60);

    hosts.startWith(2, second);
    hosts.startWith(3, third);

    assertThat(hosts.ask("get k")).isEqualTo("ok old");
  }

  @Test
  void theRightDiskCanReturnAfterARefusedCopy() {
    Hosts hosts = group(Setup.of(3));
    Recovered copy = hosts.copy(3);
    write(hosts);
    Recovered right = hosts.copy(3);
    hosts.startWith(3, copy);
    hosts.run(5);
    assertThat(hosts.replica(3).isDisowned()).isTrue();

    hosts.startWith(3, right);
    hosts.run(5);

    assertThat(hosts.replica(3).trouble()).isNull();
  }

  @Test
  void aGeneratorThatRepeatsStillGivesEachStartItsOwnNonce() {
    ReplicaConfig config = ReplicaConfig.durable(1, 3);
    Recovered store = new Recovered(List.of(Bootstrap.newGroup(config, 2)));

    assertThat(
            Stream.of(1, 2, 3)
                .map(start -> new Replica(config, start, null, new SplittableRandom(1), store))
                .map(RollbackTest::nonceOfItsJoin))
        .doesNotHaveDuplicates();
  }

  private static int nonceOfItsJoin(Replica replica) {
    for (Effect effect : replica.step(new Event.Booted())) {
      if (effect instanceof Effect.Broadcast(Message.Join join)) {
        return join.nonce();
      }
    }
    throw new AssertionError("it sent no JOIN");
  }

  @Test
  void aStoreOfCommit8906a56ThatHoldsOnlyAStartIsNotEmpty() {
    ReplicaConfig config = ReplicaConfig.durable(2, 3);
    Recovered released = new Recovered(List.of(new StoreRecord.Started(1)));

    assertThat(new Replica(config, 2, null, new SplittableRandom(1), released).isRecovering())
        .isFalse();
    assertThat(new Replica(config, null, new SplittableRandom(1)).step(new Event.Booted()))
        .as("no crash leaves an empty store like that")
        .startsWith(new Effect.Store(new StoreRecord.Promised(Records.NO_PROMISE)));
  }
}
