package io.quorate.control.core;

import io.quorate.control.ControlModule;
import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStore.Commit;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs all waiting transactions on the mirror, and commits them together on condition that the
 * store is still at the mirror's revision. If another controller was first, they run again.
 *
 * <p>Each commit rewrites this controller's record. So the mirror tells whose commit has won, even
 * if the store's answer is lost.
 */
final class Committer {

  private static final Duration RETRY = Duration.ofMillis(100);
  private static final int UNANSWERED_TICKS_MAX = 2;

  /** After so many commits in a row, a controller lets the others have a turn. */
  private static final int STREAK_MAX = 8;

  private static final Duration TURN_OF_OVERDUE_PEER = Duration.ofMillis(200);

  /** Requests that have run on one revision. Without writes, they wait for proof that it is new. */
  private static final class Round {
    final List<PendingTransaction<?>> requests;
    final Commit commit;
    final long startNs;
    int attempts;
    int ticks;
    int unansweredTicks;

    Round(List<PendingTransaction<?>> requests, Commit commit, long startNs) {
      this.requests = requests;
      this.commit = commit;
      this.startNs = startNs;
    }

    boolean writes() {
      return !commit.writes().isEmpty();
    }
  }

  private final ControlStore store;
  private final Mirror mirror;
  private final List<ControlModule> modules;
  private final ControllerLeases leases;
  private final ControlLoop loop;
  private final Deque<PendingTransaction<?>> waiting = new ArrayDeque<>();
  private @Nullable Round round;
  private long awaitedRevision;
  private boolean isScheduled;
  private boolean isHeartbeatDue;
  private int streak;

  Committer(
      ControlStore store,
      Mirror mirror,
      List<ControlModule> modules,
      ControllerLeases leases,
      ControlLoop loop) {
    this.store = store;
    this.mirror = mirror;
    this.modules = modules;
    this.leases = leases;
    this.loop = loop;
  }

  <T> CompletableFuture<T> submit(PendingTransaction<T> request) {
    waiting.add(request);
    schedule(Duration.ZERO);
    return request.result();
  }

  /** Makes the next round a commit, even if no transaction writes. */
  void beat() {
    isHeartbeatDue = true;
    schedule(Duration.ZERO);
  }

  private void schedule(Duration pause) {
    if (!isScheduled) {
      isScheduled = true;
      if (pause.isZero()) {
        loop.execute(this::begin);
      } else {
        loop.after(pause, this::begin);
      }
    }
  }

  private void begin() {
    isScheduled = false;
    if (round != null || !mirror.isFollowing() || mirror.revision() < awaitedRevision) {
      return;
    }
    CommitDraft draft = new CommitDraft(mirror.records(), modules, loop);
    List<PendingTransaction<?>> requests = new ArrayList<>();
    while (!waiting.isEmpty() && waiting.getFirst().runIn(draft)) {
      requests.add(waiting.removeFirst());
    }
    Map<String, @Nullable String> writes = draft.finish();
    long revision = mirror.revision() + 1;
    if (!writes.isEmpty() || isHeartbeatDue) {
      writes.put(leases.ownKey(), leases.ownRecord(revision));
    } else {
      List<PendingTransaction<?>> fresh =
          requests.stream().filter(each -> !each.mayBeStale()).toList();
      requests.removeIf(each -> !each.mayBeStale());
      fresh.forEach(PendingTransaction::answer);
    }
    if (!writes.isEmpty() || !requests.isEmpty()) {
      round = new Round(requests, new Commit(revision, writes), loop.nowNs());
      send(round);
    } else if (!waiting.isEmpty()) {
      schedule(Duration.ZERO);
    }
  }

  private void send(Round sent) {
    if (sent != round) {
      return;
    }
    int attempt = ++sent.attempts;
    sent.unansweredTicks = 0;
    Consumer<String> retry =
        reason -> {
          mirror.unreachable(reason);
          if (attempt == sent.attempts) {
            sent.unansweredTicks = 0;
            loop.after(RETRY, () -> send(sent));
          }
        };
    if (sent.writes()) {
      loop.await(store.commit(sent.commit), isDone -> answered(sent, isDone), retry);
    } else {
      loop.await(store.revision(), latest -> compare(sent, latest), retry);
    }
  }

