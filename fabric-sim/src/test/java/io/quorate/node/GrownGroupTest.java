package io.quorate.node;

import static io.quorate.node.VirtualCluster.address;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.RefusedException.Reason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that return to a group whose members are no longer its founders. */
final class GrownGroupTest {

  private final VirtualCluster cluster = new VirtualCluster();

  @Tag("long")
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void foundersThatLostTheirDisksWaitForTheirPeersHoweverLong(int count) {
    List<Integer> others = ids(count + 1, 2 * count + 1);
    foundAndAdd(ids(1, count), others);
    others.forEach(cluster::crash);
    cluster.founders.forEach(cluster::wipe);
    cluster.founders.forEach(cluster::start);
    cluster.run(Duration.ofMinutes(2));

    assertThat(cluster.refusal(Reason.TIMED_OUT, cluster.submit(1, "b")))
        .hasMessageContaining("waiting for the peers " + others);
    others.forEach(cluster::start);
    cluster.propose(1, "c");
    assertThat(List.of(cluster.read(1), cluster.read(others.getLast()))).containsOnly("a c");
  }

  @Test
  void aPeerThatHasTheGroupOnItsDiskButHasNotJoinedItDoesNotDenyIt() {
    foundAndAdd(List.of(1), List.of(2, 3));
    cluster.wipe(1);
    for (int id : List.of(2, 3)) {
      cluster.crash(id);
      cluster.open(id, address(id));
    }
    cluster.start(1);

    cluster.refusal(Reason.TIMED_OUT, cluster.submit(1, "b"));
    List.of(2, 3).forEach(cluster::join);
    assertThat(cluster.read(1)).isEqualTo("a");
  }

  @Test
  void oneFounderThatListsAnotherMemberHoldsTheOthersBack() {
    foundAndAdd(List.of(1, 2), List.of(3, 4, 5));
    List.of(3, 4, 5).forEach(cluster::crash);
    cluster.founders.forEach(cluster::wipe);
    cluster.start(2);
    cluster.otherPeers = List.of();
    cluster.start(1);

    assertThat(cluster.refusal(Reason.TIMED_OUT, cluster.submit(1, "b")))
        .hasMessageContaining("the founders [2]");
  }

  @Test
  void peersThatNeverJoinDoNotDelayANewGroup() {
    cluster.founders = List.of(1);
    cluster.otherPeers = List.of(2, 3);
    cluster.otherPeers.forEach(id -> cluster.open(id, address(id)));
    cluster.start(1);

    assertThat(cluster.time(cluster.submit(1, "a"))).isLessThan(Duration.ofSeconds(1));
  }

  @Test
  void aGroupThatIsDeclaredNewWaitsOnlyForItsFounders() {
    cluster.otherPeers = List.of(4);
    cluster.founders.forEach(cluster::start);
    CompletableFuture<Void> first = cluster.group(1).create();
    CompletableFuture<Void> second = cluster.group(2).create();
    cluster.run(Duration.ofSeconds(10));

    assertThat(first).isNotDone();
    cluster.get(CompletableFuture.allOf(first, second, cluster.group(3).create()));
    assertThat(cluster.propose(2, "a")).isEqualTo("1");
    cluster.get(cluster.group(1).create());
    assertThat(cluster.read(1)).isEqualTo("a");
  }

  @Test
  void aSoleFounderDoesNotGrowBeyondWhatItWouldFindAgain() {
    cluster.founders = List.of(1);
    cluster.found();
    cluster.start(2);

    assertThat(cluster.refusal(Reason.INVALID_CHANGE, cluster.group(1).add(2, address(2))))
        .hasMessageContaining("list node 2 under its peers, or set auto-create: no");
    cluster.crash(1);
    cluster.otherPeers = List.of(2);
    cluster.start(1);
    assertThat(cluster.propose(1, "a")).isEqualTo("1");
    assertThat(cluster.group(1).status().learners()).isEmpty();

    cluster.get(cluster.group(1).add(2, address(2)));
    add(List.of(3));
    cluster.refusal(Reason.INVALID_CHANGE, cluster.group(1).add(4, address(4)));
  }

