package io.quorate.node;

import static io.quorate.node.VirtualCluster.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.RefusedException.Reason;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How groups begin, change their members and end. */
final class MembersTest {

  private final VirtualCluster cluster = new VirtualCluster();

  @Test
  void aNewGroupWaitsForAllFoundersAndSaysSo() {
    cluster.start(1);
    cluster.start(2);

    assertThat(cluster.refusal(Reason.TIMED_OUT, cluster.submit(1, "a")))
        .hasMessageContaining("the founders [3]");
    assertThat(cluster.group(2).status().problem()).isPresent();
    cluster.start(3);
    assertThat(cluster.propose(2, "b")).isEqualTo("1");
    assertThat(cluster.group(2).status().problem()).isEmpty();
  }

  @Test
  void foundersThatDisagreeCreateNothing() {
    cluster.start(1);
    cluster.start(2);
    cluster.founders = List.of(1, 3);
    cluster.start(3);

    assertThat(cluster.refusal(Reason.TIMED_OUT, cluster.submit(1, "a")))
        .hasMessageContaining("[1, 2, 3] here, but [1, 3] at node 3");
  }

  @Test
  void aPowerCutAtAnyMomentOfTheCreationDoesNoHarm() {
    for (int micros = 0; micros < 9_000; micros += 450) {
      VirtualCluster cut = new VirtualCluster();
      cut.founders.forEach(cut::start);
      cut.run(Duration.ofNanos(micros * 1_000L));
      cut.founders.forEach(cut::crash);
      cut.founders.forEach(cut::start);

      assertThat(cut.propose(3, "a")).as("after %d µs", micros).isEqualTo("1");
    }
  }

  @Test
  void allFoundersAreReplacedByNodesThatNoFileNames() {
    cluster.found();
    cluster.propose(1, "a");
    for (int id = 1; id <= 3; id++) {
      cluster.start(100 + id);
      cluster.get(cluster.group(id).replace(id, 100 + id, address(100 + id)));
      cluster.refusal(Reason.NOT_A_MEMBER, cluster.submit(id, "b"));
      cluster.crash(id);
    }
    List.of(101, 102, 103).forEach(cluster::crash);
    List.of(101, 103).forEach(cluster::start);

    assertThat(cluster.read(103)).isEqualTo("a");
    assertThat(cluster.group(103).status().voters()).containsExactly(101, 102, 103);
  }

  @Test
  void aDeadMemberIsReplacedWhileCommandsGoOn() {
    cluster.found();
    cluster.crash(3);
    cluster.start(4);
    CompletableFuture<Void> replaced = cluster.group(2).replace(3, 4, address(4));
    for (int count = 1; !replaced.isDone(); count++) {
      assertThat(cluster.propose(2, "x")).isEqualTo(Integer.toString(count));
    }
    cluster.get(replaced);
    cluster.crash(1);

    assertThat(cluster.read(4)).isEqualTo(cluster.read(2));
  }

  @Test
  void aChangeDelaysNoCommandByTwentyRoundTrips() {
    cluster.found();
    cluster.start(4);
    cluster.propose(1, "x");
    long usualNs = timeOfACommand();

    CompletableFuture<Void> replaced = cluster.group(1).replace(3, 4, address(4));

    while (!replaced.isDone()) {
      assertThat(timeOfACommand()).isLessThan(20 * usualNs);
    }
    cluster.get(replaced);
  }

  /** Usually one round trip, with the sync of a follower. */
  private long timeOfACommand() {
    long beganNs = cluster.nowNs();
    cluster.propose(1, "x");
    return cluster.nowNs() - beganNs;
  }

