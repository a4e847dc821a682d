package io.quorate.sim.hosts;

import io.quorate.base.random.SeededRandom;
import io.quorate.sim.SimulatedInstance;
import io.quorate.sim.Simulator;
import java.util.List;

/** The habit {@code full-disk}: another program fills the disk of all packet logs for a while. */
final class SharedDisk {
  private static final int FILLS_MAX = 3;

  /** The disk is full for up to 4 ms, or twice that, and so on up to half a second. */
  private static final long FULL_NS = 4_000_000;

  private static final int FULL_SCALES = 8;

  private SharedDisk() {}

  static void plan(Surroundings context, int serviceIndex) {
    SeededRandom random = new SeededRandom(context.seed()).split("shared disk/" + serviceIndex);
    Simulator simulator = context.simulator();
    for (int left = 1 + random.nextInt(FILLS_MAX); left > 0; left--) {
      long fullNs = 1 + random.nextLong(FULL_NS << random.nextInt(FULL_SCALES));
      simulator.after(
          1 + random.nextLong(context.durationNs()),
          () -> {
            List<SimulatedInstance> members = context.fabric().members(serviceIndex);
            context.setbacks().add(simulator.nowNs() + fullNs);
            members.forEach(each -> each.fillPacketLogDisk(true));
            simulator.after(fullNs, () -> members.forEach(each -> each.fillPacketLogDisk(false)));
          });
    }
  }
}
