package io.quorate.store.service;

import io.quorate.store.proto.EmptyResponse;
import io.quorate.store.proto.Member;
import io.quorate.store.proto.StoreCommand;
import io.quorate.store.transfer.RevisionClock;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The commands that a member proposes without being asked. */
final class Housekeeping {

  private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);
  private static final long CHECK_MS = 100;
  private static final long TICK_MS = 500;

  private final Backend backend;
  private final Member self;
  private CompletableFuture<?> last = CompletableFuture.completedFuture(null);
  private long sinceTickMs;
  private long warnedLeadSeconds;

  Housekeeping(Backend backend, Member self) {
    this.backend = backend;
    this.self = LongCommands.announcing(self);
  }

  /** Runs until the timer is shut down. */
  void start(ScheduledExecutorService timer) {
    var _ = timer.scheduleWithFixedDelay(this::check, 0, CHECK_MS, TimeUnit.MILLISECONDS);
    var _ = timer.scheduleWithFixedDelay(this::checkRevision, 10, 10, TimeUnit.SECONDS);
  }

  /** Only this store knows that it has overtaken the clock; a restore from an old backup cannot. */
  private void checkRevision() {
    long seconds =
        RevisionClock.lead(backend.machine().keys().revision(), Instant.now()).toSeconds();
    if (seconds > 2 * warnedLeadSeconds) {
      warnedLeadSeconds = seconds;
      LOG.warn(
          "revisions are {} s ahead of this machine's clock; to reuse none, a restore must wait until the clock has caught up",
          seconds);
    } else if (seconds == 0) {
      warnedLeadSeconds = 0;
    }
  }

  private void check() {
    sinceTickMs += CHECK_MS;
    if (!last.isDone() || !backend.hasLeader()) {
      return;
    }
    if (!backend.machine().cluster().member(self.getID()).equals(Optional.of(self))) {
      StoreCommand.Builder publish = StoreCommand.newBuilder().setPublishMember(self);
      last =
          backend.propose(Origin.local(Runnable::run), publish, EmptyResponse.getDefaultInstance());
    } else if (isTickDue()) {
      sinceTickMs = 0;
      last = backend.tick(Runnable::run);
    }
  }

  /**
   * Logged time advances only with commands, so while there are leases the leader proposes some:
   * when a lease is due, and otherwise often enough that a change of leader loses little time.
   */
  private boolean isTickDue() {
    long untilExpiryMs = backend.machine().untilNextExpiryMs();
    return untilExpiryMs != Long.MAX_VALUE
        && sinceTickMs >= Math.min(TICK_MS, untilExpiryMs)
        && backend.group().status().isLeader();
  }
}
