package io.quorate.node;

import static io.quorate.node.Journal.bytes;
import static io.quorate.node.Journal.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.RefusedException.Reason;
import io.quorate.node.commands.Batch;
import io.quorate.node.commands.ExecutedCommands;
import io.quorate.node.engine.ByteReader;
import io.quorate.node.peers.NodeFrame;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every request ends by its deadline as answered, refused or unknown, and each means what it says.
 */
final class OutcomesTest {

  private final VirtualCluster cluster = new VirtualCluster();

  @Test
  void commandsOfOneNodeRunOnceAndInOrderDespiteLossAndANewLeader() {
    cluster.settings = config -> config.withRequestTimeout(Duration.ofMinutes(2));
    cluster.found();
    SplittableRandom random = new SplittableRandom(7);
    cluster.loss = (_, _, _) -> random.nextInt(10) == 0;
    List<CompletableFuture<byte[]>> results = new ArrayList<>();
    for (int i = 1; i <= 100; i++) {
      results.add(cluster.submit(2, Integer.toString(i)));
      cluster.run(Duration.ofMillis(5));
      if (i == 50) {
        cluster.crash(1);
      }
    }

    List<String> expected = IntStream.rangeClosed(1, 100).mapToObj(Integer::toString).toList();
    assertThat(results.stream().map(cluster::get).map(Journal::text)).isEqualTo(expected);
    assertThat(cluster.read(3)).isEqualTo(String.join(" ", expected));
  }

  @Test
  void aCommandTakesOneRoundTripAndOneSync() {
    cluster.found();
    cluster.propose(1, "a");

    assertThat(cluster.time(cluster.submit(1, "b")))
        .hasNanos(2 * VirtualCluster.HOP_NS + VirtualCluster.SYNC_NS);
  }

  @Test
  void aSingleMemberAnswersOnlyAfterItsSync() {
    cluster.founders = List.of(1);
    cluster.found();

    assertThat(cluster.time(cluster.submit(1, "a"))).hasNanos(VirtualCluster.SYNC_NS);
  }

  @Test
  void answeredCommandsSurviveAPowerCutOfAllMembers() {
    cluster.found();
    for (int round = 1; round <= 12; round++) {
      assertThat(cluster.propose(1 + round % 3, "x")).isEqualTo(Integer.toString(round));
      cluster.founders.forEach(cluster::crash);
      cluster.founders.forEach(cluster::start);
    }
  }

  @Test
  void withoutALeaderACommandIsRefusedAtItsDeadlineAndNeverRuns() {
    cluster.found();
    cluster.crash(1);
    cluster.crash(3);
    cluster.run(Duration.ofMillis(10));
    CompletableFuture<byte[]> patient = cluster.submit(2, "patient");
    CompletableFuture<byte[]> hasty =
        cluster.group(2).propose(bytes("hasty"), Duration.ofSeconds(1));

    assertThat(cluster.runUntil(hasty::isDone).toMillis()).isBetween(1000L, 1020L);
    assertThat(cluster.refusal(Reason.TIMED_OUT, hasty))
        .hasMessageContaining("there is no leader, and nodes [1, 3] are not connected");
    cluster.start(1);
    cluster.get(patient);
    assertThat(cluster.read(1)).isEqualTo("patient");
  }

  @ParameterizedTest
  @CsvSource({"true, 2", "true, 3", "false, 2", "false, 3"})
  void anUnknownCommandRunsOnceHoweverItIsRetried(boolean reachesTheLeader, int retriedAt) {
    cluster.found();
    cluster.loss = (from, to, _) -> reachesTheLeader ? to == 2 : from == 2;
    RequestId id = unknownAt(2);
    assertThat(cluster.read(1)).isEqualTo(reachesTheLeader ? "once" : "");

    CompletableFuture<byte[]> retry = cluster.group(retriedAt).retry(id, bytes("once"));
    cluster.run(Duration.ofSeconds(1));
    cluster.get(cluster.group(1).snapshot());
    cluster.crash(1);
    cluster.start(1);
    cluster.loss = (_, _, _) -> false;

    assertThat(text(cluster.get(retry))).isEqualTo("1");
    assertThat(cluster.propose(2, "next")).isEqualTo("2");
    assertThat(cluster.propose(2, "last")).isEqualTo("3");
    assertThat(text(cluster.get(cluster.group(1).retry(id, bytes("once"))))).isEqualTo("1");
    assertThat(cluster.read(1)).isEqualTo("once next last");
  }

