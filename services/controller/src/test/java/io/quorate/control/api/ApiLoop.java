package io.quorate.control.api;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.quorate.control.core.ControlLoop;
import io.quorate.control.store.ControlStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/** A controller's thread in virtual time, and its store, which answers at once or not at all. */
final class ApiLoop implements ControlLoop, ControlStore {

  /** 2026-01-02T03:04:05Z. */
  private static final long START_MS = 1_767_323_045_000L;

  private record Task(long atNs, long order, Runnable run) {}

  private final Queue<Task> tasks =
      new PriorityQueue<>(Comparator.comparingLong(Task::atNs).thenComparingLong(Task::order));
  private final RandomGenerator random;
  private final Map<String, String> initial;
  private final List<Commit> commits = new ArrayList<>();
  private CompletableFuture<List<Commit>> watch = new CompletableFuture<>();
  private long nowNs;
  private long order;
  boolean isStoreDown;

  /** The store starts with these records. The seed is not the one that has made their ids. */
  ApiLoop(Map<String, String> initial) {
    this.initial = initial;
    this.random = new SplittableRandom(1L + initial.size());
  }

  <T> T finish(CompletableFuture<T> future) {
    long deadline = nowNs + Duration.ofMinutes(2).toNanos();
    while (!future.isDone() || tasks.element().atNs() == nowNs) {
      Task next = tasks.remove();
      nowNs = next.atNs();
      if (nowNs > deadline) {
        throw new AssertionError("no answer");
      }
      next.run().run();
    }
    return future.join();
  }

  @Override
  public void execute(Runnable task) {
    after(Duration.ZERO, task);
  }

  @Override
  public void after(Duration delay, Runnable task) {
    tasks.add(new Task(nowNs + delay.toNanos(), order++, task));
  }

  @Override
  public long nowNs() {
    return nowNs;
  }

  @Override
  public long nowMs() {
    return START_MS + nowNs / 1_000_000;
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public void report(String line) {}

  @Override
  public CompletableFuture<Contents> read() {
    return commits.isEmpty()
        ? completedFuture(new Contents(0, initial))
        : new CompletableFuture<>();
  }

  @Override
  public CompletableFuture<Long> revision() {
    return isStoreDown ? new CompletableFuture<>() : completedFuture((long) commits.size());
  }

  @Override
  public CompletableFuture<Boolean> commit(Commit commit) {
    if (isStoreDown) {
      return new CompletableFuture<>();
    }
    boolean isNext = commit.revision() == commits.size() + 1;
    if (isNext) {
      commits.add(commit);
      watch.complete(List.of(commit));
    }
    return completedFuture(isNext);
  }

  @Override
  public CompletableFuture<List<Commit>> watch(long after) {
    watch = new CompletableFuture<>();
    if (after < commits.size()) {
      watch.complete(List.copyOf(commits.subList((int) after, commits.size())));
    }
    return watch;
  }

  @Override
  public void close() {}
}
