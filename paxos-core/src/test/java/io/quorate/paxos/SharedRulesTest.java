package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.paxos.cluster.Cluster;
import io.quorate.paxos.cluster.Peers;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.membership.SharedRules;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Trust;
import io.quorate.paxos.state.MemberIndex;
import io.quorate.paxos.store.Recovered;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Members with different settings do not hear each other, and say why. */
final class SharedRulesTest {

  private static final Ballot NEXT = new Ballot(1, 2);

  private final Cluster cluster = new Cluster(Setup.of(3));
  private final Replica follower = cluster.replica(3);

  private List<Effect> trust(int rules) {
    Trust trust = new Trust(NEXT, 0, 0, 0, rules);
    return cluster.step(3, new Event.Received(new Envelope(1, 2, 1, trust)));
  }

  @Test
  void aLeaderWithOtherRulesIsNotHeard() {
    cluster.stabilize();
    int own = SharedRules.number(follower.config());

    assertThat(trust(own + 1)).isEmpty();
    assertThat(follower.trusted()).isEqualTo(1);
    assertThat(follower.counters().configuredOtherwise()).isOne();
    assertThat(follower.trouble()).startsWith("member 2 has different settings");

    assertThat(trust(own)).isNotEmpty();
    assertThat(follower.trusted()).isEqualTo(2);
    assertThat(follower.trouble()).isNull();
  }

  @Test
  void aLearnerWithOtherRulesTakesNoValuesFromFollowersEither() {
    List<Integer> all = List.of(1, 2, 3, 4);
    Configuration first = new Configuration(0, List.of(1, 2, 3), all, Quorums.majority(3));
    Peers peers =
        new Peers(
            all.stream()
                .map(node ->
                    new Replica(
                        ReplicaConfig.of(node, 4)
                            .withInitial(first)
                            .withLimits(Limits.DEFAULT.withSessionsMax(node == 4 ? 2 : 100)),
                        1,
                        new KeyValueMachine(),
                        new SplittableRandom(node),
                        new Recovered(List.of())))
                .toList());
    peers.go(100);

    assertThat(peers.ask(7, 1, "put k v")).isEqualTo("ok");
    peers.go(500);

    assertThat(peers.replica(4).nextSlot()).isZero();
    assertThat(peers.replica(4).trouble()).contains("different settings");
  }

  @Test
  void aVolatileMemberTakesValuesFromFollowersOnlyWhileTheLastLeaderAgrees() {
    ReplicaConfig config = ReplicaConfig.of(3, 3);
    SharedRules rules = new SharedRules(config, new MemberIndex(config, false));
    Message chosen = new Message.Chosen(0, Value.NOOP);

    assertThat(rules.refuse(0, 1, chosen)).isTrue();
    assertThat(rules.unconfirmed()).contains("until it hears a leader");
    rules.refuse(1, 1, new Trust(NEXT, 0, 0, 0, rules.own()));
    assertThat(rules.refuse(0, 1, chosen)).isFalse();
    rules.refuse(1, 2, new Trust(NEXT, 0, 0, 0, rules.own() + 1));
    assertThat(rules.refuse(0, 1, chosen)).isTrue();
  }

  @Test
  void aFirstLeaderTakesValuesOnceAFollowerHasAnsweredIt() {
    ReplicaConfig config = ReplicaConfig.of(1, 3);
    SharedRules rules = new SharedRules(config, new MemberIndex(config, false));
    Message chosen = new Message.Chosen(0, Value.NOOP);
    assertThat(rules.refuse(1, 1, chosen)).isTrue();

    rules.refuse(1, 1, new Message.Ack(new Ballot(0, 1), 0, 0));

    assertThat(rules.refuse(1, 1, chosen)).isFalse();
    assertThat(rules.unconfirmed()).isNull();
  }

  private static ReplicaConfig withStandby(int node, int sessionsMax) {
    return ReplicaConfig.durable(node, 4)
        .withInitial(Configuration.of(List.of(1, 2, 3), Quorums.majority(3)))
        .withLimits(Limits.DEFAULT.withSessionsMax(sessionsMax));
  }

  private static void start(Peers peers, ReplicaConfig config) {
    Recovered stored = new Recovered(peers.stored(config.self()));
    SplittableRandom random = new SplittableRandom(config.self());
    peers.start(
        new Replica(config, stored.incarnation() + 1, new KeyValueMachine(), random, stored));
    peers.go(300);
  }

