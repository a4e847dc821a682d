package io.quorate.control.core;

import io.quorate.control.ControlModule;
import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStore.Commit;
import io.quorate.control.store.StoreRefusedException;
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
 *
 * <p>While the store refuses commits, each has one transaction. So reads go on, and what takes no
 * room is not held up by what does.
 */
final class Committer {

  private static final Duration RETRY = Duration.ofMillis(100);
  private static final int UNANSWERED_TICKS_MAX = 2;

  /** After so many commits in a row, a controller lets the others have a turn. */
  private static final int STREAK_MAX = 8;

  private static final Duration TURN_OF_OVERDUE_PEER = Duration.ofMillis(200);

  /** What the store has said of a commit. */
  private record Reply(boolean isDone, @Nullable String refusal) {}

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

  /** The controller's own transactions that were refused. They are tried again at the next tick. */
  private final List<PendingTransaction<?>> postponed = new ArrayList<>();

  private boolean isRefusing;
  private long commits;
  private long conflicts;
  private long refusals;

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

  boolean isRefusing() {
    return isRefusing;
  }

  StoreStatus status(@Nullable String problem, long failures) {
    int open = waiting.size() + postponed.size() + (round == null ? 0 : round.requests.size());
    return new StoreStatus(
        problem, isRefusing, open, commits, conflicts, refusals, mirror.restores(), failures);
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
    while (!waiting.isEmpty()
        && (!isRefusing || draft.isEmpty())
        && waiting.getFirst().runIn(draft)) {
      requests.add(waiting.removeFirst());
    }
    Map<String, @Nullable String> writes = draft.finish();
    long revision = mirror.revision() + 1;
    if (!writes.isEmpty() || isHeartbeatDue) {
      writes.put(leases.ownKey(), ownRecord(revision));
    } else {
      List<PendingTransaction<?>> fresh =
          requests.stream().filter(each -> !each.mayBeStale()).toList();
      requests.removeIf(each -> !each.mayBeStale());
      fresh.forEach(PendingTransaction::answer);
    }
    if (!writes.isEmpty() || !requests.isEmpty()) {
      open(requests, new Commit(revision, writes));
    } else if (!waiting.isEmpty()) {
      schedule(Duration.ZERO);
    }
  }

  private String ownRecord(long revision) {
    return leases.ownRecord(revision, mirror.records());
  }

  private void open(List<PendingTransaction<?>> requests, Commit commit) {
    round = new Round(requests, commit, loop.nowNs());
    round.isSingle = isRefusing || requests.isEmpty();
    round.restores = mirror.restores();
    send(round);
  }

  private void send(Round sent) {
    if (sent != round) {
      return;
    }
    int attempt = ++sent.attempts;
    sent.unansweredTicks = 0;
    Runnable again =
        () -> {
          if (attempt == sent.attempts) {
            sent.unansweredTicks = 0;
            loop.after(RETRY, () -> send(sent));
          }
        };
    Consumer<String> retry =
        reason -> {
          mirror.unreachable(reason);
          again.run();
        };
    if (!mirror.isTrusted()) {
      again.run();
    } else if (sent.writes()) {
      sent.unrefused++;
      Commit offered = sent.offered();
      var call =
          sent.way == Round.Way.ORDINARY ? store.commit(offered) : store.commitFromReserve(offered);
      loop.await(
          call.thenApply(isDone -> new Reply(isDone, null))
              .exceptionallyCompose(Committer::refusal),
          reply -> {
            mirror.reachable();
            if (reply.refusal() != null) {
              refused(sent, reply.refusal(), retry);
            } else if (sent == round) {
              answered(offered, reply.isDone());
            }
          },
          retry);
    } else {
      loop.await(store.revision(), latest -> compare(sent, latest), retry);
    }
  }

  private static CompletableFuture<Reply> refusal(Throwable failure) {
    return failure.getCause() instanceof StoreRefusedException refusal
        ? CompletableFuture.completedFuture(new Reply(false, String.valueOf(refusal.getMessage())))
        : CompletableFuture.failedFuture(failure);
  }

  private void answered(Commit offered, boolean isDone) {
    // False may follow an earlier attempt that has succeeded, so only the mirror can tell.
    mirror.expect(offered.revision());
    if (isDone) {
      mirror.apply(offered);
    }
  }

