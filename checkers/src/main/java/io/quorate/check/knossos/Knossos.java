package io.quorate.check.knossos;

import io.quorate.check.history.History;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.model.Model;
import io.quorate.check.model.ModelMismatch;
import io.quorate.check.model.Models;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Exhaustion;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs Knossos as an independent second opinion; it works best on short histories.
 *
 * <p>Where its own models cannot express a partition, Knossos searches with the given model.
 * Knossos cannot always be stopped, so one of its daemon threads may keep running after the budget
 * expires.
 */
public final class Knossos {
  private static final long WAIT_MS = 5;

  private Knossos() {}

  /** Whether Clojure and Knossos are on the class path; loads neither. */
  public static boolean isPresent() {
    return isThere("clojure/java/api/Clojure.class")
        && (isThere("knossos/wgl.clj") || isThere("knossos/wgl__init.class"));
  }

  /** Loads Knossos, which takes a few seconds the first time, or throws {@link KnossosAbsent}. */
  public static void load() {
    var _ = check(new HistoryRecorder().history(), Models.mutex(), Budget.unlimitedTime());
  }

  private static boolean isThere(String resource) {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    return loader != null && loader.getResource(resource) != null;
  }

  /**
   * Checks a history. The first call loads Knossos, which takes a few seconds outside the budget.
   * The memory budget applies to the growth of the live heap.
   *
   * @throws KnossosAbsent if Knossos is not on the class path, or cannot be loaded
   * @throws ModelMismatch if the model does not support one of the calls
   */
  public static Opinion check(History history, Model<?> model, Budget budget) {
    if (!isPresent()) {
      throw new KnossosAbsent();
    }
    return ask(new KnossosRun(history, Queries.of(history, model)), budget);
  }

  private static Opinion ask(KnossosRun run, Budget budget) {
    CompletableFuture<Interop> loaded = new CompletableFuture<>();
    CompletableFuture<Opinion> held = new CompletableFuture<>();
    KnossosThreads threads = new KnossosThreads();
    threads.start(() -> {
      if (complete(loaded, Interop::get)) {
        complete(held, () -> run.execute(loaded.resultNow(), threads));
      }
    });
    Budget unlimited = new Budget(Long.MAX_VALUE, Long.MAX_VALUE, () -> 0, budget.cancelled());
    Exhaustion why = await(loaded, new KnossosBudget(unlimited));
    if (loaded.isCompletedExceptionally()) {
      throw new KnossosAbsent(loaded.exceptionNow());
    }
    if (why == null) {
      why = await(held, new KnossosBudget(budget));
    }
    if (why != null) {
      run.stop();
      return run.unfinished(why);
    }
    return held.isCompletedExceptionally() ? run.failed(held.exceptionNow()) : held.resultNow();
  }

  /** Reports anything thrown, including errors, as a failure of Knossos. */
  private static <T> boolean complete(CompletableFuture<T> future, Supplier<T> work) {
    try {
      return future.complete(work.get());
    } catch (Throwable t) {
      future.completeExceptionally(t);
      return false;
    }
  }

  /** Waits for completion and returns null, or returns the resource that ran out first. */
  private static @Nullable Exhaustion await(CompletableFuture<?> future, KnossosBudget limits) {
    while (true) {
      try {
        future.get(WAIT_MS, TimeUnit.MILLISECONDS);
        return null;
      } catch (ExecutionException e) {
        return null;
      } catch (TimeoutException e) {
        Exhaustion spent = limits.spent();
        if (spent != null) {
          return spent;
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return Exhaustion.CANCELLED;
      }
    }
  }
}
