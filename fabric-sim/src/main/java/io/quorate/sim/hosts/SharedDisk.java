package io.quorate.sim.hosts;

import io.quorate.base.random.SeededRandom;
import io.quorate.sim.SimulatedInstance;
import io.quorate.sim.Simulator;
import java.util.List;

/**
 * The habit {@code full-disk}: now and then another program fills the disk of all packet logs. The
 * times do not depend on the run's duration, which rehearsals and the shrinker change.
 */
final class SharedDisk {
  /** The disk is first full by this time. */
  private static final long FIRST_NS = 100_000_000;

  /** A later gap is at most this many times as long as the run so far. */
  private static final int GAP_GROWTH = 8;

  /** The disk is full for up to 4 ms, or twice that, and so on up to half a second. */
  private static final long FULL_NS = 4_000_000;

  private static final int FULL_SCALES = 8;

  private final Surroundings context;
  private final Simulator simulator;
  private final int serviceIndex;
  private final SeededRandom random;

  private SharedDisk(Surroundings context, int serviceIndex) {
    this.context = context;
    this.simulator = context.simulator();
    this.serviceIndex = serviceIndex;
    this.random = new SeededRandom(context.seed()).split("shared disk/" + serviceIndex);
  }

  static void plan(Surroundings context, int serviceIndex) {
    new SharedDisk(context, serviceIndex).fillLater();
  }

  private void fillLater() {
    long gapNs = Math.max(FIRST_NS, GAP_GROWTH * simulator.nowNs());
    simulator.after(1 + random.nextLong(gapNs), this::fill);
  }

  private void fill() {
    if (simulator.nowNs() >= context.durationNs()) {
      return;
    }
    long fullNs = 1 + random.nextLong(FULL_NS << random.nextInt(FULL_SCALES));
    List<SimulatedInstance> members = context.fabric().members(serviceIndex);
    context.setbacks().add(simulator.nowNs() + fullNs);
    members.forEach(each -> each.fillPacketLogDisk(true));
    simulator.after(
        fullNs,
        () -> {
          members.forEach(each -> each.fillPacketLogDisk(false));
          fillLater();
        });
  }
}
