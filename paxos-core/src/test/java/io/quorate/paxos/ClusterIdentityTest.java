package io.quorate.paxos;

import static io.quorate.paxos.cluster.Hosts.UNANSWERED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.paxos.cluster.Hosts;
import io.quorate.paxos.cluster.Peers;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.Recovered;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores and members of an earlier group with the same configuration and group id. */
final class ClusterIdentityTest {

  private static Hosts group(int clusterId, String value, int writes) {
    Hosts hosts =
        new Hosts(
            Setup.of(3)
                .windowSlots(16)
                .timing(new Timing(5, 20, 40, 8))
                .clusterId(clusterId)
                .framed(true));
    for (int write = 0; write < writes; write++) {
      assertThat(hosts.ask("put k " + value)).isEqualTo("ok");
    }
    return hosts;
  }

  private static Replica replica(ReplicaConfig config, Recovered store) {
    return new Replica(
        config,
        store.incarnation() + 1,
        new KeyValueMachine(),
        new SplittableRandom(config.self()),
        store);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 100})
  void aForeignMemberCompletesNoQuorumWhileAnotherIsDown(int foreignWrites) {
    Hosts hosts = group(2, "ours", 5);
    hosts.stop(2);

    hosts.startWith(3, group(1, "theirs", foreignWrites).copy(3));

    assertThat(hosts.ask("get k")).isEqualTo(UNANSWERED);
    assertThat(hosts.replica(1).trouble()).contains("member 3", "belongs to another group");
    assertThat(hosts.replica(3).trouble()).contains("member 1", "belongs to another group");
    hosts.restart(2);
    assertThat(hosts.ask("get k")).isEqualTo("ok ours");
    assertThat(Stream.of(1, 2, 3).filter(node -> hosts.replica(node).isDisowned()))
        .containsExactly(3);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 500})
  void aForeignStoreDoesNotAnswerFromItsSessions(int ticks) {
    Hosts hosts = group(2, "ours", 4);
    hosts.startWith(3, group(1, "theirs", 5).copy(3));
    hosts.run(ticks);

    assertThat(
            hosts.replica(3).step(new Event.Proposed(Value.of(7, 5, "put k ours".getBytes(UTF_8)))))
        .containsExactly(
            new Effect.Answer(7, new Message.Refusal(7, 5, Message.Refusal.Reason.NOT_LEADER, 0)));
  }

  @Test
  void twoForeignStoresDoNotVouchForEachOther() {
    Hosts earlier = new Hosts(Setup.of(5).clusterId(1));
    assertThat(earlier.ask("put k theirs")).isEqualTo("ok");
    Hosts hosts = new Hosts(Setup.of(5).clusterId(2));
    List.of(4, 5).forEach(node -> hosts.startWith(node, earlier.copy(node)));
    hosts.run(500);

    assertThat(
            hosts.replica(5).step(new Event.Proposed(Value.of(7, 1, "put k ours".getBytes(UTF_8)))))
        .containsExactly(
            new Effect.Answer(7, new Message.Refusal(7, 1, Message.Refusal.Reason.NOT_LEADER, 0)));
  }

  @Test
  void emptyingTheForeignStoreEndsTheAlarm() {
    Hosts hosts = group(2, "ours", 5);
    hosts.startWith(3, group(1, "theirs", 9).copy(3));
    hosts.run(10);

    hosts.startEmpty(3);
    hosts.run(40);
    hosts.restart(3);

    assertThat(hosts.replica(1).trouble()).isNull();
    assertThat(hosts.replica(3).clusterId()).isEqualTo(2);
    assertThat(hosts.replica(3).stateDigest()).isEqualTo(hosts.replica(1).stateDigest());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void anEmptyStoreTakesNothingFromALoneForeignMember(int foreignId) {
    Hosts hosts = group(2, "ours", 5);
    hosts.stop(1);
    hosts.startWith(2, group(foreignId, "theirs", 9).copy(2));

    hosts.startEmpty(3);
    hosts.run(100);

    assertThat(hosts.replica(3).clusterId()).isZero();
    assertThat(hosts.replica(3).nextSlot()).isZero();
  }

  @Test
  void aGroupIsNotRebuiltFromStoresOfTwoClusters() {
    Hosts hosts = group(2, "ours", 5);
    List<Replica> mixed =
        List.of(
            replica(hosts.config(1), hosts.copy(1)),
            replica(hosts.config(3), group(1, "theirs", 9).copy(3)));

    assertThat(Rebuild.isNeedless(mixed)).isFalse();
    assertThatThrownBy(() -> Rebuild.checkpoint(mixed, hosts.config(1).withGroup(2)))
        .hasMessageContaining("different cluster ids");
  }

  /** The documented procedure. Member 3 is overlooked, and starts with its newer store. */
  @Test
  void aBackupIsRestoredAsANewGroup() {
    Hosts hosts = group(2, "saved", 5);
    List<Replica> backup = List.of(replica(hosts.config(1), hosts.copy(1)));
    assertThat(hosts.ask("put k later")).isEqualTo("ok");

    int clusterId = Bootstrap.newClusterId(new SplittableRandom(1));
    Recovered first =
        new Recovered(List.of(Rebuild.checkpoint(backup, hosts.config(1).withGroup(2), clusterId)));
    Peers restored =
        new Peers(
            Stream.of(1, 2, 3)
                .map(node ->
                    replica(hosts.config(node).withGroup(2), node == 3 ? hosts.copy(3) : first))
                .toList());
    restored.go(200);

    assertThat(restored.ask(8, 1, "get k")).isEqualTo("ok saved");
    assertThat(restored.replica(3).isDisowned()).isTrue();
  }

  @Test
  void foreignStandbysDisownNoVoter() {
    Hosts earlier = new Hosts(Setup.of(7).beginners(3).windowSlots(16).clusterId(1));
    Hosts hosts = new Hosts(Setup.of(7).beginners(3).windowSlots(16).clusterId(2));

    Stream.of(4, 5, 6, 7).forEach(node -> hosts.startWith(node, earlier.copy(node)));
    hosts.run(10);

    assertThat(hosts.replica(1).isDisowned()).isFalse();
    assertThat(hosts.replica(4).isDisowned()).isTrue();
  }
}
