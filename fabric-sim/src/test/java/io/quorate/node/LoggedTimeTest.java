package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Rounds;
import io.quorate.node.commands.Batch;
import io.quorate.node.commands.Command;
import io.quorate.node.commands.ReplicatedState;
import io.quorate.node.membership.GroupIdentity;
import io.quorate.paxos.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Logged time keeps up with real time while a leader lasts, and never runs ahead of it. */
final class LoggedTimeTest {

  private static final long MS = 1_000_000;

  private final VirtualCluster cluster = new VirtualCluster();
  private final Map<String, Long> calledNs = new TreeMap<>();
  private final Map<String, Long> answeredNs = new TreeMap<>();

  LoggedTimeTest() {
    cluster.machines = StampedJournal::new;
  }

  private Stamp stampAt(int id) {
    return StampedJournal.stampOf(cluster.propose(id, "c"));
  }

  private long timeAcross(int seconds, int id) {
    long before = stampAt(id).timeMs();
    cluster.run(Duration.ofSeconds(seconds));
    return stampAt(id).timeMs() - before;
  }

  @Test
  void anIdleGroupKeepsTimeWithoutWriting() {
    cluster.found();
    Stamp first = stampAt(2);
    cluster.run(Duration.ofSeconds(20));
    Stamp second = stampAt(3);

    assertThat(second.slot()).isEqualTo(first.slot() + 1);
    assertThat(second.timeMs() - first.timeMs()).isBetween(20_000L, 20_010L);
  }

  @Test
  void aNewLeaderCountsFromItsElection() {
    cluster.found();
    long before = stampAt(1).timeMs();
    cluster.get(cluster.group(1).transferLeadership(2));
    cluster.run(Duration.ofSeconds(5));

    assertThat(stampAt(1).timeMs() - before).isBetween(4_900L, 5_100L);
  }

  @Test
  void frequentChangesOfLeaderDoNotStopTheTime() {
    cluster.found();
    long before = stampAt(1).timeMs();
    for (int second = 1; second <= 9; second++) {
      cluster.get(cluster.group(1).transferLeadership(1 + second % 3));
      cluster.run(Duration.ofSeconds(1));
      stampAt(1);
    }

    assertThat(stampAt(1).timeMs() - before).isGreaterThan(8_800);
  }

  @Test
  void snapshotsKeepTheTimeAndARestartGoesOnFromIt() {
    cluster.found();
    timeAcross(5, 1);
    long before = stampAt(1).timeMs();
    cluster.founders.forEach(id -> cluster.get(cluster.group(id).barrier()));
    cluster.founders.forEach(id -> cluster.get(cluster.group(id).snapshot()));
    cluster.founders.forEach(cluster::crash);
    cluster.run(Duration.ofSeconds(60));
    cluster.founders.forEach(cluster::start);

    assertThat(stampAt(2).timeMs()).isBetween(before, before + 100);
  }

  @Test
  void timeStandsStillUntilTheGroupUsesFormat3() {
    cluster.settings = config -> config.withFormat(config.id() == 3 ? 2 : 3);
    cluster.found();
    assertThat(timeAcross(2, 1)).isZero();

    cluster.get(cluster.group(1).remove(3));
    cluster.runUntil(() -> cluster.group(1).status().format() == 3);
    assertThat(timeAcross(2, 1)).isBetween(1_900L, 2_010L);
  }

  @Test
  void otherMachinesPayNothing() {
    cluster.machines = Journal::new;
    cluster.found();
    assertThat(cluster.get(cluster.group(1).report()).appliedSlot()).isZero();
  }

  /** Slots that a deposed leader has sent to a minority can be chosen after its successor's. */
  @Test
  void timeDoesNotCountTwiceWhenLeadersAlternateInTheLog() {
    GroupIdentity identity = new GroupIdentity(1, 3, List.of(1), List.of(1L));
    ReplicatedState state = new ReplicatedState(new StampedJournal(), identity, 3);
    long[][] leaderTermAndReading = {
      {-1, -1, 0}, {-1, 0, 10}, {-2, -1, 0}, {-2, 2, 90}, {-1, 0, 95}, {-1, 0, 100}, {-2, 2, 99}
    };
    for (long[] slot : leaderTermAndReading) {
      byte[] reading = Batch.encode(new Command.Clock(slot[1], slot[2]));
      state.apply(Value.of(slot[0], state.nextSlot(), reading), (_, _) -> {});
    }

    assertThat(state.term().timeMs()).isEqualTo(100);
  }

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("seeds", Rounds.of(4)));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void timeIsNeverFasterThanRealTime(int seed) {
    cluster.random = new SplittableRandom(seed);
    cluster.jitterNs = 1L << (14 + draw(12));
    cluster.settings = config -> config.withSnapshotAfterBytes(1L << (9 + seed % 8));
    cluster.founders.forEach(this::startWithAnyClock);
    for (int step = 0; step < 150; step++) {
      propose(1 + draw(3));
      disturb(1 + draw(3));
      cluster.run(Duration.ofNanos(1L << (20 + draw(12))));
    }
    heal();
    cluster.run(Duration.ofSeconds(11));

    String journal = cluster.read(1);
    assertThat(List.of(cluster.read(2), cluster.read(3))).containsOnly(journal);
    check(List.of(journal.split(" ", -1)));
  }

  private int draw(int bound) {
    return cluster.random.nextInt(bound);
  }

  private void startWithAnyClock(int id) {
    cluster.open(id, VirtualCluster.address(id));
    cluster.loop(id).advanceClock(cluster.random.nextLong(1L << 45));
    cluster.join(id);
  }

  private void propose(int id) {
    String command = "c" + calledNs.size();
    calledNs.put(command, cluster.nowNs());
    var _ = cluster.submit(id, command).thenRun(() -> answeredNs.put(command, cluster.nowNs()));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A hand-over may fail.
  private void disturb(int id) {
    switch (draw(16)) {
      case 0 -> {
        cluster.crash(id);
        startWithAnyClock(id);
      }
      case 1, 2 -> cluster.loop(id).setPaused(true);
      case 3 -> cluster.loss = (from, to, _) -> from == id || to == id;
      case 4 -> cluster.loss = (_, _, _) -> draw(4) == 0;
      case 5, 6 -> cluster.group(id).transferLeadership(1 + draw(3));
      case 7, 8, 9 -> heal();
      default -> {}
    }
  }

  private void heal() {
    cluster.loss = (_, _, _) -> false;
    cluster.founders.forEach(id -> cluster.loop(id).setPaused(false));
  }

  private void check(List<String> entries) {
    List<Stamp> stamps = entries.stream().map(StampedJournal::stampOf).toList();
    List<String> commands = entries.stream().map(entry -> entry.split("@", -1)[0]).toList();
    assertThat(stamps).extracting(Stamp::slot).isSorted();
    assertThat(stamps).extracting(Stamp::timeMs).isSorted();
    assertThat(stamps.getLast().timeMs()).isGreaterThan(1_000);
    for (int second = 0; second < entries.size(); second++) {
      Long answered = answeredNs.get(commands.get(second));
      for (int first = 0; answered != null && first < second; first++) {
        long realNs = answered - Objects.requireNonNull(calledNs.get(commands.get(first)));
        assertThat(stamps.get(second).timeMs() - stamps.get(first).timeMs())
            .as("from %s to %s", entries.get(first), entries.get(second))
            .isLessThanOrEqualTo(Math.ceilDiv(realNs, MS));
      }
    }
  }
}
