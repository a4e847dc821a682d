package io.quorate.check.knossos;

import clojure.lang.ILookup;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Races Knossos' algorithms: {@code wgl} starts, and {@code linear} joins if it is slow or fails.
 */
final class Competition {
  sealed interface Answer {
    record Valid() implements Answer {}

    record Invalid(ILookup analysis) implements Answer {}

    record Stopped() implements Answer {}

    record OutOfMemory() implements Answer {}

    record Failed(String why) implements Answer {}
  }

  private static final long HEAD_START_NS = 200_000_000;
  private static final long WAIT_MS = 5;

  private final Interop knossos;
  private final Query query;
  private final KnossosThreads threads;
  private final BooleanSupplier stop;
  private final Algorithm wgl = new Algorithm("wgl");
  private final Algorithm linear = new Algorithm("linear");

  Competition(Interop knossos, Query query, KnossosThreads threads, BooleanSupplier stop) {

    this.knossos = knossos;
    this.query = query;
    this.threads = threads;
    this.stop = stop;
  }

  /** Asks, and waits for the answer; on a thread of {@link KnossosThreads}. */
  Answer ask() {
    threads.clearUncaught();
    long beganNs = System.nanoTime();
    wgl.start();
    try {
      while (!stop.getAsBoolean()) {
        ILookup analysis = wgl.result();
        if (analysis == null && linear.started) {
          analysis = linear.result();
        } else if (wgl.failure != null || System.nanoTime() - beganNs > HEAD_START_NS) {
          linear.start();
        }
        if (analysis != null) {
          return answer(analysis);
        }
        if (wgl.failure != null && linear.failure != null) {
          return failed(wgl.failure, linear.failure);
        }
      }
      return new Answer.Stopped();
    } finally {
      wgl.end();
      linear.end();
    }
  }

  private static Answer failed(Throwable wgl, Throwable linear) {
    return wgl instanceof OutOfMemoryError || linear instanceof OutOfMemoryError
        ? new Answer.OutOfMemory()
        : new Answer.Failed("Knossos failed: " + wgl);
  }

  private static Answer answer(ILookup analysis) {
    Object valid = Interop.field(analysis, "valid?");
    if (Boolean.TRUE.equals(valid)) {
      return new Answer.Valid();
    }
    return Boolean.FALSE.equals(valid)
        ? new Answer.Invalid(analysis)
        : new Answer.Failed("Knossos gave up: " + Interop.field(analysis, "cause"));
  }

  /** One of the algorithms. Anything it throws, including errors, is recorded as its failure. */
  private final class Algorithm {
    private final String name;
    private boolean started;
    private @Nullable Object search;
    private @Nullable Throwable failure;

    Algorithm(String name) {
      this.name = name;
    }

    void start() {
      started = true;
      try {
        search = knossos.start(name, query);
      } catch (Throwable t) {
        failure = t;
      }
    }

    @Nullable ILookup result() {
      if (search == null || failure != null) {
        return null;
      }
      try {
        ILookup result = knossos.result(search, WAIT_MS);
        // Only linear's worker dies silently; wgl delivers its exceptions.
        failure = result == null && this == linear ? threads.uncaught() : null;
        return result;
      } catch (Throwable t) {
        failure = t;
        return null;
      }
    }

    void end() {
      if (search != null) {
        knossos.abort(search);
      }
    }
  }
}