  private void refused(Round sent, String reason, Consumer<String> retry) {
    refusals++;
    sent.unrefused--;
    if (!isRefusing) {
      loop.report("the store refuses changes: " + reason);
    }
    isRefusing = true;
    if (sent != round) {
      return;
    }
    if (sent.tryNextWay(mirror.records())) {
      send(sent);
      return;
    }
    // Until the revision is known: etcd makes the commit that fills it, and refuses it too.
    sent.unrefused++;
    loop.await(
        store.revision(),
        latest -> {
          if (sent == round && latest == sent.base()) {
            sent.unrefused--;
            reject(sent);
          } else if (sent == round) {
            mirror.expect(sent.commit.revision());
          }
        },
        retry);
  }

  /** The store is still at the revision before the round's commit. */
  private void reject(Round sent) {
    if (!sent.isSingle) {
      if (sent.mayHaveHappened()) {
        sent.requests.stream()
            .filter(each -> each.hasWritten() && !each.isUpkeep())
            .forEach(each -> each.fail(true));
      }
      runAgain(sent);
      return;
    }
    isHeartbeatDue = false;
    end(
        sent,
        request -> {
          if (!request.hasWritten()) {
            request.answer();
          } else if (request.isUpkeep()) {
            postponed.add(request);
          } else if (sent.mayHaveHappened()) {
            request.fail(true);
          } else {
            request.refuse();
          }
        });
  }

  private void compare(Round sent, long latest) {
    mirror.reachable();
    if (sent != round) {
      return;
    }
    long base = sent.base();
    if (latest == base) {
      end(sent, PendingTransaction::answer);
      return;
    }
    if (latest > base) {
      sent.requests.forEach(PendingTransaction::markFresh);
      awaitedRevision = latest;
      mirror.expect(latest);
    } else {
      mirror.read();
    }
    runAgain(sent);
  }

  /** The mirror has moved on, by a commit or, for null, by reading everything. */
  void reached(@Nullable Commit commit) {
    Round sent = round;
    if (commit == null) {
      awaitedRevision = 0;
      // A slow read may show less than these have been told to wait for.
      waiting.forEach(PendingTransaction::markStale);
    }
    if (sent != null && sent.writes() && mirror.revision() != sent.base()) {
      decide(sent, commit);
    }
    if (round != null && round.restores != mirror.restores()) {
      runAgain(round);
    }
    schedule(Duration.ZERO);
  }

  private void decide(Round sent, @Nullable Commit commit) {
    String own = mirror.records().get(leases.ownKey());
    boolean leavesNoRecord = sent.way == Round.Way.REMOVALS_ONLY;
    if (own != null && own.equals(sent.commit.writes().get(leases.ownKey()))) {
      won(sent);
    } else if (leavesNoRecord && sent.offered().equals(commit)) {
      commits++;
      isHeartbeatDue = false;
      end(sent, PendingTransaction::answer);
    } else if (commit != null
        || !sent.mayHaveHappened()
        || (leases.isOwnRecord(own) && !leavesNoRecord)) {
      conflicts++;
      streak = 0;
      runAgain(sent);
    } else {
      // Our record has expired, and with it the evidence.
      end(sent, request -> request.fail(true));
    }
  }

  private void won(Round sent) {
    commits++;
    isHeartbeatDue = false;
    leases.renewed(sent.commit.revision());
    if (isRefusing && sent.way == Round.Way.ORDINARY && sent.isSingle) {
      isRefusing = false;
      loop.report("the store takes changes again");
    }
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
    if (!postponed.isEmpty()) {
      waiting.addAll(postponed);
      postponed.clear();
      schedule(Duration.ZERO);
    }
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
          .forEach(request -> request.fail(sent.mayHaveHappened()));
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
    open(
        new ArrayList<>(),
        new Commit(revision, Collections.singletonMap(leases.ownKey(), ownRecord(revision))));
  }

  /** Fails all requests. */
  void stop() {
    Round sent = round;
    round = null;
    if (sent != null) {
      sent.requests.forEach(request -> request.fail(sent.mayHaveHappened()));
    }
    waiting.addAll(postponed);
    postponed.clear();
    while (!waiting.isEmpty()) {
      waiting.removeFirst().fail(false);
    }
  }
}
