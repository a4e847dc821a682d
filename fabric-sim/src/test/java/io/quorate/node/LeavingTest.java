package io.quorate.node;

import static io.quorate.node.Journal.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.RefusedException.Reason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A node can leave a group without erasing it, and join it again. */
final class LeavingTest {

  private final VirtualCluster cluster = new VirtualCluster();

  private CompletableFuture<Void> leave(int id) {
    return cluster.node(id).leave(VirtualCluster.GROUP);
  }

  @Test
  void aLeaderHandsOverAndReturnsWithItsState() {
    cluster.found();
    cluster.propose(1, "a");
    cluster.get(cluster.group(1).snapshot());
    CompletableFuture<byte[]> open = cluster.submit(1, "b");
    cluster.get(leave(1));

    assertThat(text(cluster.get(open))).isEqualTo("2");
    assertThat(cluster.time(cluster.submit(2, "c"))).isLessThan(Duration.ofMillis(100));
    assertThat(cluster.refusal(Reason.CLOSED, cluster.submit(1, "x"))).hasMessageContaining("left");

    cluster.loss = (_, to, _) -> to == 1;
    cluster.join(1);
    assertThat(cluster.readLocal(1)).isEqualTo("a b");
    cluster.loss = (_, _, _) -> false;
    cluster.crash(2);
    assertThat(cluster.propose(1, "d")).isEqualTo("4");
  }

  @Test
  void allMembersLeaveAndJoinAgainDuringSnapshots() {
    cluster.backgroundNs = Duration.ofMillis(400).toNanos();
    cluster.found();
    for (int round = 1; round <= 3; round++) {
      assertThat(cluster.propose(round, "c" + round)).isEqualTo(Integer.toString(round));
      var _ = cluster.group(round).snapshot();
      cluster.founders.stream().map(this::leave).toList().forEach(cluster::get);
      cluster.founders.forEach(cluster::join);
    }
    cluster.founders.forEach(cluster::crash);
    cluster.founders.forEach(cluster::start);

    assertThat(cluster.read(2)).isEqualTo("c1 c2 c3");
  }

  @Test
  void aNodeThatHasLeftDoesNotSayThatTheGroupIsNew() {
    cluster.founders = List.of(1);
    cluster.otherPeers = List.of(2);
    cluster.settings = config -> config.withAutoCreate(false);
    cluster.start(1);
    cluster.get(cluster.group(1).create());
    cluster.start(2);
    cluster.get(cluster.group(1).add(2, VirtualCluster.address(2)));
    cluster.get(leave(2));
    cluster.wipe(1);
    cluster.settings = config -> config;
    cluster.start(1);
    cluster.run(Duration.ofSeconds(5));

    assertThat(cluster.group(1).status().voters()).isEmpty();
  }

  @Test
  void aStoppedMemberIsJoinedAgainWithACorrectedMachine() {
    cluster.founders = List.of(1);
    cluster.machines =
        () ->
            new Journal() {
              @Override
              public byte[] apply(byte[] command) {
                throw new IllegalStateException("a bug");
              }
            };
    cluster.found();
    cluster.failure(UnknownOutcomeException.class, cluster.submit(1, "a"));
    cluster.get(leave(1));
    cluster.machines = Journal::new;
    cluster.join(1);

    assertThat(cluster.read(1)).isEqualTo("a");
  }

  @Test
  void theNameIsTakenUntilTheMemberHasLeft() {
    cluster.found();
    CompletableFuture<Void> left = leave(1);

    assertThatThrownBy(() -> cluster.join(1)).hasMessageContaining("it is being left");
    cluster.get(left);
    cluster.get(leave(1));
  }
}
