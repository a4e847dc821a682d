package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.paxos.cluster.Cluster;
import io.quorate.paxos.cluster.Peers;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord.Checkpoint;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A group that has lost its quorum for good goes on as another, with all that is left of it. */
final class RebuildTest {

  private static final int FORMER = 1;
  private static final int NEW = 2;

  private final Cluster c = new Cluster(Setup.of(3).windowSlots(16).machine(true));

  /** Made of what the node's disk holds, and not stepped. */
  private Replica survivor(int node) {
    return started(c.replica(node).config(), c.stored(node));
  }

  private static Replica started(ReplicaConfig config, Recovered stored) {
    return new Replica(
        config,
        stored.incarnation() + 1,
        new KeyValueMachine(),
        new SplittableRandom(config.self()),
        stored);
  }

  private ReplicaConfig next(int node) {
    return c.replica(node).config().withGroup(NEW);
  }

  /** The new group, of the former members, with what these had. */
  private Peers rebuilt(int... survivors) {
    return new Peers(Stream.of(1, 2, 3).map(node -> begun(node, survivors)).toList());
  }

  private Replica begun(int node, int... survivors) {
    List<Replica> left = Arrays.stream(survivors).mapToObj(this::survivor).toList();
    Checkpoint checkpoint = Rebuild.checkpoint(left, next(node));
    return started(next(node), new Recovered(List.of(checkpoint)));
  }

  private void put(int sequence) {
    c.stabilize();
    c.propose(1, 7, sequence, "append k " + sequence);
    c.stabilize();
    c.tick(1, 5);
    c.stabilize();
  }

  @Test
  void whatTheSurvivorHasVotedForIsKeptThoughItNeverKnewThatItWasChosen() {
    put(1);
    put(2);
    c.propose(1, 7, 3, "append k 3");
    c.deliver("ACCEPT 1->2");
    c.deliver("LEARN 2->1"); // The client is answered, and then only S2 is left.
    assertThat(c.invariants().isExecuted(1, 7, 3)).isTrue();
    assertThat(c.invariants().isExecuted(2, 7, 3)).isFalse();

    Peers now = rebuilt(2);
    now.go(200);

    assertThat(now.ask(7, 3, "append k 3")).as("executed once").isEqualTo("ok 123");
    assertThat(now.ask(7, 4, "append k 4")).isEqualTo("ok 1234");
    now.stop(now.leader().config().self());
    now.go(200);
    assertThat(now.ask(7, 5, "append k 5")).as("one may be lost again").isEqualTo("ok 12345");
  }

  @Test
  void eachSurvivorGivesWhatTheOthersLack() {
    put(1);
    c.propose(1, 7, 2, "append k 2");
    c.propose(1, 7, 3, "append k 3");
    c.deliver("ACCEPT 1->2 slot=1");
    c.deliver("ACCEPT 1->3 slot=2");
    Replica second = survivor(2);
    Replica third = survivor(3);
    Checkpoint both = Rebuild.checkpoint(List.of(second, third), next(1));

    assertThat(both.nextSlot()).isEqualTo(1);
    assertThat(both.held()).hasSize(2);
    assertThat(Rebuild.checkpoint(List.of(third, second), next(1))).isEqualTo(both);
  }

  /** They are a quorum by what they know, and even lead. */
  @Test
  void membersOfTheFormerGroupAreNotHeard() {
    put(1);
    Peers now = rebuilt(2);
    Peers former = new Peers(List.of(survivor(1), survivor(3)));
    former.go(200);
    now.go(200);
    assertThat(former.ask(7, 2, "append k old")).isEqualTo("ok 1old");

    Replica leader = former.leader();
    long foreign = now.replica(2).counters().foreign();
    Message.Trust trust = new Message.Trust(new Ballot(1 << 30, leader.config().self()), 9, 9, 0);
    now.send(2, leader.envelope(trust));
    now.go(50);

    assertThat(now.replica(2).counters().foreign()).isEqualTo(foreign + 1);
    assertThat(now.ask(7, 2, "append k new")).isEqualTo("ok 1new");
  }

  /** Somebody has started a member with the wrong disk. */
  @Test
  void aStoreOfTheFormerGroupIsRecognisedInTheNewOne() {
    put(1);
    Peers former = new Peers(List.of(survivor(1), survivor(3)));
    Peers now = rebuilt(2);
    former.go(300);
    now.go(200);
    now.ask(7, 2, "append k new");

    now.start(started(next(3), c.stored(3)));
    now.go(50);

    assertThat(now.replica(3).trouble()).contains("belongs to another group");
  }

  @Test
  void theFormerGroupsConfigurationsEndWithIt() {
    c.stabilize();
    Configuration without = c.replica(1).newestConfiguration().removing(3);
    c.change(1, 1, without);
    for (int tick = 0; tick < 40; tick++) {
      c.stabilize();
      c.tickAll();
    }
    assertThat(c.replica(2).configuration()).isEqualTo(without);
    c.changeAndPropose(1, 2, without.adding(3));
    c.deliver("ACCEPT 1->2");

    Peers now = rebuilt(2);
    now.go(200);
    for (Replica each : now.all()) {
      assertThat(each.newestConfiguration()).isEqualTo(next(1).initial());
      assertThat(each.nextSlot()).isEqualTo(now.leader().nextSlot()).isGreaterThan(0);
    }
  }

  @Test
  void whereAQuorumIsLeftNothingNeedBeLost() {
    put(1);

    assertThat(Rebuild.isNeedless(List.of())).isFalse();
    assertThat(Rebuild.isNeedless(List.of(survivor(2)))).isFalse();
    assertThat(Rebuild.isNeedless(List.of(survivor(2), survivor(3)))).isTrue();
    c.loseDisk(3);
    c.restart(3);
    c.stabilize();
    assertThat(Rebuild.isNeedless(List.of(survivor(2), survivor(3))))
        .as("one that has lost its disk has no vote")
        .isFalse();
  }

  /** The next leader would bring it into force, and nobody could lead after that. */
  @Test
  void aQuorumThatHasVotedForAChangeToMembersWhoAreLostIsNone() {
    put(1);
    assertThat(Rebuild.isNeedless(List.of(survivor(1), survivor(2)))).isTrue();

    c.changeAndPropose(1, 1, c.replica(1).newestConfiguration().removing(1));
    c.deliver("ACCEPT 1->2");

    assertThat(Rebuild.isNeedless(List.of(survivor(1), survivor(2)))).isFalse();
    assertThat(Rebuild.isNeedless(List.of(survivor(2), survivor(3)))).isTrue();
  }

  @Test
  void theNewGroupHasAnIdOfItsOwnAndNoSmallerLimits() {
    put(1);
    List<Replica> left = List.of(survivor(2));
    assertThatThrownBy(() -> Rebuild.checkpoint(left, next(1).withGroup(FORMER)))
        .hasMessageContaining("an id other than");
    assertThatThrownBy(
            () -> Rebuild.checkpoint(left, next(1).withLimits(next(1).limits().withWindowSlots(8))))
        .hasMessageContaining("smaller than the old ones");
    Limits longer = next(1).limits().withMessageBytesMax(9_000);
    assertThatThrownBy(() -> Rebuild.checkpoint(left, next(1).withLimits(longer)))
        .hasMessageContaining("must keep messages of");
    assertThatThrownBy(() -> Rebuild.checkpoint(List.of(), next(1)))
        .hasMessageContaining("no surviving stores");
  }
}
