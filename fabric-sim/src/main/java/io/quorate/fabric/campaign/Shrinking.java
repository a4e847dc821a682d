package io.quorate.fabric.campaign;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.sim.shrink.Runner;
import io.quorate.sim.shrink.Shrinker;
import io.quorate.sim.shrink.Shrunk;
import io.quorate.sim.shrink.Size;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Shrinks a failed run on several cores, for a user who is waiting. Until it is closed, Ctrl-C ends
 * only the search, and the process waits for its caller to save and print the smallest run so far.
 */
public final class Shrinking implements AutoCloseable {

  /** The time of a search that is given no limit. */
  public static final Duration TIME_DEFAULT = Duration.ofMinutes(2);

  /** How long Ctrl-C waits, in case a user's code hangs. */
  private static final Duration SAVING_MAX = Duration.ofSeconds(20);

  private final int jobs;
  private final Consumer<Supplier<String>> progress;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread hook = new Thread(this::interrupt, "interrupted shrinking");
  private volatile boolean isInterrupted;

  /** {@code progress} is offered a line after each run, on the calling thread. */
  public Shrinking(int jobs, Consumer<Supplier<String>> progress) {
    this.jobs = jobs;
    this.progress = progress;
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /**
   * Searches as {@link Shrinker#shrink} does, with the same result for any number of jobs.
   *
   * @param checks the budget for the check of each history
   */
  public Shrunk shrink(
      Scenario original, RunResult result, Budget checks, int runsMax, Budget time) {
    long beganNs = System.nanoTime();
    // A busy machine would make a slow server look like one that hangs.
    int used = Shrinker.isAHang(original, result) ? 1 : jobs;
    Budget each =
        checks.withMemoryBytes(checks.memoryBytes() / used).withCancellation(this::isInterrupted);
    try (Lookahead ahead = new Lookahead(Shrinker.simulator(original, result, each), used)) {
      Runner runner =
          new Runner() {
            @Override
            public RunResult run(Scenario scenario) {
              return ahead.run(scenario);
            }

            @Override
            public int lookahead() {
              return 2 * used - 1;
            }

            @Override
            public Expected expect(List<Scenario> candidates) {
              return ahead.expect(candidates);
            }

            @Override
            public void progressed(int runs, Size smallest) {
              progress.accept(() -> status(beganNs, runs, smallest));
            }
          };
      return Shrinker.shrink(
          original, result, runner, runsMax, time.withCancellation(this::isInterrupted));
    }
  }

  private static String status(long beganNs, int runs, Size smallest) {
    return "shrinking: %s and %s left after %s s and %s; Ctrl-C keeps that run"
        .formatted(
            Line.counted(smallest.faults(), "fault"),
            Line.counted(smallest.requests(), "request"),
            TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNs),
            Line.counted(runs, "run"));
  }

  /** True once the process is ending. */
  public boolean isInterrupted() {
    return isInterrupted;
  }

  private void interrupt() {
    isInterrupted = true;
    try {
      var _ = closed.await(SAVING_MAX.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException ending) {
      // The hook has begun, and now returns.
    }
  }
}
