package io.quorate.fabric.campaign;

import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.sim.shrink.Runner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs the candidates that a search expects on other cores, ahead of the search's own thread. */
final class Lookahead implements AutoCloseable {

  /** Runs that are remembered for each job, until the search asks for them or they are stale. */
  private static final int KEPT_PER_JOB = 16;

  private final Runner simulator;
  private final int jobs;
  private final ExecutorService helpers;
  private final BlockingDeque<Candidate> waiting = new LinkedBlockingDeque<>();

  /** Used only by the search's thread. */
  private final SequencedMap<Scenario, Candidate> known = new LinkedHashMap<>();

  /** {@code jobs} includes the search's thread. */
  Lookahead(Runner simulator, int jobs) {
    this.simulator = simulator;
    this.jobs = jobs;
    this.helpers =
        Executors.newFixedThreadPool(
            Math.max(1, jobs - 1), Thread.ofPlatform().daemon().name("shrink-", 1).factory());
  }

  private final class Candidate {
    final Scenario scenario;
    final AtomicBoolean isBegun = new AtomicBoolean();
    final CompletableFuture<RunResult> result = new CompletableFuture<>();

    Candidate(Scenario scenario) {
      this.scenario = scenario;
    }

    void runUnlessBegun() {
      if (!isBegun.getAndSet(true)) {
        var _ = result.completeAsync(() -> simulator.run(scenario), Runnable::run);
      }
    }
  }

  /** While a helper has this scenario, the calling thread runs later ones. */
  RunResult run(Scenario scenario) {
    Candidate wanted =
        Objects.requireNonNullElseGet(known.remove(scenario), () -> new Candidate(scenario));
    wanted.runUnlessBegun();
    boolean mayHelp = true;
    while (mayHelp && !wanted.result.isDone()) {
      mayHelp = runNext();
    }
    try {
      return wanted.result.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e;
    }
  }

  Runner.Expected expect(List<Scenario> scenarios) {
    if (jobs == 1) {
      return () -> {};
    }
    List<Candidate> next = scenarios.stream().map(this::candidate).toList();
    for (Candidate each : next.reversed()) {
      waiting.addFirst(each);
    }
    next.forEach(_ -> helpers.execute(this::runNext));
    return () -> next.forEach(waiting::removeFirstOccurrence);
  }

  private Candidate candidate(Scenario scenario) {
    if (known.size() > KEPT_PER_JOB * jobs) {
      known.pollFirstEntry();
    }
    return known.computeIfAbsent(scenario, Candidate::new);
  }

  private boolean runNext() {
    Candidate next = waiting.pollFirst();
    if (next != null) {
      next.runUnlessBegun();
    }
    return next != null;
  }

  /** Waits for the runs that are under way, which may have processes to end. */
  @Override
  public void close() {
    waiting.clear();
    helpers.close();
  }
}
