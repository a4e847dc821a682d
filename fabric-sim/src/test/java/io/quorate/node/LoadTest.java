package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.engine.EmptyMachine;
import io.quorate.node.peers.NodeFrame;
import io.quorate.paxos.message.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What callers that never pause see of changes and failures, in virtual time. */
final class LoadTest {

  private final VirtualCluster cluster = new VirtualCluster();
  private long answered;

  LoadTest() {
    cluster.machines = EmptyMachine::new;
    cluster.settings = config -> config.withSnapshotAfterBytes(1 << 20);
    cluster.found();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A failure ends the load, which the tests notice.
  private void keepProposing(int id, int bytes) {
    cluster
        .group(id)
        .propose(new byte[bytes])
        .thenRun(() -> {
          answered++;
          keepProposing(id, bytes);
        });
  }

  /** The longest time without an answer until the future is done. */
  private Duration longestPause(CompletableFuture<?> until) {
    List<Duration> pauses = new ArrayList<>();
    for (int more = 10; more > 0; more -= until.isDone() ? 1 : 0) {
      long before = answered;
      pauses.add(cluster.runUntil(() -> answered > before));
    }
    until.join();
    return Collections.max(pauses);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void changesOfLeaderAndMembersCostNoTimeout(int caller) {
    keepProposing(caller, 64);
    cluster.start(4);
    Group group = cluster.group(caller);

    assertThat(
            List.of(
                longestPause(group.transferLeadership(2)),
                longestPause(group.add(4, VirtualCluster.address(4))),
                longestPause(group.remove(2))))
        .allMatch(pause -> pause.toMillis() < 50);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {64, 4_000})
  void aMemberCatchesUpUnderLoadWithoutDelayingTheOthers(int bytes) {
    keepProposing(1, bytes);
    cluster.crash(3);
    cluster.run(Duration.ofSeconds(2));
    cluster.start(3);

    assertThat(longestPause(cluster.submit(3, "x"))).isLessThan(Duration.ofMillis(10));
    cluster.run(Duration.ofSeconds(1));
    assertThat(cluster.time(cluster.submit(3, "x"))).isLessThan(Duration.ofMillis(10));
    cluster.crash(2);
    assertThat(longestPause(cluster.submit(3, "x"))).isLessThan(Duration.ofMillis(10));
  }

  @Tag("slow")
  @Test
  void aLongCommandIsNotSentAgainWhileItMayJustBeSlow() {
    AtomicInteger copies = new AtomicInteger();
    cluster.loss =
        (_, _, frame) -> {
          boolean isAccept =
              frame instanceof NodeFrame.Paxos paxos
                  && paxos.envelope().message() instanceof Message.Accept;
          return isAccept && copies.incrementAndGet() <= 2;
        };
    CompletableFuture<byte[]> result = cluster.group(2).propose(new byte[1 << 20]);
    cluster.run(Duration.ofMillis(700));

    assertThat(copies).as("one for each follower").hasValue(2);
    assertThat(cluster.time(result)).isLessThan(Duration.ofSeconds(1));
  }

  @Test
  void reorderedFramesDoNotMultiplyTheCatchUp() {
    cluster.crash(3);
    IntStream.range(0, 1_000).forEach(_ -> cluster.propose(1, "x"));
    AtomicInteger sent = new AtomicInteger();
    cluster.loss =
        (_, _, frame) -> {
          if (frame instanceof NodeFrame.Paxos paxos
              && paxos.envelope().message() instanceof Message.Chosen) {
            sent.incrementAndGet();
          }
          return false;
        };
    cluster.jitterNs = 8_000_000;
    cluster.start(3);
    cluster.read(3);

    assertThat(sent).hasValueBetween(1_000, 2_000);
  }

  @Test
  void aRollingRestartCostsNoElectionTimeout() {
    keepProposing(3, 64);
    for (int id : List.of(1, 2, 1)) {
      assertThat(longestPause(cluster.node(id).shutdown())).isLessThan(Duration.ofMillis(50));
      cluster.node(id).close();
      cluster.run(Duration.ofMillis(500));
      cluster.start(id);
      assertThat(longestPause(cluster.group(id).read(new byte[0])))
          .isLessThan(Duration.ofMillis(50));
    }
  }
}
