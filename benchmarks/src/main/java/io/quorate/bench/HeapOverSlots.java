package io.quorate.bench;

import io.quorate.paxos.Limits;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.Locale;

/**
 * Checks that the heap of three replicas does not grow with the log, while client sessions turn
 * over. A program rather than a JMH benchmark, because the figure spans its whole life.
 */
public final class HeapOverSlots {

  private static final long SLOTS = 100_000_000;
  private static final long FIRST = 100_000;
  private static final long STEP = 10_000_000;

  /** Slots after which the clocks move on by a tick. */
  private static final int TICK_SLOTS = 256;

  /** From here on every ring and every table is in use throughout. */
  private static final long WARM = 1_000_000;

  /** What the heap may have grown since then, as a share of what it was. */
  private static final double GROWTH_MAX = 0.02;

  private static final double MIB = 1 << 20;

  private final PaxosCluster<io.quorate.paxos.message.Envelope> cluster =
      new PaxosCluster<>(new MessageTransport.Direct(), Limits.DEFAULT, false);
  private long round;

  private HeapOverSlots() {}

  /** Arguments: slots, if not 10⁸. Ends with status 1 if the heap has grown. */
  public static void main(String[] arguments) {
    long slots = arguments.length == 0 ? SLOTS : Long.parseLong(arguments[0]);
    double growth = new HeapOverSlots().run(slots);
    System.out.printf(
        Locale.ROOT, "%ngrown by %.2f %% since %,d slots%n", 100 * growth, Math.min(WARM, slots));
    if (growth > GROWTH_MAX) {
      System.exit(1);
    }
  }

  /** How much the heap has grown since it was warm, as a share of what it was then. */
  private double run(long slots) {
    System.out.printf("%15s %12s %10s%n", "slots", "heap, MiB", "time, s");
    long beganNs = System.nanoTime();
    double warm = 0;
    double used = 0;
    for (long target = FIRST; ; target = Math.min(slots, next(target))) {
      order(Math.min(target, slots));
      used = usedHeap() / MIB;
      double seconds = (System.nanoTime() - beganNs) / 1e9;
      System.out.printf(Locale.ROOT, "%,15d %12.2f %10.1f%n", cluster.slots(), used, seconds);
      if (warm == 0 && target >= Math.min(WARM, slots)) {
        warm = used;
      }
      if (target >= slots) {
        return used / warm - 1;
      }
    }
  }

  private static long next(long target) {
    return target < STEP ? target * 10 : target + STEP;
  }

  private void order(long slots) {
    while (cluster.slots() < slots) {
      for (int tick = 0; tick < TICK_SLOTS / Load.OUTSTANDING; tick++) {
        round++;
        for (int i = 0; i < Load.OUTSTANDING; i++) {
          cluster.request(Load.value((int) (round * Load.OUTSTANDING + i), round));
        }
        cluster.settle();
      }
      cluster.tick();
    }
  }

  private static long usedHeap() {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 4; i++) {
      memory.gc();
      least = Math.min(least, memory.getHeapMemoryUsage().getUsed());
    }
    return least;
  }
}
