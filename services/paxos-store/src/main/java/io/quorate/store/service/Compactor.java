package io.quorate.store.service;

import io.quorate.store.proto.CompactionRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out a {@link Retention}. Every member follows it, so that a new leader goes on. */
public final class Compactor {

  private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);

  private final Services services;
  private final Retention retention;
  private final long startNs = System.nanoTime();

  /** The revision that is due, until some member has compacted at it. */
  private long due;

  public Compactor(Services services, Retention retention) {
    this.services = services;
    this.retention = retention;
  }

  /** Runs until the timer is shut down. */
  public void start(ScheduledExecutorService timer) {
    var _ = timer.scheduleWithFixedDelay(this::step, 0, retention.stepMs(), TimeUnit.MILLISECONDS);
  }

  private void step() {
    Backend backend = services.backend();
    long revision = backend.machine().keys().revision();
    long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    due = Math.max(due, retention.step(nowMs, revision));
    if (due > Math.max(1, backend.machine().keys().compacted())
        && backend.group().status().isLeader()) {
      compact(due);
    }
  }

  private void compact(long revision) {
    CompactionRequest request = CompactionRequest.newBuilder().setRevision(revision).build();
    var _ =
        CompletableFuture.completedFuture(request)
            .thenCompose(each -> services.kv().compact(Origin.local(Runnable::run), each))
            .whenComplete((_, failure) -> {
              if (failure == null) {
                LOG.info("compacted the history before revision {}", revision);
              } else if (services.backend().machine().keys().compacted() < revision) {
                LOG.warn(
                    "cannot compact at revision {}, and will try again: {}",
                    revision,
                    failure.getMessage());
              }
            });
  }
}
