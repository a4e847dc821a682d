package io.quorate.ovs.process;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.List;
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
    start(bytesMin, () -> jvm.totalMemory() - jvm.freeMemory());
  }

  /** Like {@link #start}, for a heap so small that its young garbage must not count. */
  public static void startForOldGeneration(long bytesMin) {
    // Only the old generation supports a threshold.
    List<MemoryPoolMXBean> old =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(each -> each.getType() == MemoryType.HEAP && each.isUsageThresholdSupported())
            .toList();
    start(bytesMin, () -> old.stream().mapToLong(each -> each.getUsage().getUsed()).sum());
  }

  private static void start(long bytesMin, LongSupplier usedBytes) {
    HeapKeeper keeper = new HeapKeeper(bytesMin, usedBytes, Runtime.getRuntime()::gc);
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
