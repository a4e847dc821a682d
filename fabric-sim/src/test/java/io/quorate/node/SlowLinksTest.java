package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.engine.EmptyMachine;
import io.quorate.node.engine.Formats;
import io.quorate.node.peers.NodeFrame;
import io.quorate.paxos.message.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Data that needs many election timeouts for a link crosses it once, and deposes no leader. */
final class SlowLinksTest {

  private static final int LONG = Group.COMMAND_BYTES_MAX;
  private static final long SLOW = 5_000_000;
  private static final Duration DEADLINE = Duration.ofSeconds(150);

  private final VirtualCluster cluster = new VirtualCluster();
  private final List<Integer> leaders = new ArrayList<>();

  SlowLinksTest() {
    cluster.machines = EmptyMachine::new;
  }

  private void found(long bitsPerSecond) {
    cluster.found();
    cluster.bitsPerSecond = (_, _) -> bitsPerSecond;
    cluster.founders.forEach(id -> cluster.group(id).onChange(now -> leaders.add(now.leader())));
  }

  private CompletableFuture<byte[]> propose(int id, int bytes) {
    return cluster.group(id).propose(new byte[bytes], DEADLINE);
  }

  private void assertReceived(int id, long bytes) {
    assertThat(cluster.receivedBytes(id)).as("at node " + id).isBetween(bytes, bytes * 11 / 10);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"1, 5000000", "2, 5000000", "1, 500000", "2, 500000"})
  void longCommandsCrossEachLinkOnce(int caller, long bitsPerSecond) {
    found(bitsPerSecond);
    long crossingMs = 8_000L * LONG / bitsPerSecond;
    for (int i = 0; i < 2; i++) {
      long crossings = caller == 1 ? 1 : 2;
      assertThat(cluster.time(propose(caller, LONG)).toMillis())
          .isLessThan(crossings * crossingMs * 11 / 10);
    }
    assertThat(cluster.time(propose(caller, 1))).isLessThan(Duration.ofMillis(200));

    assertReceived(2, 2 * LONG);
    assertReceived(3, 2 * LONG);
    assertThat(cluster.receivedBytes(1)).isLessThan((caller == 1 ? 0 : 2 * LONG) + LONG / 4);
    assertThat(leaders).containsOnly(1);
  }

  @Test
  void manyShortCommandsOfAllMembersCrossEachLinkOnce() {
    found(1_000_000);
    List<CompletableFuture<byte[]>> results = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      results.add(propose(1 + i % 3, 10_000));
      cluster.run(Duration.ofMillis(3));
    }
    results.forEach(cluster::get);

    assertReceived(1, 2_000_000);
    assertThat(cluster.receivedBytes(2)).isLessThan(3_300_000);
    assertThat(leaders).containsOnly(1);
  }

  @Test
  void aLinkThatWasFastMayBecomeSlow() {
    found(0);
    IntStream.range(0, 3).forEach(_ -> cluster.get(propose(1, LONG)));
    cluster.bitsPerSecond = (_, _) -> SLOW;
    cluster.get(propose(1, LONG));

    assertReceived(2, 4 * LONG);
    assertThat(leaders).containsOnly(1);
  }

  @Test
  void otherGroupsDoNotWaitForALongCommand() {
    found(SLOW);
    List<Group> others = new ArrayList<>();
    for (int id : cluster.founders) {
      others.add(cluster.get(cluster.node(id).joinAsync("b", new Journal(), cluster.founders)));
    }
    Group other = others.getFirst();
    cluster.get(other.transferLeadership(1));
    CompletableFuture<byte[]> slow = propose(1, LONG);
    cluster.run(Duration.ofSeconds(1));

    cluster.get(other.propose(Journal.bytes("x")));
    assertThat(slow).isNotDone();
  }

  @Test
  void aMemberBehindASlowLinkDoesNotFetchWhatIsOnItsWay() {
    found(0);
    cluster.bitsPerSecond = (_, to) -> to == 3 ? SLOW : 0;
    IntStream.range(0, 3).forEach(_ -> cluster.get(propose(1, LONG)));
    cluster.get(propose(3, 1));
    cluster.run(Duration.ofSeconds(5));

    assertReceived(3, 3 * LONG);
    assertThat(leaders).containsOnly(1);
  }

  @Test
  void membersThatHaveVotedGetNoSecondCopyWhileTheQuorumWaitsForAnother() {
    cluster.founders = List.of(1, 2, 3, 4, 5);
    found(0);
    cluster.bitsPerSecond = (_, to) -> to > 2 ? SLOW : 0;
    cluster.get(propose(2, LONG));
    cluster.get(propose(3, 1));

    IntStream.rangeClosed(1, 3).forEach(id -> assertReceived(id, LONG));
    assertThat(leaders).containsOnly(1);
  }

  @Tag("slow")
  @Test
  void missedValuesAreFetchedOnce() {
    found(0);
    cluster.crash(3);
    IntStream.range(0, 3).forEach(_ -> cluster.get(propose(1, LONG)));
    cluster.bitsPerSecond = (_, _) -> SLOW;
    cluster.start(3);
    cluster.get(propose(3, 1));
    cluster.run(Duration.ofSeconds(5));

    assertReceived(3, (3 + 2) * LONG); // Both others also show a restarted member their last vote.
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(longs = {SLOW, 400_000})
  void aSnapshotIsFetchedOnce(long bitsPerSecond) {
    cluster.machines = Journal::new;
    cluster.settings = config -> config.withSnapshotAfterBytes(1 << 10);
    found(0);
    cluster.crash(3);
    IntStream.range(0, 10_000)
        .mapToObj(_ -> cluster.submit(1, "x".repeat(100)))
        .toList()
        .forEach(cluster::get);
    IntStream.range(0, 300).forEach(_ -> cluster.propose(1, "y"));
    List.of(1, 2).forEach(id -> cluster.get(cluster.group(id).snapshot()));
    cluster.run(Duration.ofSeconds(3));
    cluster.bitsPerSecond = (_, _) -> bitsPerSecond;
    List<NodeFrame> offers = new ArrayList<>();
    cluster.loss = (_, _, frame) -> frame instanceof NodeFrame.SnapshotOffer && !offers.add(frame);
    cluster.start(3);
    cluster.get(propose(3, 1));
    cluster.run(Duration.ofSeconds(5));

    assertThat(offers).isNotEmpty();
    assertReceived(3, 1_000_000);
  }

  @Test
  void anElectionWaitsForLongVotes() {
    found(0);
    cluster.loss =
        (_, to, frame) ->
            frame instanceof NodeFrame.Paxos paxos
                && (to == 1 || paxos.envelope().message() instanceof Message.Learn);
    CompletableFuture<byte[]> result = propose(2, LONG);
    cluster.run(Duration.ofMillis(100));
    cluster.crash(1);
    cluster.loss = (_, _, _) -> false;
    cluster.bitsPerSecond = (_, _) -> SLOW;

    assertThat(cluster.time(result)).isLessThan(Duration.ofSeconds(15));
  }

  @Test
  void aMemberOfAnOlderFormatGetsOnlyFramesThatItKnows() {
    cluster.settings = config -> config.id() == 2 ? config.withFormat(Formats.SECOND) : config;
    found(100 * SLOW);
    cluster.crash(3);

    assertThat(cluster.time(propose(2, LONG))).isLessThan(Duration.ofMillis(200));
  }

  /** Behind long values, only a later command of the same node shows that one is lost. */
  @ParameterizedTest
  @CsvSource({"10, false", "20000, true"})
  void aLostCommandIsSentAgainWhileOthersKeepSlowSlotsOpen(int otherBytes, boolean isFollowed) {
    cluster.found();
    cluster.jitterNs = Duration.ofMillis(100).toNanos();
    cluster.loss = (_, _, frame) -> frame instanceof NodeFrame.Forward;
    CompletableFuture<byte[]> lost = cluster.submit(3, "lost");
    cluster.run(Duration.ofMillis(1));
    cluster.loss = (_, _, _) -> false;
    if (isFollowed) {
      var _ = cluster.submit(3, "later");
    }
    while (!lost.isDone()) {
      var _ = propose(1, otherBytes);
      cluster.run(Duration.ofMillis(50));
    }

    assertThat(lost).isCompleted();
  }
}