  @Test
  void additionsThatAreUnderWayCountTogether() {
    foundAndAdd(List.of(1), List.of(2));
    cluster.start(3);

    CompletableFuture<Void> third = cluster.group(1).add(3, address(3));

    cluster.refusal(Reason.INVALID_CHANGE, cluster.group(1).add(4, address(4)));
    cluster.get(third);
  }

  @Test
  void aListedNodeThatWasAddedAndNeverCameDoesNotCount() {
    cluster.founders = List.of(1);
    cluster.otherPeers = List.of(2);
    cluster.open(2, address(2));
    cluster.found();
    cluster.failure(UnknownOutcomeException.class, cluster.group(1).add(2, address(2)));

    cluster.refusal(Reason.INVALID_CHANGE, cluster.group(1).add(3, address(3)));
  }

  @Tag("slow")
  @Test
  void foundersReportAFileThatNoLongerNamesAMajority() {
    cluster.found();
    add(List.of(4, 5));
    cluster.run(Duration.ofSeconds(5));
    assertThat(cluster.group(1).status().problem()).isEmpty();

    add(List.of(6));
    cluster.runUntil(() -> cluster.group(1).status().problem().isPresent());
    assertThat(cluster.group(1).status().problem().orElseThrow()).contains("a second group");
    assertThat(cluster.group(4).status().problem()).isEmpty();
    cluster.crash(1);
    cluster.otherPeers = List.of(6);
    cluster.start(1);
    cluster.propose(1, "a");
    assertThat(cluster.group(1).status().problem()).isEmpty();
  }

  @Test
  void withoutAutoCreateAnEmptyDiskNeverPassesForAFirstStart() {
    cluster.founders = List.of(1);
    cluster.settings = config -> config.withAutoCreate(false);
    cluster.get(cluster.start(1).create());
    cluster.propose(1, "a");
    add(List.of(2, 3));
    cluster.wipe(1);
    cluster.start(1);

    assertThat(cluster.refusal(Reason.TIMED_OUT, cluster.submit(1, "b")))
        .hasMessageContaining("auto-create is off");
    cluster.crash(1);
    cluster.otherPeers = List.of(3);
    cluster.start(1);
    assertThat(cluster.read(1)).isEqualTo("a");
  }

  @Test
  void aMemberThatMissedAllReplacementsSaysSoAndReturnsWithANewFile() {
    cluster.found();
    cluster.propose(1, "a");
    cluster.crash(3);
    add(List.of(4, 5));
    for (int id : List.of(1, 2)) {
      cluster.get(cluster.group(4).remove(id));
      cluster.crash(id);
    }

    cluster.start(3);
    cluster.runUntil(() -> cluster.group(3).status().problem().isPresent());
    assertThat(cluster.group(3).status().problem().orElseThrow())
        .endsWith("nodes [1, 2] are not connected");

    cluster.crash(3);
    cluster.otherPeers = List.of(4, 5);
    cluster.start(3);
    assertThat(cluster.read(3)).isEqualTo("a");
    cluster.runUntil(() -> cluster.group(3).status().problem().isEmpty());
  }

  /** All files list all nodes. */
  private void foundAndAdd(List<Integer> founders, List<Integer> others) {
    cluster.founders = founders;
    cluster.otherPeers = others;
    others.forEach(cluster::start);
    cluster.found();
    cluster.propose(1, "a");
    others.forEach(id -> cluster.get(cluster.group(1).add(id, address(id))));
  }

  private void add(List<Integer> nodes) {
    for (int id : nodes) {
      cluster.start(id);
      cluster.get(cluster.group(1).add(id, address(id)));
    }
  }

  private static List<Integer> ids(int first, int last) {
    return IntStream.rangeClosed(first, last).boxed().toList();
  }
}