  private void answered(Round sent, boolean isDone) {
    mirror.reachable();
    if (sent == round) {
      // A refusal may follow an earlier attempt that has succeeded, so only the mirror can tell.
      mirror.expect(sent.commit.revision());
      if (isDone) {
        mirror.apply(sent.commit);
      }
    }
  }

  private void compare(Round sent, long latest) {
    mirror.reachable();
    if (sent != round) {
      return;
    }
    long base = sent.commit.revision() - 1;
    if (latest == base) {
      end(sent, PendingTransaction::answer);
      return;
    }
    if (latest > base) {
      sent.requests.forEach(PendingTransaction::markFresh);
      awaitedRevision = latest;
      mirror.expect(latest);
    } else {
      loop.report("the store has gone back to revision " + latest + "; reading it again");
      mirror.read();
    }
    runAgain(sent);
  }

  /** The mirror has moved on, by a commit or, for null, by reading everything. */
  void reached(@Nullable Commit commit) {
    Round sent = round;
    if (commit == null) {
      awaitedRevision = 0;
    }
    if (sent != null && sent.writes() && mirror.revision() != sent.commit.revision() - 1) {
      String own = mirror.records().get(leases.ownKey());
      if (own != null && own.equals(sent.commit.writes().get(leases.ownKey()))) {
        won(sent);
      } else if (commit != null || leases.isOwnRecord(own)) {
        streak = 0;
        runAgain(sent);
      } else {
        // Our record has expired, and with it the evidence.
        end(sent, request -> request.fail(true));
      }
    }
    schedule(Duration.ZERO);
  }

  private void won(Round sent) {
    isHeartbeatDue = false;
    leases.renewed();
    if (++streak % STREAK_MAX == 0 && leases.hasPeers()) {
      schedule(
          leases.isPeerOverdue()
              ? TURN_OF_OVERDUE_PEER
              : Duration.ofNanos(
                  Math.min(2 * (loop.nowNs() - sent.startNs), TURN_OF_OVERDUE_PEER.toNanos())));
    }
    end(sent, PendingTransaction::answer);
  }

  private void runAgain(Round sent) {
    sent.requests.removeIf(request -> request.result().isDone());
    sent.requests.reversed().forEach(waiting::addFirst);
    end(sent, _ -> {});
  }

  private void end(Round sent, Consumer<PendingTransaction<?>> outcome) {
    round = null;
    sent.requests.forEach(outcome);
    schedule(Duration.ZERO);
  }

  void tick() {
    waiting.forEach(PendingTransaction::tick);
    List<PendingTransaction<?>> overdue =
        waiting.stream().filter(PendingTransaction::isOverdue).toList();
    waiting.removeIf(PendingTransaction::isOverdue);
    overdue.forEach(request -> request.fail(false));
    Round sent = round;
    if (sent != null) {
      sent.requests.forEach(PendingTransaction::tick);
      sent.requests.stream()
          .filter(PendingTransaction::isOverdue)
          .forEach(request -> request.fail(sent.writes()));
      if (++sent.ticks > PendingTransaction.PATIENCE_TICKS && sent.commit.writes().size() > 1) {
        giveUp(sent);
      } else if (++sent.unansweredTicks > UNANSWERED_TICKS_MAX) {
        send(sent);
      }
    }
  }

  /**
   * The store may never take this commit, for example because of its size. Its clients have had
   * their errors, so a heartbeat competes for its revision, and either may win.
   */
  private void giveUp(Round sent) {
    runAgain(sent);
    long revision = sent.commit.revision();
    Commit heartbeat =
        new Commit(revision, Collections.singletonMap(leases.ownKey(), leases.ownRecord(revision)));
    round = new Round(new ArrayList<>(), heartbeat, loop.nowNs());
    send(round);
  }

  /** Fails all requests. */
  void stop() {
    Round sent = round;
    round = null;
    if (sent != null) {
      sent.requests.forEach(request -> request.fail(sent.writes()));
    }
    while (!waiting.isEmpty()) {
      waiting.removeFirst().fail(false);
    }
  }
}