  /** Its restart has outdated the incarnation with which an empty store begins. */
  @Test
  void aMemberThatReturnsWithAnEmptyDiskAndOtherRulesExecutesNothing() {
    Peers peers = new Peers(List.of());
    for (int node = 1; node <= 4; node++) {
      peers.stored(node).add(Bootstrap.newGroup(withStandby(node, 100), 7));
      start(peers, withStandby(node, 100));
    }
    start(peers, withStandby(4, 100));
    assertThat(peers.ask(7, 1, "put k v")).isEqualTo("ok");

    peers.stored(4).clear();
    peers.stored(4).add(Bootstrap.existingGroup(withStandby(4, 2)));
    start(peers, withStandby(4, 2));

    assertThat(peers.replica(4).nextSlot()).isZero();
    assertThat(peers.leader().trouble()).startsWith("member 4 has different settings");
    start(peers, withStandby(4, 100));
    assertThat(peers.replica(4).stateDigest()).isEqualTo(peers.leader().stateDigest());
    assertThat(peers.leader().trouble()).isNull();
  }

  @Test
  void oneThatIsMendedDoesNotHideAnother() {
    int own = SharedRules.number(follower.config());
    SharedRules rules =
        new SharedRules(follower.config(), new MemberIndex(follower.config(), false));

    assertThat(rules.refuse(0, 1, new Trust(NEXT, 0, 0, 0, own + 1))).isTrue();
    assertThat(rules.refuse(1, 1, new Trust(NEXT, 0, 0, 0, own + 1))).isTrue();
    assertThat(rules.refuse(1, 1, new Trust(NEXT, 0, 0, 0, own))).isFalse();

    assertThat(rules.objection()).startsWith("member 1 has different settings");
  }

  /** Its disk was emptied, too, so that it counts its starts from one again. */
  @Test
  void oneThatIsMendedAndStartedAnewIsHeard() {
    int own = SharedRules.number(follower.config());
    SharedRules rules =
        new SharedRules(follower.config(), new MemberIndex(follower.config(), false));

    assertThat(rules.refuse(1, 1, new Message.Recover(0, own + 1, 0))).isTrue();
    assertThat(rules.refuse(1, 1, new Message.Join(0))).isTrue();
    assertThat(rules.refuse(1, 1, new Message.Recover(0, own, 0))).isFalse();
    assertThat(rules.refuse(1, 1, new Message.Join(0))).isFalse();
    assertThat(rules.objection()).isNull();
  }

  @Test
  void oneThatDoesNotSayIsTakenAtItsWord() {
    cluster.stabilize();

    assertThat(trust(0)).isNotEmpty();
    assertThat(follower.trusted()).isEqualTo(2);
  }

  @Test
  void whatDecidesWhatIsExecutedIsInTheNumber() {
    int own = SharedRules.number(follower.config());

    for (Setup other :
        List.of(
            Setup.of(3).sessionsMax(7),
            Setup.of(3).windowSlots(32),
            Setup.of(3).messageBytesMax(800),
            Setup.of(3).firstLeader(2),
            Setup.of(4))) {
      assertThat(SharedRules.number(new Cluster(other).replica(2).config())).isNotEqualTo(own);
    }
    Setup slower = Setup.of(3).timing(new Timing(6, 30, 40, 9));
    assertThat(SharedRules.number(new Cluster(slower).replica(2).config())).isEqualTo(own);
  }

  /**
   * All are started again with a higher limit on sessions: some would execute what others do not.
   */
  @Test
  void aStoreIsNotOpenedByOtherRules() {
    cluster.stabilize();
    cluster.tickAll();
    cluster.stabilize();
    Recovered stored = cluster.stored(3);
    ReplicaConfig config = follower.config();
    ReplicaConfig other = config.withLimits(config.limits().withSessionsMax(7));

    assertThatThrownBy(() -> started(other, stored))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("different settings");
    assertThat(started(config, stored).nextSlot()).isZero();
  }

  @Test
  void aStoreThatWasWrittenWithoutBatchesOpensWithThem() {
    cluster.stabilize();
    cluster.propose(1, 7, 1, "kept");
    cluster.stabilize();
    cluster.tick(1, 20);
    cluster.stabilize();
    cluster.propose(1, 7, 2, "next");
    cluster.stabilize();
    ReplicaConfig without = follower.config();
    assertThat(without.limits().batchValues()).isOne();

    Replica opened = started(without.withBatches(), cluster.stored(3));
    opened.step(new Event.Ticked(), new Effects());

    assertThat(opened.nextSlot()).isPositive();
  }

  private static Replica started(ReplicaConfig config, Recovered stored) {
    int start = stored.incarnation() + 1;
    return new Replica(config, start, null, new SplittableRandom(1), stored);
  }

  /** One that counts smaller quorums elects itself; its heartbeats are lost, its values are not. */
  @Test
  void nobodyVotesForOneThatHasNotSaidItsRules() {
    cluster.stabilize();
    Message accept = new Message.Accept(NEXT, 0, Value.of(7, 1, new byte[1]));
    Event proposed = new Event.Received(new Envelope(1, 2, 2, accept));

    assertThat(cluster.step(3, proposed)).isEmpty();
    Message trust = new Trust(NEXT, 0, 0, 0, SharedRules.number(follower.config()));
    cluster.step(3, new Event.Received(new Envelope(1, 2, 2, trust)));
    assertThat(cluster.step(3, proposed)).isNotEmpty();
  }
}
