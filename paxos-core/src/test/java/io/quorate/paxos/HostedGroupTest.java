package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Peers;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Trust;
import io.quorate.paxos.restart.IncarnationTracker;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import io.quorate.paxos.store.StoreRecord.Checkpoint;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A group that node 1 founds alone, and whose other nodes no settings list. */
class HostedGroupTest {

  private final Peers peers = new Peers(List.of());
  private long sequence;

  private static ReplicaConfig config(int node) {
    return new ReplicaConfig(
        1,
        node,
        node == 1 ? List.of(1) : List.of(1, node),
        1,
        Configuration.of(List.of(1), Quorums.majority(1)),
        new Timing(2, 10, 20, 3),
        Limits.DEFAULT.withWindowSlots(8),
        Durability.DURABLE,
        Succession.NONE,
        ReadRules.DEFAULT);
  }

  private static Replica hosted(ReplicaConfig config, List<StoreRecord> store) {
    Recovered found = new Recovered(store);
    return Replica.hosted(
        config,
        found.incarnation() + 1,
        new KeyValueMachine(),
        new SplittableRandom(config.self()),
        found);
  }

  private Replica fromStore(int node) {
    return hosted(config(node), peers.stored(node));
  }

  private Replica start(int node) {
    if (peers.stored(node).isEmpty()) {
      peers.stored(node).add(Bootstrap.hostedGroup(config(node), 77, node == 1));
    }
    peers.start(fromStore(node));
    return peers.replica(node);
  }

  private void change(List<Integer> acceptors, List<Integer> learners) {
    Configuration next = peers.leader().configuration().next(acceptors, learners);
    Event request = new Event.Proposed(Value.change(9, ++sequence, ConfigurationFormat.of(next)));
    for (int tries = 0; tries < 3 && !peers.leader().configuration().equals(next); tries++) {
      peers.step(peers.leader(), request);
      peers.go(60);
    }
    assertThat(peers.leader().configuration()).isEqualTo(next);
  }

  private void changeTo(Integer... nodes) {
    change(List.of(nodes), List.of(nodes));
  }

  private String ask(String command) {
    return peers.ask(7, ++sequence, command);
  }

  private void growToThree() {
    start(1);
    ask("put k v");
    start(500);
    start(501);
    changeTo(1, 500, 501);
  }

  private Checkpoint checkpoint(Replica replica) {
    Effects out = new Effects();
    replica.checkpoint(out);
    peers.carryOut(replica, out);
    return (Checkpoint) peers.stored(replica.config().self()).getLast();
  }

  @Test
  void theGroupOutlivesItsFounderAndSeventyOtherNodesAndRestarts() {
    growToThree();
    for (int node = 502; node <= 572; node++) {
      start(node);
      changeTo(node - 2, node - 1, node);
      peers.stop(node == 502 ? 1 : node - 3);
    }
    List.of(570, 571, 572).forEach(this::start);
    peers.go(60);

    assertThat(ask("get k")).isEqualTo("ok v");
    List<Effect> later =
        IntStream.range(0, 200)
            .mapToObj(_ -> peers.replica(570).step(new Event.Ticked()))
            .flatMap(List::stream)
            .toList();
    assertThat(later)
        .as("messages to removed nodes")
        .noneMatch(each -> each instanceof Effect.Send send && send.to() < 570);
  }

  @Test
  void theFounderDoesNotLeadAloneOnceTheGroupHasGrown() {
    growToThree();
    peers.stop(500);
    peers.stop(501);
    Replica founder = start(1);
    peers.go(100);
    assertThat(founder.isLeader()).isFalse();

    start(501);
    peers.go(100);
    assertThat(ask("get k")).isEqualTo("ok v");
  }

  private void replaceOthersWhile500IsDown() {
    growToThree();
    peers.stop(500);
    start(600);
    start(601);
    changeTo(500, 600, 601);
    peers.stop(1);
    peers.stop(501);
  }

  @Test
  void aMemberReturnsAfterAllNodesThatItKnewWereReplaced() {
    replaceOthersWhile500IsDown();

    start(500);
    peers.go(60);
    peers.stop(peers.leader().config().self());
    peers.go(100);

    assertThat(ask("get k")).isEqualTo("ok v");
  }

