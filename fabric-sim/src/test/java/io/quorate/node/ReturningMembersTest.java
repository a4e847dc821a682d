package io.quorate.node;

import static io.quorate.node.VirtualCluster.address;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Rounds;
import io.quorate.node.peers.NodeFrame;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that leave a group, or fall behind it, and come back. */
final class ReturningMembersTest {

  private final VirtualCluster cluster = new VirtualCluster();

  @Test
  void aSoleVoterDoesNotWaitForAnElectionTimeout() {
    cluster.founders = List.of(1);
    cluster.found();
    cluster.propose(1, "a");
    cluster.crash(1);
    cluster.start(1);

    assertThat(cluster.time(cluster.submit(1, "b"))).isLessThan(Duration.ofMillis(200));
  }

  @Test
  void anIdIsUsedAgainWhileTheOnlyMemberThatRemembersItIsDown() {
    cluster.found();
    cluster.propose(1, "a");
    replace(3, 1, 4);
    cluster.crash(4);
    cluster.start(4);
    cluster.propose(4, "b");
    replace(3, 4, 5);
    replace(3, 2, 6);
    replace(3, 5, 7);
    cluster.crash(3);
    cluster.founders = List.of(3, 6, 7);
    replace(6, 7, 4);
    cluster.start(3);
    cluster.propose(3, "c");

    cluster.crash(6);

    cluster.propose(3, "d");
    assertThat(cluster.read(4)).isEqualTo("a b c d");
  }

  private void replace(int asked, int leaving, int coming) {
    cluster.start(coming);
    cluster.get(cluster.group(asked).replace(leaving, coming, address(coming)));
    cluster.wipe(leaving);
  }

  @Test
  void aRemovedNodeThatKeptRunningIsAddedByALeaderThatItNeverKnew() {
    cluster.found();
    cluster.propose(1, "a");
    cluster.get(cluster.group(2).remove(1));
    cluster.run(Duration.ofSeconds(5));
    cluster.start(4);
    cluster.get(cluster.group(2).add(4, address(4)));
    cluster.get(cluster.group(2).transferLeadership(4));

    cluster.get(cluster.group(2).add(1, address(1)));

    assertThat(cluster.propose(1, "b")).isEqualTo("2");
  }

  @Test
  void aCompletedRemovalSurvivesAPowerCut() {
    for (int seed = 0; seed < 24; seed++) {
      VirtualCluster pair = new VirtualCluster();
      pair.random = new SplittableRandom(seed);
      pair.founders = List.of(1, 2);
      pair.found();
      pair.propose(1, "a");
      pair.jitterNs = 30_000_000;

      pair.get(pair.group(1 + seed / 16).remove(2));
      pair.crash(1);
      pair.wipe(2);
      pair.start(1);

      assertThat(pair.propose(1, "b")).as("seed %d", seed).isEqualTo("2");
    }
  }

  @Test
  void aMemberWhoseDownloadsNeverFinishSaysSo() {
    cluster.settings = config -> config.withSnapshotAfterBytes(4096);
    cluster.found();
    cluster.crash(3);
    IntStream.range(0, 200).forEach(count -> cluster.propose(1, "x" + count));
    cluster.loss = (_, _, frame) -> frame instanceof NodeFrame.SnapshotChunk;
    cluster.start(3);

    cluster.runUntil(() -> cluster.group(3).status().problem().isPresent());
    assertThat(cluster.group(3).status().problem().orElseThrow()).contains("do not finish");
    cluster.loss = (_, _, _) -> false;
    cluster.runUntil(() -> cluster.group(3).status().problem().isEmpty());
    assertThat(cluster.read(3)).endsWith("x199");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aLaggingMemberTurnsAwayFromASourceWhoseSnapshotHangs(int hung) {
    cluster.found();
    cluster.crash(3);
    IntStream.range(0, 100).forEach(count -> cluster.propose(1, "x" + count));
    cluster.run(Duration.ofSeconds(10));
    long usualNs = cluster.backgroundNs;
    cluster.backgroundNs = Duration.ofHours(1).toNanos();
    CompletableFuture<Void> snapshot = cluster.group(hung).snapshot();
    cluster.run(Duration.ofSeconds(1));
    cluster.backgroundNs = usualNs;

    cluster.start(3);
    cluster.run(Duration.ofSeconds(90));

    assertThat(snapshot).isNotDone();
    assertThat(cluster.readLocal(3)).endsWith("x99");
  }

  @Test
  void aCompletedAdditionSurvivesAPowerCutAndTheNextLostDisk() {
    for (int seed = 0; seed < Rounds.of(24); seed++) {
      VirtualCluster cut = new VirtualCluster();
      cut.random = new SplittableRandom(seed);
      cut.found();
      cut.propose(1, "a");
      cut.jitterNs = 30_000_000;
      cut.wipe(3);
      cut.start(3);

      cut.get(cut.group(2 + seed % 2).add(3, address(3)));
      cut.wipe(2);
      List.of(1, 3).forEach(cut::crash);
      cut.jitterNs = 0;
      List.of(1, 3).forEach(cut::start);

      assertThat(cut.propose(1, "b")).as("seed %d", seed).isEqualTo("2");
    }
  }
}
