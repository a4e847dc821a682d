package io.quorate.bench.node;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.HdrHistogram.AtomicHistogram;
import org.HdrHistogram.Histogram;

/** What callers saw. Each is a virtual thread that submits 64 bytes and waits for the result. */
record Measurement(
    long commands, long failures, long elapsedNs, long meanNs, long p50Ns, long p99Ns) {

  private static final int COMMAND_BYTES = 64;
  private static final long PAUSE_AFTER_FAILURE_NS = 50_000_000;

  /** Runs callers until the future is done. */
  static Measurement take(Member member, int callers, CompletableFuture<?> end) {
    Histogram latencyNs = new AtomicHistogram(TimeUnit.HOURS.toNanos(1), 2);
    AtomicLong failures = new AtomicLong();
    long startNs = System.nanoTime();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < callers; i++) {
        threads.execute(() -> call(member, end, latencyNs, failures));
      }
    }
    end.join();
    return new Measurement(
        latencyNs.getTotalCount(),
        failures.get(),
        System.nanoTime() - startNs,
        Math.round(latencyNs.getMean()),
        latencyNs.getValueAtPercentile(50),
        latencyNs.getValueAtPercentile(99));
  }

  private static void call(
      Member member, CompletableFuture<?> end, Histogram latencyNs, AtomicLong failures) {
    SplittableRandom random = new SplittableRandom();
    do {
      ByteBuffer command = ByteBuffer.allocate(COMMAND_BYTES);
      while (command.hasRemaining()) {
        command.putLong(random.nextLong());
      }
      long startNs = System.nanoTime();
      try {
        member.submit(command.array()).join();
        latencyNs.recordValue(System.nanoTime() - startNs);
      } catch (CompletionException e) {
        if (failures.getAndIncrement() == 0) {
          System.err.println("a command failed: " + e.getCause());
        }
        LockSupport.parkNanos(PAUSE_AFTER_FAILURE_NS);
      }
    } while (!end.isDone());
  }

  double perSecond() {
    return commands * 1e9 / elapsedNs;
  }

  String toLine() {
    return commands + " " + failures + " " + elapsedNs + " " + meanNs + " " + p50Ns + " " + p99Ns;
  }

  static Measurement parse(String line) {
    long[] fields = Stream.of(line.split(" ", -1)).mapToLong(Long::parseLong).toArray();
    return new Measurement(fields[0], fields[1], fields[2], fields[3], fields[4], fields[5]);
  }
}
