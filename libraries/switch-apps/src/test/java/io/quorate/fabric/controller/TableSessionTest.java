package io.quorate.fabric.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.plan.FlowBook.Entries;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A session whose switch answers, and whose clock moves, only when the test says so. */
final class TableSessionTest {
  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final long SECOND = 1_000_000_000;

  private final List<Flow> wanted = new ArrayList<>(List.of(flow(1, 0)));
  private final List<Flow> installed = new ArrayList<>();
  private final List<String> heard = new ArrayList<>();
  private final Queue<Runnable> calls = new ArrayDeque<>();
  private final TreeMap<Long, List<Runnable>> timers = new TreeMap<>();
  private final Rig rig = new Rig();
  private final TableSession session = new TableSession(rig, rig, INTERVAL, rig);
  private long nowNs;
  private int reads;
  private boolean isRefusing;

  @BeforeEach
  void start() {
    session.start(Entries.NONE);
    runFor(0);
    assertThat(installed).isEqualTo(wanted);
    assertThat(session.isInStep()).isTrue();
  }

  @Test
  void anAuditFindsAFlowThatSomebodyElseHasAdded() {
    installed.add(flow(7, 0));
    runFor(9 * SECOND);
    assertThat(heard).isEmpty();
    runFor(SECOND);
    assertThat(heard).containsExactly("differs");
  }

  @Test
  void anUpdateThatFollowsTheRequestOfAnAuditIsNoDifference() {
    session.auditSoon();
    runTimers(nowNs);
    add(flow(2, 0));
    runFor(0);
    assertThat(heard).isEmpty();
    assertThat(session.isInStep()).isTrue();
  }

  @Test
  void anUpdateDuringAnAuditHidesNoOtherDifference() {
    installed.clear();
    session.auditSoon();
    runTimers(nowNs);
    add(flow(2, 0));
    runFor(0);
    assertThat(heard).containsExactly("differs");
  }

  @Test
  void aFlowThatHasTimedOutIsNoDifference() {
    add(flow(2, 5));
    runFor(0);
    installed.remove(flow(2, 5));
    runFor(30 * SECOND);
    assertThat(reads).isEqualTo(4);
    assertThat(heard).isEmpty();
  }

  @Test
  void aStreamOfLostFlowsCausesOneAuditASecond() {
    for (int i = 0; i < 30; i++) {
      session.auditSoon();
      assertThat(session.isInStep()).isFalse();
      runFor(SECOND / 10);
    }
    assertThat(reads).as("the first, and those at 0, 1, 2 and 3 s").isEqualTo(5);
    assertThat(session.isInStep()).isTrue();
  }

  @Test
  void aRefusedUpdateIsReportedAndNeverConfirmed() {
    isRefusing = true;
    add(flow(2, 0));
    session.whenConfirmed(() -> heard.add("confirmed"));
    runFor(0);
    assertThat(heard).containsExactly("failed: refused");
    assertThat(session.isInStep()).isFalse();
  }

  @Test
  void aSessionIsInStepOnlyAfterTheTasksThatAwaitAConfirmation() {
    session.whenConfirmed(() -> heard.add("confirmed"));
    assertThat(session.isInStep()).isFalse();
    runFor(0);
    assertThat(heard).containsExactly("confirmed");
    assertThat(session.isInStep()).isTrue();
  }

  @Test
  void aStoppedSessionIgnoresLateAnswersAndAuditsNoMore() {
    isRefusing = true;
    add(flow(2, 0));
    session.stop();
    runFor(30 * SECOND);
    assertThat(heard).isEmpty();
    assertThat(reads).isOne();
  }

  private static Flow flow(int priority, int idleTimeoutS) {
    return new Flow(0, priority, 0, idleTimeoutS, 0, Match.ANY, List.of());
  }

  private void add(Flow flow) {
    wanted.add(flow);
    session.send(new Update("S", new Entries(List.of(), List.of(flow)), Entries.NONE, List.of()));
  }

  /** The switch answers each call as soon as it is made. */
  private void runFor(long ns) {
    long endNs = nowNs + ns;
    do {
      while (!calls.isEmpty()) {
        calls.remove().run();
      }
    } while (runTimers(endNs));
    nowNs = endNs;
  }

  /** Runs the earliest timers, unless they are due after the end. */
  private boolean runTimers(long endNs) {
    Map.Entry<Long, List<Runnable>> due = timers.headMap(endNs, true).pollFirstEntry();
    if (due != null) {
      nowNs = due.getKey();
      due.getValue().forEach(Runnable::run);
    }
    return due != null;
  }

  private final class Rig implements TableConnection, EventLoop, TableSession.Owner {
    @Override
    public CompletableFuture<Entries> read(Entries expected) {
      reads++;
      return CompletableFuture.supplyAsync(() -> new Entries(List.of(), installed), calls::add);
    }

    @Override
    public CompletableFuture<Void> apply(Update update) {
      return CompletableFuture.runAsync(
          () -> {
            if (isRefusing) {
              throw new IllegalStateException("refused");
            }
            installed.addAll(update.add().flows());
          },
          calls::add);
    }

    @Override
    public void send(PacketOut packet) {}

    @Override
    public void run(Command command) {}

    @Override
    public void execute(Runnable task) {
      after(Duration.ZERO, task);
    }

    @Override
    public void after(Duration delay, Runnable task) {
      timers.computeIfAbsent(nowNs + delay.toNanos(), _ -> new ArrayList<>()).add(task);
    }

    @Override
    public long nowNs() {
      return nowNs;
    }

    @Override
    public void report(String line) {}

    @Override
    public Entries wanted() {
      return new Entries(List.of(), wanted);
    }

    @Override
    public Update lacking(Entries has) {
      return Update.between("S", has, wanted(), List.of());
    }

    @Override
    public void sync(Entries has) {
      session.send(lacking(has));
    }

    @Override
    public void differs() {
      heard.add("differs");
    }

    @Override
    public void failed(String reason) {
      heard.add("failed: " + reason);
    }
  }
}
