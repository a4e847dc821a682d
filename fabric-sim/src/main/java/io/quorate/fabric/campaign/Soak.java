package io.quorate.fabric.campaign;

import io.quorate.base.file.BadFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;

/**
 * Runs the scenarios of many seeds, several at a time, and stops at the first that fails: the one
 * with the lowest seed, so that the report does not depend on which thread was faster. Seeds are
 * begun in ascending order; when one fails those below it are finished.
 *
 * <p>Keeps figures only, of no more runs than {@link #AHEAD_MAX} for each job.
 */
public final class Soak {

  /** Most jobs. */
  public static final int JOBS_MAX = 1024;

  /** No limit of real time. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  /**
   * Runs that may be begun while the lowest is unfinished, for each job. Runs differ widely in
   * length, and the other jobs must not wait for a long one.
   */
  private static final int AHEAD_MAX = 256;

  private final LongFunction<Scenario> scenarios;
  private final SeedRange seeds;
  private final int jobs;
  private final Budget budget;
  private final long limitNs;
  private final SoakProgress progress;
  private BiConsumer<Scenario, RunResult> observer = (_, _) -> {};
  private final SoakTally tally = new SoakTally();
  private final BlockingQueue<Ended> ended = new LinkedBlockingQueue<>();
  private final TreeMap<Long, SeedReport> early = new TreeMap<>();
  private final long startNs = System.nanoTime();
  private int running;

  /** Runs begun, counted, and to be begun, from the lowest seed on. */
  private long next;

  private long counted;
  private long end;

  /** A run that has ended, well or not. */
  private record Ended(long place, long seed, Future<SeedReport> task) {}

  private Soak(
      LongFunction<Scenario> scenarios,
      SeedRange seeds,
      int jobs,
      Budget budget,
      long limitNs,
      SoakProgress progress) {
    if (jobs < 1 || jobs > JOBS_MAX) {
      throw new IllegalArgumentException("jobs must be from 1 to " + JOBS_MAX + ", not " + jobs);
    }
    this.scenarios = scenarios;
    this.seeds = seeds;
    this.jobs = jobs;
    this.budget = budget.withMemoryBytes(budget.memoryBytes() / jobs);
    this.limitNs = limitNs;
    this.progress = progress;
    this.end = seeds.size();
  }

  /**
   * Runs the seeds; returns when all are done or the lowest that fails is known, or the calling
   * thread is interrupted: then the report is about those that were finished, and the thread stays
   * interrupted.
   *
   * @param scenarios gives the scenario of a seed; called from several threads at once
   * @param jobs how many run at the same time, 1..{@link #JOBS_MAX}
   * @param budget for the check of each history; the memory is divided among the jobs
   * @param limitNs real time after which no further run is begun; {@link #UNLIMITED} for none
   * @param progress told on the calling thread
   * @throws BadFile if a flow in the fabric file is wrong
   */
  public static SoakReport run(
      LongFunction<Scenario> scenarios,
      SeedRange seeds,
      int jobs,
      Budget budget,
      long limitNs,
      SoakProgress progress) {
    return part(scenarios, seeds, jobs, budget, limitNs, progress).report();
  }

  /**
   * Runs a scenario for each seed, without a time limit. The observer gets each scenario and its
   * result, on the job's thread.
   */
  public static SoakReport observed(
      LongFunction<Scenario> scenarios,
      SeedRange seeds,
      int jobs,
      Budget budget,
      SoakProgress progress,
      BiConsumer<Scenario, RunResult> observer) {
    Soak soak = new Soak(scenarios, seeds, jobs, budget, UNLIMITED, progress);
    soak.observer = observer;
    return soak.execute().report();
  }

  static SoakPart part(
      LongFunction<Scenario> scenarios,
      SeedRange seeds,
      int jobs,
      Budget budget,
      long limitNs,
      SoakProgress progress) {
    return new Soak(scenarios, seeds, jobs, budget, limitNs, progress).execute();
  }

  private SoakPart execute() {
    ExecutorService pool = Executors.newFixedThreadPool(jobs);
    try {
      runAll(pool);
      pool.close();
    } catch (InterruptedException e) {
      // The runs that are under way are not waited for: they would go on for long.
      Thread.currentThread().interrupt();
    } finally {
      pool.shutdownNow();
    }
    return tally.part(seeds, System.nanoTime() - startNs);
  }

  private void runAll(ExecutorService pool) throws InterruptedException {
    begin(pool);
    while (running > 0) {
      finish();
      count();
      begin(pool);
      progress.show(
          new SoakProgress.Status(counted, seeds.size(), System.nanoTime() - startNs, running));
    }
  }

  private void begin(ExecutorService pool) {
    while (mayBegin()) {
      long place = next++;
      long seed = seeds.first() + place;
      running++;
      pool.execute(() -> {
        // A task keeps whatever its run throws.
        FutureTask<SeedReport> run = new FutureTask<>(() -> runOne(seed));
        run.run();
        ended.add(new Ended(place, seed, run));
      });
    }
  }

  private boolean mayBegin() {
    return next < end
        && running < jobs
        && next - counted < (long) AHEAD_MAX * jobs
        && System.nanoTime() - startNs < limitNs;
  }

  private SeedReport runOne(long seed) {
    long beganNs = System.nanoTime();
    SeedRun run = SeedRun.of(scenarios, seed);
    RunResult result = run.execute(budget);
    observer.accept(run.scenario(), result);
    return SeedReport.of(run.scenario(), result, System.nanoTime() - beganNs);
  }

  private void finish() throws InterruptedException {
    Ended run = ended.take();
    running--;
    SeedReport report = report(run);
    early.put(run.place(), report);
    if (report.outcome() == RunResult.Outcome.VIOLATION) {
      end = Math.min(end, run.place() + 1);
    }
  }

  /** A run that throws has failed, whatever it throws; a bad fabric file is not a run's fault. */
  private static SeedReport report(Ended run) throws InterruptedException {
    try {
      return run.task().get();
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNull(e.getCause());
      if (cause instanceof BadFile bad) {
        throw bad;
      }
      if (cause instanceof OutOfMemoryError spent) {
        // The machine's fault, not the run's.
        throw spent;
      }
      return SeedReport.broken(run.seed(), cause);
    }
  }

  /** Counts what is finished, in the order of seeds, up to the first failure. */
  private void count() {
    while (!tally.hasFailed()) {
      SeedReport run = early.remove(counted);
      if (run == null) {
        return;
      }
      counted++;
      tally.add(run);
    }
  }
}