  @Test
  void aMemberElectsALeaderWithANodeThatItHasNeverHeardOf() {
    replaceOthersWhile500IsDown();
    peers.stop(600);
    peers.go(100);

    start(500);
    peers.go(200);

    assertThat(ask("get k")).isEqualTo("ok v");
  }

  @Test
  void aStrangerThatNeverAnswersDelaysARestartByOneTimeout() {
    growToThree();
    peers.stop(1);
    Replica restarted = start(500);
    Message preVote = new Message.Canvass(new Ballot(1, 9), 0);

    peers.step(restarted, new Event.Received(new Envelope(1, 77, 9, 1, preVote)));
    peers.go(100);

    assertThat(ask("get k")).isEqualTo("ok v");
    assertThat(IntStream.range(0, 200).mapToObj(_ -> restarted.step(new Event.Ticked())))
        .allSatisfy(effects ->
            assertThat(effects)
                .noneMatch(each -> each instanceof Effect.Send send && send.to() == 9));
  }

  @Test
  void aStoreOfANodeThatTheOthersDoNotKnowCountsForNoQuorum() {
    growToThree();
    checkpoint(peers.replica(500)); // It records that the founder's configuration has ended.
    start(9);

    assertThat(Rebuild.isNeedless(List.of(fromStore(500), fromStore(9)))).isFalse();
    assertThat(Rebuild.isNeedless(List.of(fromStore(500), fromStore(501), fromStore(9)))).isTrue();
  }

  @Test
  void aGroupThatHasLostItsQuorumIsRebuilt() {
    growToThree();
    ReplicaConfig next = config(1).withGroup(2);

    Checkpoint first = Rebuild.checkpoint(List.of(fromStore(501)), next, 78);
    Peers rebuilt = new Peers(List.of(hosted(next, List.of(first))));
    rebuilt.go(100);

    assertThat(rebuilt.ask(8, 1, "get k")).isEqualTo("ok v");
    assertThat(IncarnationTracker.disk(rebuilt.leader().incarnation()))
        .as("a node that returns later takes its disk's number from the version")
        .isZero();
  }

  @Test
  void aMemberWithALostDiskVotesAgainAfterTwoChanges() {
    growToThree();
    peers.stored(501).clear();
    Replica empty = start(501);
    peers.go(60);
    assertThat(empty.isRecovering()).isTrue();

    change(List.of(1, 500), List.of(1, 500, 501));
    changeTo(1, 500, 501);
    peers.stop(1);
    peers.go(100);
    assertThat(ask("get k")).isEqualTo("ok v");
  }

  @Test
  void onlyTheHostTakesCheckpointsOfALongLog() {
    Replica founder = start(1);
    for (int key = 0; key < 300; key++) {
      ask("put k" + key + " " + "v".repeat(500));
      peers.go(1);
    }
    assertThat(peers.stored(1)).filteredOn(Checkpoint.class::isInstance).hasSize(1);

    assertThat(checkpoint(founder).stateSlot()).isEqualTo(300);
    ask("del k0");
    assertThat(checkpoint(founder).stateSlot()).isEqualTo(301);
    assertThat(start(1).stateDigest()).isEqualTo(founder.stateDigest());
  }

  @Test
  void theHostInstallsAnotherMembersCheckpointOnce() {
    growToThree();
    Checkpoint taken = checkpoint(peers.leader());
    long digest = peers.leader().stateDigest();
    Replica newcomer = start(9);
    Effects out = new Effects();

    newcomer.install(taken.nextSlot(), taken.state(), out);
    newcomer.install(taken.nextSlot(), taken.state(), out);
    peers.carryOut(newcomer, out);

    assertThat(out).containsOnlyOnce(new Effect.Installed(0, taken.nextSlot(), digest));
    assertThat(start(9).stateDigest()).isEqualTo(digest);
    changeTo(1, 9, 500);
  }

  @Test
  void heartbeatsOnDemandRaiseTheWatermark() {
    growToThree();
    ask("put k w");
    Replica leader = peers.leader();
    Effects out = new Effects();
    peers.replica(500).heartbeat(out);
    assertThat(out).isEmpty();

    leader.heartbeat(out);
    peers.carryOut(leader, out);
    peers.go(1);
    out.clear();
    leader.heartbeat(out);
    assertThat(out)
        .singleElement()
        .matches(each ->
            each instanceof Effect.Broadcast(Trust trust)
                && trust.watermark() == leader.nextSlot());
  }
}
