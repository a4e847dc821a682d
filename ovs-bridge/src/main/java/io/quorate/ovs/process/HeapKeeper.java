package io.quorate.ovs.process;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Collects all garbage whenever the heap's contents have doubled. The serial collector leaves old
 * garbage until the heap has reached its limit, so a process that runs for days would take all the
 * memory that it may.
 */
public final class HeapKeeper {

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final long bytesMin;
  private final LongSupplier usedBytes;
  private final Runnable collect;
  private long limitBytes;

  HeapKeeper(long bytesMin, LongSupplier usedBytes, Runnable collect) {
    this.bytesMin = bytesMin;
    this.limitBytes = bytesMin;
    this.usedBytes = usedBytes;
    this.collect = collect;
  }

  /** Keeps this JVM's heap from now on; less than {@code bytesMin} is not worth a pause. */
  public static void start(long bytesMin) {
    Runtime jvm = Runtime.getRuntime();
    HeapKeeper keeper =
        new HeapKeeper(bytesMin, () -> jvm.totalMemory() - jvm.freeMemory(), jvm::gc);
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
      limitBytes = Math.max(bytesMin, 2 * usedBytes.getAsLong());
    }
  }
}