  @Test
  void aGroupGrowsFromOneMemberAndShrinksToAnother() {
    cluster.founders = List.of(1);
    cluster.settings = config -> config.withAutoCreate(false);
    cluster.get(cluster.start(1).create());
    cluster.propose(1, "a");
    cluster.start(2);
    cluster.start(3);
    cluster.get(
        CompletableFuture.allOf(
            cluster.group(1).add(2, address(2)), cluster.group(1).add(3, address(3))));
    cluster.get(CompletableFuture.allOf(cluster.group(3).remove(1), cluster.group(3).remove(2)));
    List.of(1, 2, 3).forEach(cluster::crash);
    cluster.start(3);

    assertThat(cluster.propose(3, "b")).isEqualTo("2");
    cluster.refusal(Reason.INVALID_CHANGE, cluster.group(3).remove(3));
    cluster.refusal(Reason.INVALID_CHANGE, cluster.group(3).transferLeadership(9));
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"1, 0, 2", "3, 0, 2", "1, 300, 2", "3, 300, 2", "1, 0, 1", "3, 300, 3"})
  void aMemberWithAnEmptyDiskAndANewAddressRejoinsAnIdleGroupWithinTenSeconds(
      int lost, int commands, int caller) {
    cluster.found();
    IntStream.range(0, commands).forEach(_ -> cluster.propose(1, "x"));
    cluster.run(Duration.ofSeconds(10));
    cluster.wipe(lost);
    cluster.open(lost, "moved.example:7500");
    cluster.join(lost);

    assertThat(cluster.time(cluster.group(caller).add(lost, "moved.example:7500")))
        .isLessThan(Duration.ofSeconds(10));
    cluster.crash(2);
    assertThat(cluster.propose(lost, "y")).isEqualTo(Integer.toString(commands + 1));
    cluster.start(2);
    assertThat(cluster.peersOf(2)).containsEntry(lost, Address.parse("moved.example:7500"));
  }

  @Test
  void lostDisksAreRestoredWithoutAnOperator() {
    cluster.found();
    cluster.propose(1, "a");
    for (int id : List.of(1, 2, 3, 1)) {
      cluster.wipe(id);
      cluster.start(id);
      cluster.run(Duration.ofSeconds(10));
    }
    cluster.crash(2);

    assertThat(cluster.read(1)).isEqualTo("a");
  }

  @Test
  void aMemberThatLostItsDiskDoesNotHelpALaggingOneForgetACommand() {
    cluster.found();
    cluster.crash(3);
    cluster.propose(1, "a");
    cluster.crash(1);
    cluster.wipe(2);
    cluster.start(2);
    cluster.start(3);

    assertThat(cluster.refusal(Reason.TIMED_OUT, cluster.submit(2, "b")))
        .hasMessageContaining("lost its disk");
    cluster.start(1);
    assertThat(cluster.read(2)).isEqualTo("a");
  }

  @Test
  void aMemberThatMissedAChangeFindsTheNewLeader() {
    cluster.found();
    cluster.crash(3);
    cluster.start(4);
    cluster.get(cluster.group(1).add(4, address(4)));
    cluster.get(cluster.group(2).transferLeadership(4));
    cluster.start(3);

    assertThat(cluster.propose(3, "a")).isEqualTo("1");
    assertThat(cluster.group(3).status().leader()).isEqualTo(4);
  }

  @Test
  void aNodeThatNeverComesGetsNoVoteAndIsForgottenAfterItsRemoval() {
    cluster.settings = config -> config.withChangeTimeout(Duration.ofSeconds(5));
    cluster.found();

    assertThat(cluster.failure(UnknownOutcomeException.class, cluster.group(2).add(4, address(4))))
        .hasMessageContaining("[4] are not connected");
    assertThat(cluster.group(1).status().learners()).containsExactly(4);
    cluster.get(cluster.group(2).remove(4));
    cluster.runUntil(() -> !cluster.peersOf(1).containsKey(4));
    assertThat(cluster.peersOf(1)).containsOnlyKeys(2, 3);
  }

  @Test
  void aRemovalWaitsWhileItWouldLeaveNoRunningMajority() {
    cluster.found();
    cluster.crash(3);
    CompletableFuture<Void> removed = cluster.group(1).remove(2);
    cluster.run(Duration.ofSeconds(10));

    assertThat(removed).isNotDone();
    assertThat(cluster.propose(2, "a")).isEqualTo("1");
    cluster.start(3);
    cluster.get(removed);
    cluster.get(cluster.group(1).add(2, address(2)));
    assertThat(cluster.propose(2, "b")).isEqualTo("2");
  }

  @Test
  void aDeletedGroupLeavesNothingAndItsNameIsFree() throws IOException {
    cluster.found();
    cluster.propose(1, "a");
    cluster.get(cluster.group(1).snapshot());
    assertThatThrownBy(() -> cluster.join(1)).hasMessageContaining("already joined");
    cluster.founders.forEach(id -> cluster.get(cluster.node(id).delete(VirtualCluster.GROUP)));

    cluster.refusal(Reason.CLOSED, cluster.submit(1, "b"));
    assertThat(cluster.disk(1).snapshots().names()).isEmpty();
    cluster.crash(3);
    cluster.start(3);
    cluster.join(1);
    cluster.join(2);
    assertThat(cluster.propose(3, "c")).isEqualTo("1");
  }
}
