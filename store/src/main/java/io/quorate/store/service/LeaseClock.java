package io.quorate.store.service;

import io.quorate.store.proto.EmptyRequest;
import io.quorate.store.proto.StoreCommand;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Logged time advances only with commands, so while there are leases the leader proposes some: when
 * a lease is due, and otherwise often enough that a change of leader loses little time.
 */
public final class LeaseClock {

  private static final long CHECK_MS = 100;
  private static final long TICK_MS = 500;

  private static final byte[] TICK =
      StoreCommand.newBuilder().setTick(EmptyRequest.getDefaultInstance()).build().toByteArray();

  private final Backend backend;
  private CompletableFuture<?> lastTick = CompletableFuture.completedFuture(TICK);
  private long sinceTickMs;

  private LeaseClock(Backend backend) {
    this.backend = backend;
  }

  /** Runs until the timer is shut down. */
  public static void start(Backend backend, ScheduledExecutorService timer) {
    LeaseClock clock = new LeaseClock(backend);
    var _ = timer.scheduleWithFixedDelay(clock::check, CHECK_MS, CHECK_MS, TimeUnit.MILLISECONDS);
  }

  private void check() {
    sinceTickMs += CHECK_MS;
    long untilExpiryMs = backend.machine().untilNextExpiryMs();
    if (untilExpiryMs != Long.MAX_VALUE
        && sinceTickMs >= Math.min(TICK_MS, untilExpiryMs)
        && lastTick.isDone()
        && backend.group().status().isLeader()) {
      sinceTickMs = 0;
      lastTick = backend.group().propose(TICK);
    }
  }
}
