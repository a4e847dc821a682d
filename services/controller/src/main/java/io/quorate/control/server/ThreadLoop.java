package io.quorate.control.server;

import io.quorate.base.text.Printable;
import io.quorate.control.core.ControlLoop;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** A controller's thread, with the machine's clocks. */
final class ThreadLoop implements ControlLoop, AutoCloseable {

  private static final System.Logger LOG = System.getLogger("io.quorate.control");

  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().name("quorate-control").daemon().factory(), (_, _) -> {});
  private final RandomGenerator random = new SecureRandom();
  private final Set<Runnable> aborts = ConcurrentHashMap.newKeySet();
  private final Consumer<String> log;
  private final CompletableFuture<String> failure;

  /** A task that throws completes the future: the core's state can no longer be trusted. */
  ThreadLoop(Consumer<String> log, CompletableFuture<String> failure) {
    this.log = log;
    this.failure = failure;
  }

  @Override
  public void execute(Runnable task) {
    after(Duration.ZERO, task);
  }

  @Override
  public void after(Duration delay, Runnable task) {
    var _ = thread.schedule(() -> run(task), delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      LOG.log(System.Logger.Level.ERROR, "the controller has failed", e);
      failure.complete(e.toString());
      close();
    }
  }

  /** Calls the core from another thread. The future fails if the loop ends first. */
  <T> CompletableFuture<T> call(Supplier<CompletableFuture<T>> call) {
    CompletableFuture<T> result =
        CompletableFuture.completedFuture(call).thenComposeAsync(Supplier::get, this);
    Runnable abort =
        () -> result.completeExceptionally(new IllegalStateException("the controller has stopped"));
    aborts.add(abort);
    var _ = result.whenComplete((_, _) -> aborts.remove(abort));
    if (thread.isShutdown()) {
      abort.run();
    }
    return result;
  }

  @Override
  public long nowNs() {
    return System.nanoTime();
  }

  @Override
  public long nowMs() {
    return System.currentTimeMillis();
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public void report(String line) {
    log.accept(Printable.visible(Printable.unbroken(line)));
  }

  @Override
  public void close() {
    thread.shutdownNow();
    aborts.forEach(Runnable::run);
  }
}
