package io.quorate.cli;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Collects all garbage whenever the heap's contents have doubled. The serial collector leaves old
 * garbage until the heap has reached its limit, so a command that runs for days would take a
 * quarter of the machine's memory.
 */
final class HeapKeeper {

  private static final Duration INTERVAL = Duration.ofSeconds(5);

  /** Less is not worth a pause. */
  private static final long BYTES_MIN = 512L << 20;

  private final LongSupplier usedBytes;
  private final Runnable collect;
  private long limitBytes = BYTES_MIN;

  HeapKeeper(LongSupplier usedBytes, Runnable collect) {
    this.usedBytes = usedBytes;
    this.collect = collect;
  }

  /** Keeps this JVM's heap from now on. */
  static void start() {
    Runtime jvm = Runtime.getRuntime();
    HeapKeeper keeper = new HeapKeeper(() -> jvm.totalMemory() - jvm.freeMemory(), jvm::gc);
    Thread.ofPlatform().daemon().name("heap keeper").start(keeper::run);
  }

  private void run() {
    try {
      while (true) {
        Thread.sleep(INTERVAL);
        check();
      }
    } catch (InterruptedException _) {
      // The process ends.
    }
  }

  void check() {
    if (usedBytes.getAsLong() > limitBytes) {
      collect.run();
      limitBytes = Math.max(BYTES_MIN, 2 * usedBytes.getAsLong());
    }
  }
}