  private RequestId unknownAt(int node) {
    return cluster
        .failure(UnknownOutcomeException.class, cluster.submit(node, "once"))
        .requestId()
        .orElseThrow();
  }

  @Test
  void aRetryThatFailsIsStillUnknown() {
    cluster.found();
    cluster.loss = (_, to, _) -> to == 2;
    RequestId id = unknownAt(2);

    assertThat(
            cluster
                .failure(UnknownOutcomeException.class, cluster.group(2).retry(id, bytes("once")))
                .requestId())
        .contains(id);
  }

  @Test
  void anEvictedSessionRunsNothingAgainAndItsNodeOpensANewOne() {
    cluster.found();
    List<byte[]> batches = new ArrayList<>();
    cluster.loss =
        (_, _, frame) ->
            frame instanceof NodeFrame.Forward forward && !batches.add(forward.batch());
    cluster.propose(2, "once");
    cluster.propose(2, "acknowledges");
    RequestId id = Batch.read(new ByteReader(batches.getFirst())).first();
    for (int i = 0; i < ExecutedCommands.SESSIONS_MAX; i++) {
      cluster.crash(3);
      cluster.start(3);
      cluster.propose(3, "x");
    }

    assertThat(
            cluster
                .failure(UnknownOutcomeException.class, cluster.group(1).retry(id, bytes("once")))
                .requestId())
        .isEmpty();
    cluster.propose(2, "later");
    assertThat(cluster.read(1)).containsOnlyOnce("once").endsWith("later");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void anIsolatedMemberAnswersOnlyLocalReads(int isolated) {
    cluster.found();
    cluster.propose(isolated, "old");
    cluster.loss = (from, to, _) -> from == isolated || to == isolated;
    CompletableFuture<byte[]> read = cluster.group(isolated).read(bytes(""));
    cluster.propose(2, "new");

    assertThat(cluster.readLocal(isolated)).isEqualTo("old");
    cluster.refusal(Reason.TIMED_OUT, read);
    cluster.loss = (_, _, _) -> false;
    assertThat(cluster.read(isolated)).isEqualTo("old new");
  }

  @Test
  void limitsRefuseAtOnceAndNameThemselves() {
    cluster.settings = config -> config.withQueueRequests(2).withQueueBytes(3 << 20);
    cluster.found();
    Group group = cluster.group(2);
    CompletableFuture<byte[]> longest = group.propose(new byte[Group.COMMAND_BYTES_MAX]);

    assertThat(group.propose(new byte[Group.COMMAND_BYTES_MAX + 1]).exceptionNow())
        .hasMessageContaining("2 MiB");
    assertThat(group.propose(new byte[2 << 20]).exceptionNow())
        .hasMessageContaining("queue-bytes: 3145728");
    CompletableFuture<byte[]> second = cluster.submit(2, "second");
    assertThat(group.read(bytes("")).exceptionNow())
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("queue-requests: 2");
    cluster.get(CompletableFuture.allOf(longest, second));
    assertThat(cluster.read(2)).isEqualTo("2097152-bytes second");
  }

  @Test
  void theCallerMayReuseItsArray() {
    cluster.found();
    byte[] command = bytes("a");
    CompletableFuture<byte[]> result = cluster.group(1).propose(command);
    command[0] = 'b';
    cluster.get(result);

    assertThat(cluster.read(1)).isEqualTo("a");
  }

  @Test
  void aThrowingQueryFailsItsRequestAndAThrowingCommandStopsOnlyItsMember() {
    cluster.found();
    cluster.crash(3);
    cluster.machines =
        () ->
            new Journal() {
              @Override
              public byte[] apply(byte[] command) {
                throw new ArithmeticException("in apply");
              }

              @Override
              public byte[] query(byte[] question) {
                throw new ArithmeticException("in query");
              }
            };
    Group faulty = cluster.start(3);
    Group other = cluster.get(cluster.node(3).joinAsync("other", new Journal(), List.of(3)));

    assertThat(cluster.refusal(Reason.FAILED, faulty.read(bytes(""))))
        .hasRootCauseMessage("in query");
    assertThat(cluster.failure(UnknownOutcomeException.class, cluster.submit(3, "a")))
        .hasMessageContaining("in apply");
    assertThat(faulty.status().problem().orElseThrow()).contains("in apply");
    cluster.refusal(Reason.FAILED, cluster.submit(3, "b"));
    assertThat(cluster.read(1)).isEqualTo("a");
    assertThat(text(cluster.get(other.propose(bytes("c"))))).isEqualTo("1");
  }

  @Test
  void anExceptionWhoseMessageThrowsStopsItsMemberToo() {
    class Unprintable extends RuntimeException {
      private static final long serialVersionUID = 1;

      @Override
      public String getMessage() {
        throw new IllegalStateException();
      }
    }
    cluster.machines =
        () ->
            new Journal() {
              @Override
              public byte[] apply(byte[] command) {
                throw new Unprintable();
              }
            };
    cluster.found();

    assertThat(cluster.failure(UnknownOutcomeException.class, cluster.submit(1, "a")))
        .hasMessageContaining("Unprintable");
  }

  @Test
  void aFullDiskStopsItsNodeAndTheOthersGoOn() {
    cluster.found();
    cluster.disk(1).fill(true);

    assertThat(cluster.propose(2, "a")).isEqualTo("1");
    assertThat(cluster.refusal(Reason.FAILED, cluster.submit(1, "b")))
        .hasMessageContaining("no room");
  }

  @Test
  void aClosingLeaderAnswersOpenRequestsAndHandsOver() {
    cluster.found();
    CompletableFuture<byte[]> open = cluster.submit(1, "a");
    CompletableFuture<Void> stopped = cluster.node(1).shutdown();

    cluster.refusal(Reason.CLOSED, cluster.submit(1, "b"));
    assertThat(cluster.time(stopped)).isLessThan(Duration.ofMillis(50));
    assertThat(open).isCompleted();
    assertThat(cluster.group(2).status().leader()).isIn(2, 3);
    assertThat(cluster.read(2)).isEqualTo("a");
  }

  @Test
  void closingEndsRequestsThatCannotBeAnswered() {
    cluster.found();
    cluster.loss = (_, _, _) -> true;
    CompletableFuture<byte[]> open = cluster.submit(1, "a");

    assertThat(cluster.time(cluster.node(1).shutdown())).isLessThan(Duration.ofSeconds(2));
    assertThat(open.exceptionNow()).isInstanceOf(UnknownOutcomeException.class);
  }

  @Test
  void aLeaderWhoseConnectionsCloseIsReplacedWithoutATimeout() {
    cluster.found();
    cluster.crash(1);

    assertThat(cluster.time(cluster.submit(2, "a"))).isLessThan(Duration.ofMillis(300));
  }

  @Test
  void aMachineMayReuseTheArrayOfItsResults() {
    cluster.machines =
        () ->
            new Journal() {
              private final byte[] result = {'0'};

              @Override
              public byte[] apply(byte[] command) {
                result[0]++;
                return result;
              }
            };
    cluster.found();

    var results = List.of(cluster.submit(1, "a"), cluster.submit(1, "b"), cluster.submit(1, "c"));

    assertThat(results).map(each -> Journal.text(cluster.get(each))).containsExactly("1", "2", "3");
  }
}
