package io.quorate.bench.sim;

import io.quorate.bench.Samples;
import java.nio.file.Path;
import java.util.List;

/**
 * Simulated requests a second, beside another built checkout; the two take turns run by run. A run
 * has 192 clients without pauses, assertions, all observers and the check of its history. Unlike
 * {@code quorate run}, it has no faults and writes no files, its JVM is warm, and only the
 * simulating thread's processor time counts. Versions may simulate a request differently, so the
 * table also gives its events.
 *
 * <p>Arguments: the rounds and the other checkout. {@code -Dbench.warmup} counts the runs before
 * the first round.
 */
public final class RequestRate {

  private static final List<String> FABRICS = List.of("wan-three", "wan-three-kv");
  private static final int WARM_UP_RUNS = Integer.getInteger("bench.warmup", 15);

  private RequestRate() {}

  public static void main(String[] args) {
    Samples samples = new Samples();
    try (WorkerProcess other = new WorkerProcess(Path.of(args[1]));
        WorkerProcess own = new WorkerProcess(WorkerProcess.THIS_CHECKOUT)) {
      for (int i = 0; i < WARM_UP_RUNS; i++) {
        FABRICS.forEach(fabric -> compare(fabric, own, other));
      }
      Samples.repeat(
          args[0],
          () -> FABRICS.forEach(fabric -> samples.add(fabric, compare(fabric, own, other))));
    }
    samples.print(
        2,
        "fabric",
        "thousand requests a second",
        "other checkout",
        "ratio",
        "events a request",
        "other checkout",
        "KB allocated a request",
        "other checkout");
  }

  private record Measured(double thousandsPerSecond, double events, double kilobytes) {

    static Measured by(WorkerProcess worker, String fabric) {
      long[] figures = worker.measure("run " + fabric);
      return new Measured(
          1e6 * figures[0] / figures[2],
          (double) figures[1] / figures[0],
          figures[3] / 1e3 / figures[0]);
    }
  }

  private static double[] compare(String fabric, WorkerProcess own, WorkerProcess other) {
    Measured ours = Measured.by(own, fabric);
    Measured theirs = Measured.by(other, fabric);
    return new double[] {
      ours.thousandsPerSecond,
      theirs.thousandsPerSecond,
      ours.thousandsPerSecond / theirs.thousandsPerSecond,
      ours.events,
      theirs.events,
      ours.kilobytes,
      theirs.kilobytes
    };
  }
}
